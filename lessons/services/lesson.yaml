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
    wrong:
      - id: other-place
        do: [{run: iptables-save}]
        when: [{ran: iptables}, {not: {ran: ssh}}]
  - id: predict
    picture: machines
    lit: [w1-k8s/kube-proxy, app=client, app=web]
    ask: {options: [never, until, always], answer: until, shown-by: stale}
  - id: freeze
    picture: machines
    reveals: details
    lit: [w1-k8s/kube-proxy]
    checks:
      - {id: frozen, process: {machine: w1-k8s, name: kube-proxy, state: frozen}}
      - {id: agent, process: {machine: w1-k8s, name: kubelet}, hold: true, meter: false}
    solution: [{freeze: w1-k8s/kube-proxy}, {wait: 1s}]
    wrong:
      - id: other-node
        do: [{freeze: w2-k8s/kube-proxy}]
        when: {fault: {process: kube-proxy, on: [m-k8s, w2-k8s, w3-k8s]}}
      - id: kubelet
        do: [{freeze: w1-k8s/kubelet}]
        when: {fault: {kind: freeze, process: [kubelet, containerd]}}
      - id: killed
        do: [{kill: w1-k8s/kube-proxy}]
        when: {fault: {kind: kill, process: kube-proxy}}
  - id: call
    holds: path
    lit: [w1-k8s/kube-proxy, app=client, app=web]
    checks:
      - {id: answered, printed: [200 OK, Welcome to nginx]}
    solution: [{run: kubectl exec deploy/client -- curl -sI -m 3 web}, {wait: 10s}]
    wrong:
      - id: outside
        do: [{run: curl -I web}]
        when: [{printed: 'curl: ('}, {not: {ran: exec}}]
  - id: replace
    picture: details
    lit: [w1-k8s/kube-proxy, app=web]
    checks:
      - {id: new, repaired: {selector: app=web, count: 2}}
    hints:
      - {after: 45s, id: h1}
    solution: [{run: kubectl delete pods -l app=web}, {wait: 40s}]
    wrong:
      - id: no-match
        do: [{run: kubectl delete pods -l web}]
        when: {printed: No resources found}
      - id: owner
        do: [{run: kubectl delete deployment web}]
        when: {object: {kind: Deployment, name: web, exists: false}}
  - id: stale
    picture: service
    holds: path
    lit: [Service/web, app=web]
    checks:
      - {id: failed, printed: {text: [exit code 7, exit code 28], by: web}}
    solution: [{run: kubectl exec deploy/client -- curl -sI -m 3 web}, {wait: 10s}]
    wrong:
      - id: updated
        do: [{thaw: w1-k8s/kube-proxy}]
        when: {process: {machine: w1-k8s, name: kube-proxy}}
  - id: thaw
    picture: machines
    holds: path
    lit: [w1-k8s/kube-proxy, app=client, app=web]
    checks:
      - {id: running, process: {machine: w1-k8s, name: kube-proxy}}
      - {id: answered, printed: [200 OK, Welcome to nginx]}
    solution: [{thaw: w1-k8s/kube-proxy}, {wait: 5s}, {run: kubectl exec deploy/client -- curl -sI -m 3 web}, {wait: 10s}]
    wrong:
      - id: still-frozen
        do: [{run: kubectl exec deploy/client -- curl -sI -m 3 web}]
        when: [{printed: exit code}, {unmet: running}]
  - id: modes
    picture: machines
    lit: [w*/kube-proxy]
    layer: status
    ask: {options: [same, stop], answer: stop}
  - id: now-you
    picture: machines
    reveals: details
    lit: [w1-k8s, app=web]
    checks:
      - {id: three, ready: {deployment: web, count: 3}}
      - id: two
        try:
          run: ssh w1-k8s iptables-save | grep default/web | grep -c DNAT
          is: '2'
      - id: works
        try:
          run: kubectl exec deploy/client -- curl -sSI -m 3 web | head -1
          has: 200 OK
      - {id: same, kept: {kind: Service, name: web, fields: [metadata.uid, spec]}}
    hints:
      - {after: 2m, tries: 8, id: h1}
    solution: [{freeze: w1-k8s/kube-proxy}, {wait: 2s}, {run: kubectl scale deployment web --replicas=3}, {wait: 30s}]
    wrong:
      - id: other-node
        do: [{freeze: w2-k8s/kube-proxy}]
        when: [{fault: {process: kube-proxy}}, {fault: {process: kube-proxy, on: w1-k8s, count: 0}}]
      - id: too-early
        do: [{run: kubectl scale deployment web --replicas=3}, {wait: 15s}]
        when: {unmet: two, saw: '3'}
