format: 1
id: one-computer
k8s: "1.36"
minutes: 5
covers: [cluster, scheduling, service, pod-network]
setup:
  cluster: default
  seed: 1
steps:
  - id: predict
    ask: {options: [master, one, spread], answer: spread, shown-by: apply}
  - id: apply
    checks:
      - {id: ready, ready: {deployment: web, count: 3}}
      - {id: spread, placed: {selector: app=web, nodes: ">=2"}}
    hints:
      - {after: 30s, id: h1}
    solution: [{apply: web.yaml}, {wait: 20s}]
  - id: use
    checks:
      - {id: flowing, http: {target: web.default, success: ">=99", seconds: 5}}
    solution: [{traffic: {target: web.default, rate: 10}}, {wait: 15s}]
  - id: network
    checks:
      - {id: answered, printed: [200 OK, Welcome to nginx]}
    solution: [{run: kubectl exec deploy/web -- curl -sI http://web}, {wait: 5s}]
