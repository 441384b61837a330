format: 1
id: services
k8s: "1.36"
minutes: 10
needs: [pod-network]
covers: [service, kube-proxy, endpointslice]
setup:
  cluster: default
  seed: 14
  apply: [web.yaml]
  until:
    pods: {mark: ready, count: 3}
steps:
  - id: rules
    checks:
      - {id: found, shown: DNAT}
    solution:
      - run: "kubectl describe service web | grep 'IP:' && ssh w1-k8s iptables-save | grep default/web | grep -o 'DNAT.*'"
      - wait: 5s
  - id: predict
    ask: {options: [never, until, always], answer: until, shown-by: stale}
  - id: freeze
    checks:
      - {id: frozen, process: {machine: w1-k8s, name: kube-proxy, state: frozen}}
    solution: [{freeze: w1-k8s/kube-proxy}, {wait: 1s}]
  - id: call
    checks:
      - {id: answered, printed: [200 OK, Welcome to nginx]}
    solution:
      - run: kubectl exec deploy/client -- curl -sI -m 3 web
      - wait: 10s
  - id: replace
    checks:
      - {id: new, repaired: {selector: app=web, count: 2}}
    solution:
      - run: kubectl delete pods -l app=web
      - wait: 40s
  - id: stale
    checks:
      - {id: failed, printed: exit code}
    solution:
      - run: kubectl exec deploy/client -- curl -sI -m 3 web
      - wait: 10s
  - id: thaw
    checks:
      - {id: running, process: {machine: w1-k8s, name: kube-proxy}}
      - {id: answered, printed: [200 OK, Welcome to nginx]}
    solution:
      - thaw: w1-k8s/kube-proxy
      - wait: 5s
      - run: kubectl exec deploy/client -- curl -sI -m 3 web
      - wait: 10s
  - id: switch
    checks:
      - {id: new, repaired: {namespace: kube-system, selector: k8s-app=kube-proxy, count: 4}, for: 2s}
    solution:
      - run: kubectl -n kube-system get configmap kube-proxy -o yaml | sed s/iptables/ipvs/ | kubectl replace -f - && kubectl -n kube-system delete pods -l k8s-app=kube-proxy
      - wait: 60s
  - id: ipvs
    checks:
      - {id: table, shown: "Masq "}
      - {id: answered, printed: [200 OK, Welcome to nginx]}
    solution:
      - run: "ssh w1-k8s ipvsadm -Ln | grep ':80 ' | tr -s ' '; kubectl exec deploy/client -- curl -sI -m 3 web"
      - wait: 10s
  - id: modes
    ask: {options: [same, stop], answer: stop}
