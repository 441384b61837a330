format: 1
id: no-pods-at-all
k8s: "1.36"
minutes: 5
needs: [limits, namespaces]
incident:
  level: 1
  source: 'mybinder.org, incident report "Pod limit reached", 2022-06-02'
  clue: "exceeded quota"
setup:
  cluster: default
  seed: 103
  do:
    - run: "kubectl create deployment demo --image=nginx:1.27 --replicas=5 && kubectl annotate deployment demo note='for the March fair, delete afterwards' && kubectl create quota team --hard=pods=5"
    - wait: 5s
    - apply: web.yaml
    - traffic: {target: web.default, rate: 5}
    - wait: 10s
steps:
  - id: fix
    checks:
      - {id: well, http: {target: web.default, success: ">=99", seconds: 5}, for: 30s, hold: true}
      - {id: three, ready: {deployment: web, count: ">=3"}, hold: true}
      - {id: same, kept: {kind: Deployment, name: web, fields: [metadata.uid, spec.template.spec.containers.image]}}
      - {id: guarded, kept: {kind: ResourceQuota, name: team, fields: [spec]}}
    hints:
      - {after: 120s, id: h1}
      - {after: 240s, id: h2}
      - {after: 360s, id: h3}
    solution:
      - run: kubectl delete deployment demo && kubectl rollout restart deployment web
      - wait: 120s
  - id: cause
    ask: {options: [a, b, c], answer: a}
  - id: prevent
    ask: {options: [pending, missing], answer: missing}
