format: 1
id: inside-etcd
k8s: "1.36"
minutes: 5
needs: [refused]
covers: [etcd, resource-version, optimistic-concurrency]
setup:
  cluster: default
  seed: 7
  apply: [web.yaml]
  until:
    pods: {selector: app=web, mark: ready, count: 1}
steps:
  - id: look
    checks:
      - {id: found, shown: /registry/deployments/default/web}
    hints:
      - {after: 40s, id: h1}
    solution: [{run: "kubectl exec -n kube-system etcd-m-k8s -- etcdctl --endpoints=https://127.0.0.1:2379 --cacert=/etc/kubernetes/pki/etcd/ca.crt --cert=/etc/kubernetes/pki/etcd/server.crt --key=/etc/kubernetes/pki/etcd/server.key get /registry/deployments --prefix --keys-only"}, {wait: 5s}]
  - id: predict
    ask: {options: [last, first, both], answer: first, shown-by: collide}
  - id: copy
    checks:
      - {id: copied, printed: "resourceVersion:"}
    solution: [{run: "kubectl get deployment web -o yaml | tee mine.yaml"}, {wait: 5s}]
  - id: colleague
    checks:
      - {id: two, ready: {deployment: web, count: 2}}
    solution: [{run: kubectl scale deployment web --replicas=2}, {wait: 20s}]
  - id: collide
    checks:
      - {id: conflict, printed: the object has been modified}
    solution: [{run: kubectl replace -f mine.yaml}, {wait: 5s}]
  - id: again
    checks:
      - {id: replaced, printed: [web replaced, web edited, web configured]}
    solution: [{run: "kubectl get deployment web -o yaml | kubectl replace -f -"}, {wait: 5s}]
