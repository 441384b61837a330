format: 1
id: kustomize
k8s: '1.36'
minutes: 8
needs: [namespaces, rollout]
covers: [Kustomize, overlay, GitOps]
docs: tasks/manage-kubernetes-objects/kustomization/
setup:
  cluster: default
  seed: 48
  do:
    - run: kubectl create namespace test && kubectl create namespace prod
    - {wait: 1s}
steps:
  - id: recall
    picture: manifest
    manifest: review.yaml
    marks: ['name: web']
    ask: {options: [never, spaces, labels], answer: spaces}
  - id: base
    excerpt: ['kind: Service', 'replicas:', 'image:']
    picture: terminal
    draws: workers
    manifest: base/kustomization.yaml
    checks:
      - {id: shown, printed: 'kind: Deployment'}
    solution: [{run: kubectl kustomize base}, {wait: 10s}]
  - id: overlay
    picture: machines
    lit: [Deployment/test/web]
    manifest: test/kustomization.yaml
    marks: ['resources:', 'namespace:', 'replicas:']
    checks:
      - {id: two, ready: {deployment: web, namespace: test, count: 2}}
    hints:
      - {after: 45s, id: h1}
    solution: [{run: kubectl apply -k test}, {wait: 30s}]
    wrong:
      - id: only-base
        do:
          - run: kubectl apply -k base
        when: {printed: {text: 'deployment.apps/web', by: 'apply -k base'}}
  - id: tag
    layer: versions
    lit: [Deployment/test/web]
    manifest: test/kustomization.yaml
    marks: ['images:']
    checks:
      - {id: new, pods: {namespace: test, image: 'nginx:1.28', mark: ready, count: 2}}
      - {id: overlay, try: {run: 'kubectl kustomize /home/learner/test | grep image:', has: 'nginx:1.28'}}
    hints:
      - {after: 45s, id: h1}
    demo:
      - edit: test/kustomization.yaml
        replace:
          '1.27': '1.28'
      - run: kubectl apply -k test
    solution: [{run: sed -i 's/1.27/1.28/' test/kustomization.yaml && kubectl apply -k test}, {wait: 60s}]
    wrong:
      - stays-red: overlay
        do:
          - run: kubectl set image deployment web -n test nginx=nginx:1.28
  - id: now-you
    picture: machines
    lit: [Deployment/prod/web, Deployment/test/web]
    checks:
      - {id: three, ready: {deployment: web, namespace: prod, count: 3}}
      - id: overlay
        try:
          run: |
            cd /home/learner
            cp -r base original
            sed -i 's/port: 80/port: 81/' base/service.yaml
            kubectl kustomize prod | grep -e 'replicas:' -e ' port:' -e 'namespace:' | tr -d ' -' | sort -u | xargs
          is: namespace:prod port:81 replicas:3
      - id: base
        try:
          run: kubectl kustomize /home/learner/original | grep 'replicas:'
          is: 'replicas: 1'
    hints:
      - {after: 2m, tries: 8, id: h1}
    demo:
      - run: cp -r test prod
      - wait: 1s
      - edit: prod/kustomization.yaml
        from: test/kustomization.yaml
        replace:
          'namespace: test': 'namespace: prod'
          'count: 2': 'count: 3'
      - run: kubectl apply -k prod
    solution:
      - run: 'cp -r test prod && sed -i ''s/test/prod/; s/count: 2/count: 3/; s/1.28/1.27/'' prod/kustomization.yaml && kubectl apply -k prod'
      - {wait: 40s}
    wrong:
      - id: flag
        stays-red: overlay
        do:
          - run: |-
              cp -r test prod && sed -i '/namespace/d; s/count: 2/count: 3/' prod/kustomization.yaml && kubectl apply -k prod -n prod
        when: {unmet: overlay}
