format: 1
id: nothing-happens
k8s: "1.36"
minutes: 8
needs: [one-scheduler]
incident:
  level: 4
  source: "Kubernetes issue 82960, controller manager stops working after a failed lease update, 2019"
  clue: "old-master"
setup:
  cluster: default
  seed: 126
  do:
    - run: "kubectl patch lease kube-controller-manager -n kube-system -p '{\"spec\":{\"holderIdentity\":\"old-master_5c1e\",\"leaseDurationSeconds\":864000}}'"
    - wait: 40s
    - apply: web.yaml
    - traffic: {target: web.default, rate: 5}
    - wait: 8s
steps:
  - id: fix
    checks:
      - {id: well, http: {target: web.default, success: ">=99", seconds: 5}, for: 30s, hold: true}
      - {id: own, ready: {deployment: web}, hold: true}
      - {id: same, kept: {kind: Deployment, name: web, fields: [metadata.uid, spec.template.spec.containers.image]}}
    hints:
      - {after: 120s, id: h1}
      - {after: 240s, id: h2}
      - {after: 360s, id: h3}
    solution:
      - run: kubectl delete lease kube-controller-manager -n kube-system
      - wait: 120s
  - id: cause
    ask: {options: [a, b, c], answer: a}
  - id: prevent
    ask: {options: [lease, health], answer: lease}
