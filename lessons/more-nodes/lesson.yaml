format: 1
id: more-nodes
k8s: '1.36'
minutes: 10
needs: [more-pods]
covers: [cluster autoscaler, resource request, PriorityClass, preemption]
docs: concepts/cluster-administration/node-autoscaling/
setup:
  cluster: gke
  seed: 26
  apply: [web.yaml]
  until: {pods: {selector: app=web, mark: ready, count: 3}}
steps:
  - id: recall
    picture: machines
    layer: resources
    ask: {options: [node, request], answer: request}
  - id: predict
    ask: {options: [busy, pending, slow], answer: pending, shown-by: node}
  - id: overflow
    picture: machines
    lit: [app=web]
    manifest: web.yaml
    marks: ['resources:']
    pause: true
    checks:
      - {id: four, pods: {selector: app=web, count: 4}, hold: true}
      - {id: waits, pods: {selector: app=web, node: none}, for: 1s}
    hints:
      - {after: 45s, id: h1}
    solution: [{run: kubectl scale deployment web --replicas=4}, {wait: 10s}]
    wrong:
      - id: total
        do:
          - run: kubectl scale deployment web --replicas=1
        when: [{ran: scale}, {printed: scaled}, {object: {kind: Deployment, name: web, replicas: <4}}]
  - id: node
    picture: machines
    reveals: timeline
    lanes: [web, workers]
    lit: [app=web]
    checks:
      - {id: four, machines: {role: worker, count: '>=4'}}
      - {id: ready, pods: {selector: app=web, mark: ready, count: 4}}
    solution: [{wait: 180s}]
  - id: predict-down
    picture: machines
    ask: {options: [seconds, ten, forever], answer: ten, shown-by: shrink}
  - id: shrink
    picture: machines
    reveals: timeline
    lit: [app=web]
    checks:
      - {id: three, machines: {role: worker, count: 3}}
    hints:
      - {after: 45s, id: h1}
    solution: [{run: kubectl scale deployment web --replicas=1}, {wait: 800s}]
  - id: now-you
    draws: workers
    manifest: web.yaml
    marks: ['replicas:', 'resources:']
    lit: [app=web]
    checks:
      - {id: six, ready: {deployment: web, count: 6}}
      - {id: three, machines: {role: worker, count: 3}, hold: true}
      - id: request
        try:
          run: kubectl get deployment web -o jsonpath='{..requests.memory}'
          is: 200Mi
    hints:
      - {after: 2m, tries: 8, id: h1}
    solution:
      - run: kubectl set resources deployment web --requests=memory=200Mi && kubectl rollout status deployment web && kubectl scale deployment web --replicas=6
      - {wait: 90s}
    wrong:
      - id: fourth
        do: [{run: kubectl scale deployment web --replicas=6}, {wait: 60s}]
        when: {machines: {role: worker, count: '>3'}}
