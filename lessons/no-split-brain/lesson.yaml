format: 1
id: no-split-brain
k8s: "1.36"
minutes: 6
needs: [majority]
covers: [partition, split-brain, raft]
setup:
  cluster: ha
  seed: 19
steps:
  - id: predict
    ask: {options: [both, old, majority], answer: majority, shown-by: write}
  - id: cut
    pause: true
    checks:
      - {id: elected, moment: {key: moment.etcd-leader}, for: 15s}
    hints:
      - {after: 30s, id: h1}
    solution: [{isolate: "@etcd-leader"}, {wait: 30s}]
  - id: alone
    checks:
      - {id: failed, printed: [failed to create configmap, Unable to connect, was refused]}
    solution:
      - {on: "@isolated", run: "kubectl create configmap color --from-literal=is=red --server=https://$(hostname):6443"}
      - wait: 70s
  - id: write
    checks:
      - {id: stored, object: {kind: ConfigMap, namespace: default, name: color}}
    solution: [{run: kubectl create configmap color --from-literal=is=blue}, {wait: 30s}]
  - id: heal
    checks:
      - {id: agreed, etcd: {healthy: 3, agreed: true}}
    hints:
      - {after: 30s, id: h1}
    solution: [{heal-all: {}}, {wait: 30s}]
