format: 1
id: happy-birthday
k8s: "1.36"
minutes: 9
needs: [certificates]
incident:
  level: 4
  source: 'kOps, issue 8959, "etcd-manager certificate rotation", 2020'
  clue: ["<invalid>", "has expired"]
setup:
  cluster: default
  seed: 123
  apply: [web.yaml]
  do:
    - clock: {machine: m-k8s, ahead: -8761h}
    - {on: m-k8s, run: kubeadm certs renew apiserver-etcd-client}
    - wait: 15s
    - clock: {machine: m-k8s, ahead: 0s}
    - kill: m-k8s/kube-apiserver
    - wait: 30s
    - traffic: {target: web.default, rate: 5}
    - wait: 5s
steps:
  - id: fix
    checks:
      - {id: five, pods: {selector: app=web, mark: ready, count: ">=5"}, for: 30s, hold: true}
      - {id: same, kept: {kind: Deployment, name: web, fields: [metadata.uid, spec.template.spec.containers.image]}}
    hints:
      - {after: 120s, id: h1}
      - {after: 240s, id: h2}
      - {after: 360s, id: h3}
    solution:
      - run: "ssh m-k8s 'kubeadm certs renew all; systemctl restart kubelet'"
      - wait: 10s
      - run: until kubectl scale deployment web --replicas=5; do sleep 10; done
      - wait: 240s
  - id: cause
    ask: {options: [a, b, c], answer: a}
  - id: prevent
    ask: {options: [helped, same], answer: same}
