format: 1
id: no-pods-at-all
k8s: "1.36"
minutes: 5
needs: [limits]
covers: [quota]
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
      - {id: three, pods: {selector: app=web, mark: ready, count: ">=3"}, hold: true}
    hints:
      - {after: 120s, id: h1}
      - {after: 240s, id: h2}
      - {after: 360s, id: h3}
    solution:
      - run: kubectl delete deployment demo && kubectl rollout restart deployment web
      - wait: 120s
  - id: prevent
    ask: {options: [pending, missing], answer: missing}
