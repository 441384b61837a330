format: 1
id: pushed-out
k8s: "1.36"
minutes: 7
needs: [limits]
incident:
  level: 3
  source: 'Grafana Labs, "How a Production Outage Was Caused Using Kubernetes Pod Priorities", 2019'
  clue: "Preempted"
setup:
  cluster: default
  seed: 114
  apply: [web.yaml]
  do:
    - run: kubectl create priorityclass medium --value=1000 && kubectl create priorityclass high --value=2000 && kubectl apply -f reports.yaml
    - traffic: {target: web.default, rate: 5}
    - wait: 15s
steps:
  - id: fix
    checks:
      - {id: well, http: {target: web.default, success: ">=99", seconds: 5}, for: 30s, hold: true}
      - {id: reports, pods: {selector: app=reports, mark: ready, count: ">=1"}, hold: true}
      - {id: own, ready: {deployment: web}, hold: true}
      - {id: same, kept: {kind: Deployment, name: web, fields: [metadata.uid, spec.template.spec.containers.image]}}
    hints:
      - {after: 120s, id: h1}
      - {after: 240s, id: h2}
      - {after: 360s, id: h3}
    solution:
      - run: "kubectl patch deployment web -p '{\"spec\":{\"template\":{\"spec\":{\"priorityClassName\":\"high\"}}}}'"
      - wait: 120s
  - id: cause
    ask: {options: [a, b, c], answer: a}
  - id: prevent
    ask: {options: [important, harmless], answer: important}
