format: 1
id: services
k8s: '1.36'
minutes: 10
needs: [pod-network]
covers: [kube-proxy, virtual IP, iptables, EndpointSlice]
docs: reference/networking/virtual-ips/
setup:
  cluster: default
  seed: 14
  apply: [web.yaml]
  until: {pods: {mark: ready, count: 3}}
steps:
  - id: rules
    picture: service
    layer: network
    lit: [Service/web, app=web]
    checks:
      - {id: found, shown: DNAT}
    solution: [{run: ssh w1-k8s iptables-save | grep default/web}, {wait: 5s}]
  - id: predict
    picture: machines
    ask: {options: [never, until, always], answer: until, shown-by: stale}
  - id: freeze
    picture: machines
    lit: [w1-k8s/kube-proxy]
    checks:
      - {id: frozen, process: {machine: w1-k8s, name: kube-proxy, state: frozen}}
    solution: [{freeze: w1-k8s/kube-proxy}, {wait: 1s}]
  - id: call
    holds: path
    lit: [w1-k8s/kube-proxy, app=client, app=web]
    checks:
      - {id: answered, printed: [200 OK, Welcome to nginx]}
    solution: [{run: kubectl exec deploy/client -- curl -sI -m 3 web}, {wait: 10s}]
  - id: replace
    picture: service
    lit: [Service/web, app=web]
    checks:
      - {id: new, repaired: {selector: app=web, count: 2}}
    hints:
      - {after: 45s, id: h1}
    solution: [{run: kubectl delete pods -l app=web}, {wait: 40s}]
  - id: stale
    holds: path
    lit: [Service/web, app=web]
    checks:
      - {id: failed, printed: exit code}
    solution: [{run: kubectl exec deploy/client -- curl -sI -m 3 web}, {wait: 10s}]
  - id: thaw
    picture: machines
    holds: path
    lit: [w1-k8s/kube-proxy, app=client, app=web]
    checks:
      - {id: running, process: {machine: w1-k8s, name: kube-proxy}}
      - {id: answered, printed: [200 OK, Welcome to nginx]}
    solution: [{thaw: w1-k8s/kube-proxy}, {wait: 5s}, {run: kubectl exec deploy/client -- curl -sI -m 3 web}, {wait: 10s}]
  - id: modes
    picture: machines
    opens: [w*/kube-proxy]
    layer: status
    ask: {options: [same, stop], answer: stop}
  - id: now-you
    picture: terminal
    opens: [w*/kube-proxy]
    checks:
      - {id: new, repaired: {namespace: kube-system, selector: k8s-app=kube-proxy, count: 4}}
      - id: rules
        try:
          run: ssh w1-k8s nft list ruleset | grep -m 1 default/web
      - id: works
        try:
          run: kubectl exec deploy/client -- curl -sSI -m 3 web | head -1
          has: 200 OK
    hints:
      - {after: 2m, tries: 8, id: h1}
      - {after: 4m, tries: 16, id: h2}
    demo:
      - run: kubectl edit configmap kube-proxy -n kube-system
        replace:
          " mode: ...\n": " mode: nftables\n"
      - wait: 1s
      - run: kubectl rollout restart daemonset kube-proxy -n kube-system
    solution:
      - run: kubectl -n kube-system get configmap kube-proxy -o yaml | sed -E 's/( mode:.).*/\1nftables/' | kubectl replace -f - && kubectl -n kube-system rollout restart daemonset kube-proxy
      - {wait: 90s}
