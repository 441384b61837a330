format: 1
id: helm
k8s: '1.36'
minutes: 9
needs: [namespaces, rollout]
covers: [Helm, chart, release, revision]
docs: concepts/workloads/management/
setup:
  cluster: default
  seed: 49
  do:
    - run: helm create site
    - {wait: 1s}
steps:
  - id: create
    excerpt: ['repository:', ' tag:']
    picture: chart
    lit: [laptop]
    draws: workers
    checks:
      - {id: values, printed: replicaCount}
    solution: [{run: helm show values ./site}, {wait: 10s}]
  - id: install
    lit: [Deployment/blog-site, Service/blog-site]
    checks:
      - {id: ready, ready: {deployment: blog-site, count: 1}}
    hints:
      - {after: 45s, id: h1}
    solution: [{run: helm install blog ./site}, {wait: 40s}]
  - id: upgrade
    lit: [Deployment/blog-site]
    checks:
      - {id: three, ready: {deployment: blog-site, count: 3}}
      - {id: release, try: {run: 'helm get manifest blog | grep replicas:', has: 'replicas: 3'}}
    hints:
      - {after: 45s, id: h1}
    solution: [{run: helm upgrade blog ./site --set replicaCount=3}, {wait: 40s}]
    wrong:
      - stays-red: release
        do:
          - run: kubectl scale deployment blog-site --replicas=3
      - id: other-name
        do:
          - run: helm upgrade blog ./site --set replicas=3
        when: {printed: {text: has been upgraded, by: [replicas=, replicacount=]}}
  - id: predict
    ask: {options: [three, one], answer: one, shown-by: forget}
  - id: forget
    lit: [Deployment/blog-site]
    checks:
      - {id: new, pods: {image: 'nginx:1.27', mark: ready}, for: 5s}
      - id: values
        try:
          run: helm get values blog
          has: '1.27'
          lacks: replicaCount
    solution: [{run: helm upgrade blog ./site --set image.tag=1.27}, {wait: 60s}]
  - id: rollback
    lit: [Deployment/blog-site]
    checks:
      - {id: three, ready: {deployment: blog-site, count: 3}}
      - {id: back, printed: Rollback was a success}
    hints:
      - {after: 45s, id: h1}
    # The revision's number depends on how many tries the first upgrade took.
    solution: [{run: helm rollback blog}, {wait: 60s}]
    wrong:
      - id: other-revision
        do:
          - run: helm rollback blog 1
        when: [{printed: Rollback was a success}, {object: {kind: Deployment, name: blog-site, replicas: <3}}]
  - id: now-you
    picture: machines
    opens: [Deployment/shop/*]
    reveals: chart
    checks:
      - {id: two, pods: {namespace: shop, image: 'nginx:1.28', mark: ready, count: 2}}
      - id: release
        try:
          run: 'helm get manifest shop -n shop | grep -e replicas: -e image:'
          has: ['replicas: 2', 'nginx:1.28']
    hints:
      - {after: 2m, tries: 8, id: h1}
    solution:
      - run: kubectl create namespace shop && helm install shop ./site -n shop --set replicaCount=2,image.tag=1.28
      - {wait: 40s}
    wrong:
      - id: no-namespace
        do: [{run: helm install shop ./site -n shop}]
        when: {printed: namespaces "shop" not found}
      - id: installed
        do:
          - {run: helm install shop ./site -n shop --create-namespace}
          - {run: helm install shop ./site -n shop --set replicaCount=2}
        when: {printed: name that is still in use}
      - id: other-name
        do: [{run: helm install shop ./site -n shop --create-namespace --set replicas=2}]
        when: {printed: {text: 'STATUS: deployed', by: [replicas=, replicacount=, ' tag=', ',tag=']}}
