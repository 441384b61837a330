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
    checks:
      - {id: repaired, repaired: {selector: app=web, count: '>=2'}}
    hints:
      - {after: 30s, id: h1}
    solution: [{run: kubectl delete pods -l app=web}, {wait: 45s}]
  - id: more
    lit: [Deployment/web]
    checks:
      - {id: five, ready: {deployment: web, count: 5}}
    hints:
      - {after: 45s, id: h1}
    solution: [{run: kubectl scale deployment web --replicas=5}, {wait: 30s}]
    also:
      - [{run: 'kubectl patch deployment web -p ''{"spec":{"replicas":5}}'''}, {wait: 30s}]
    wrong:
      - {do: [{run: kubectl scale deployment web --replicas=4}, {wait: 10s}], stays-red: five}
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
      - stays-red: file
        do:
          - run: kubectl scale deployment web --replicas=2
  - id: now-you
    picture: machines
    lit: [Deployment/blog]
    checks:
      - {id: three, ready: {deployment: blog, count: 3}}
      - {id: image, pods: {image: 'httpd:2.4', mark: ready}}
      - {id: web, ready: {deployment: web, count: 2}, hold: true}
    hints:
      - {after: 2m, tries: 8, id: h1}
    solution: [{run: 'kubectl create deployment blog --image=httpd:2.4 --replicas=3'}, {wait: 40s}]
