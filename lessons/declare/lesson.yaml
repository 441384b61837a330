format: 1
id: declare
k8s: '1.36'
minutes: 7
needs: [labels]
covers: [Deployment, ReplicaSet, replicas, controller, declarative, reconcile, control loop]
docs: concepts/workloads/controllers/deployment/
setup:
  cluster: default
  seed: 5
  apply: [web.yaml]
  until: {pods: {selector: app=web, mark: ready, count: 3}}
steps:
  - id: predict
    picture: machines
    draws: machines
    lit: [Deployment/web]
    ask: {options: [gone, back, error], answer: back, shown-by: delete}
  - id: delete
    picture: machines
    lit: [Deployment/web]
    manifest: web.yaml
    marks: ['selector:', 'labels:']
    reveals: loop
    checks:
      - {id: repaired, repaired: {selector: app=web, count: '>=2'}, meter: false}
    hints:
      - {after: 30s, id: h1}
    solution: [{run: kubectl delete pods -l app=web}, {wait: 45s}]
    wrong:
      - id: owner
        do: [{run: kubectl delete deployment web}]
        when: {object: {kind: Deployment, name: web, exists: false}}
      - id: zero
        do: [{run: kubectl scale deployment web --replicas=0}]
        when: {object: {kind: Deployment, name: web, replicas: <3}}
      - id: only-one
        do: [{run: kubectl delete $(kubectl get pods -o name | head -1)}]
        when: [{printed: {text: deleted, by: delete}}, {ready: {deployment: web, count: 3}}, {idle: 8s}]
      - id: added
        do: [{run: kubectl scale deployment web --replicas=5}, {wait: 15s}]
        when: {object: {kind: Deployment, name: web, replicas: '>3'}}
  - id: more
    holds: loop
    lit: [Deployment/web]
    checks:
      - {id: five, ready: {deployment: web, count: 5}}
    hints:
      - {after: 45s, id: h1}
    solution: [{run: kubectl scale deployment web --replicas=5}, {wait: 30s}]
    also:
      - [{run: 'kubectl patch deployment web -p ''{"spec":{"replicas":5}}'''}, {wait: 30s}]
    wrong:
      - id: total
        stays-red: five
        do: [{run: kubectl scale deployment web --replicas=4}, {wait: 10s}]
        when:
          - {object: {kind: Deployment, name: web, replicas: '!=5'}}
          - {object: {kind: Deployment, name: web, replicas: '!=3'}}
      - id: standalone
        do: [{run: 'kubectl run web-4 --image=nginx:1.27'}]
        when: {printed: {text: created, by: kubectl run}}
      - id: replica-set
        do: [{run: kubectl scale replicaset -l app=web --replicas=5}]
        when: {printed: {text: replicaset.apps/, by: scale}}
  - id: less
    lit: [Deployment/web]
    manifest: web.yaml
    marks: ['replicas:']
    checks:
      - {id: two, pods: {selector: app=web, count: 2}}
      - id: file
        try:
          run: grep 'replicas:' /home/learner/web.yaml
          is: 'replicas: 2'
    hints:
      - {after: 45s, id: h1}
    demo:
      - edit: web.yaml
        replace:
          'replicas: 3': 'replicas: 2'
      - apply: web.yaml
    solution: [{run: 'sed -i ''s/replicas:.*/replicas: 2/'' web.yaml && kubectl apply -f web.yaml'}, {wait: 45s}]
    wrong:
      - id: not-in-file
        stays-red: file
        do:
          - run: kubectl scale deployment web --replicas=2
        when: {unmet: file}
      - id: pods
        do: [{run: kubectl delete pods -l app=web}]
        when: [{printed: {text: deleted, by: delete po}}, {object: {kind: Deployment, name: web, replicas: '>2'}}]
      - id: count
        do: [{run: kubectl apply -f web.yaml}]
        when:
          - {printed: {text: deployment.apps/web, by: apply}}
          - {object: {kind: Deployment, name: web, replicas: '!=2'}}
  - id: now-you
    picture: machines
    lit: [Deployment/blog]
    checks:
      - {id: three, ready: {deployment: blog, count: 3}}
      - {id: image, pods: {image: 'httpd:2.4', mark: ready, count: '>=3'}, while: three}
      - {id: web, ready: {deployment: web, count: 2}, hold: true}
    hints:
      - {after: 2m, tries: 8, id: h1}
    solution: [{run: 'kubectl create deployment blog --image=httpd:2.4 --replicas=3'}, {wait: 40s}]
    wrong:
      - id: same-name
        do: [{run: 'sed ''s/nginx:1.27/httpd:2.4/; s/replicas: 2/replicas: 3/'' web.yaml | kubectl apply -f -'}]
        when: {object: {kind: Deployment, name: web, replicas: '!=2'}}
      - id: standalone
        do: [{run: 'kubectl run blog --image=httpd:2.4'}]
        when: [{pods: {names: [blog]}}, {object: {kind: Deployment, name: blog, exists: false}}]
      - id: count
        do: [{run: 'kubectl create deployment blog --image=httpd:2.4'}]
        when: {object: {kind: Deployment, name: blog, replicas: '!=3'}}
      - id: other-image
        do: [{run: kubectl create deployment blog --image=httpd --replicas=3}]
        when: [{pods: {selector: app=blog}}, {pods: {selector: app=blog, image: 'httpd:2.4', count: 0}}]
      # Only a pod from an earlier attempt has the right image.
      - stays-red: image
        do:
          - run: kubectl run blog --image=httpd:2.4
          - run: kubectl create deployment blog --image=httpd --replicas=3
          - wait: 40s
