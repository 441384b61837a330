format: 1
id: one-scheduler
k8s: "1.36"
minutes: 5
needs: [majority]
covers: [lease, leader-election]
setup:
  cluster: ha
  seed: 21
steps:
  - id: recall
    ask: {options: [both, none, majority], answer: majority}
  - id: predict
    ask: {options: [at-once, seconds, never], answer: seconds, shown-by: freeze}
  - id: freeze
    pause: true
    checks:
      - {id: taken, moment: {key: moment.lease-acquired, params: {lease: kube-system/kube-scheduler}}}
    hints:
      - {after: 40s, id: h1}
    solution: [{freeze: "@scheduler-leader/kube-scheduler"}, {wait: 40s}]
  - id: thaw
    checks:
      - {id: standby, standby: {process: kube-scheduler, count: 2}}
    hints:
      - {after: 30s, id: h1}
    solution: [{thaw: "@frozen/kube-scheduler"}, {wait: 60s}]
