format: 1
id: uninvited-guests
k8s: "1.36"
minutes: 7
needs: [least-privilege]
incident:
  level: 3
  source: "CoinDesk, \"Tesla's Cloud Hit By Crypto Mining Malware\", 2018-02-21"
  clue: "ClusterRole/cluster-admin"
setup:
  cluster: default
  seed: 121
  do:
    - run: "kubectl create serviceaccount dashboard && kubectl create clusterrolebinding dashboard --clusterrole=cluster-admin --serviceaccount=default:dashboard"
    - wait: 2s
    - run: 'mv miner.yaml /tmp/; cp .kube/config /tmp/k; K="kubectl --kubeconfig=/tmp/k"; $K config set-credentials thief --token=$(kubectl create token dashboard --duration=24h); $K config set-context --current --user=thief; while true; do $K apply -f /tmp/miner.yaml; sleep 15; done'
    - wait: 8s
    - apply: web.yaml
    - traffic: {target: web.default, rate: 5}
    - wait: 8s
steps:
  - id: fix
    checks:
      - {id: well, http: {target: web.default, success: ">=99", seconds: 5}, for: 30s, hold: true}
      - {id: gone, pods: {namespace: kube-system, selector: app=metrics-x, count: 0}, for: 30s, hold: true}
      - {id: own, ready: {deployment: web}, hold: true}
      - {id: same, kept: {kind: Deployment, name: web, fields: [metadata.uid, spec.template.spec.containers.image]}}
    hints:
      - {after: 120s, id: h1}
      - {after: 240s, id: h2}
      - {after: 360s, id: h3}
    solution:
      - run: kubectl delete clusterrolebinding dashboard
      - wait: 1s
      - run: kubectl delete deployment metrics-x -n kube-system
      - wait: 120s
  - id: cause
    ask: {options: [a, b, c], answer: a}
  - id: prevent
    ask: {options: [rotate, nothing], answer: rotate}
