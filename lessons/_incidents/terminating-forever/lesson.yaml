format: 1
id: terminating-forever
k8s: "1.36"
minutes: 7
needs: [statefulset, worker-dies]
incident:
  level: 3
  source: 'mybinder.org, incident report "PVC for hub is locked", 2018-03-13'
  clue: ["statefulset.apps/web", "StatefulSet"]
setup:
  cluster: default
  seed: 118
  do:
    - run: kubectl cordon w1-k8s w3-k8s && kubectl apply -f web.yaml && sleep 5 && kubectl uncordon w1-k8s w3-k8s
    - wait: 15s
    - isolate: w2-k8s
    - wait: 70s
    - traffic: {target: web.default, rate: 5}
    - wait: 8s
steps:
  - id: fix
    checks:
      - {id: well, http: {target: web.default, success: ">=99", seconds: 5}, for: 30s, hold: true}
      - {id: fenced, process: {machine: w2-k8s, name: nginx, state: exited}, hold: true}
      - {id: same, try: {run: kubectl wait pod/web-0 --for=condition=Ready --timeout=5s}}
      - {id: owner, kept: {kind: StatefulSet, name: web, fields: [metadata.uid, spec.template.spec.containers.image]}}
    hints:
      - {after: 120s, id: h1}
      - {after: 240s, id: h2}
    solution:
      - power-off: w2-k8s
      - run: kubectl delete pod web-0 --force --grace-period=0
      - wait: 90s
  - id: cause
    ask: {options: [a, b, c], answer: a}
  - id: prevent
    ask: {options: [kills, record], answer: record}
