format: 1
id: after-the-upgrade
k8s: "1.36"
minutes: 10
needs: [pod-network, daemonsets]
incident:
  level: 5
  source: 'Reddit Engineering, "You Broke Reddit: The Pi-Day Outage", 2023'
  clue: "node-role.kubernetes.io/node"
setup:
  cluster: default
  seed: 130
  apply: [web.yaml]
  do:
    - run: "kubectl patch daemonset calico-node -n kube-system -p '{\"spec\":{\"template\":{\"spec\":{\"nodeSelector\":{\"node-role.kubernetes.io/node\":\"\"}}}}}'"
    - wait: 10s
    - power-off: w1-k8s
    - power-off: w2-k8s
    - power-off: w3-k8s
    - wait: 2s
    - power-on: w1-k8s
    - power-on: w2-k8s
    - power-on: w3-k8s
    - wait: 30s
    - traffic: {target: web.default, rate: 5}
    - wait: 10s
steps:
  - id: fix
    checks:
      - {id: well, http: {target: web.default, success: ">=99", seconds: 5}, for: 30s, hold: true}
      - {id: same, kept: {kind: Deployment, name: web, fields: [metadata.uid, spec.template.spec.containers.image]}}
    hints:
      - {after: 120s, id: h1}
      - {after: 240s, id: h2}
      - {after: 360s, id: h3}
    solution:
      - run: "kubectl patch daemonset calico-node -n kube-system -p '{\"spec\":{\"template\":{\"spec\":{\"nodeSelector\":{\"node-role.kubernetes.io/node\":null}}}}}'"
      - wait: 120s
    also: [[{run: kubectl label nodes --all node-role.kubernetes.io/node=}, {wait: 120s}]]
  - id: cause
    ask: {options: [a, b, c], answer: a}
  - id: prevent
    ask: {options: [zero, network], answer: zero}
