format: 1
id: network-policies
k8s: '1.36'
minutes: 11
covers: [NetworkPolicy, egress, namespaceSelector]
docs: concepts/services-networking/network-policies/
setup:
  cluster: default
  seed: 37
  apply: [apps.yaml]
  until: {pods: {mark: ready, count: 4}}
steps:
  - id: open
    picture: machines
    draws: workers
    layer: network
    holds: path
    lit: [Deployment/blog, Service/pay, Deployment/pay]
    checks:
      - {id: answered, printed: {text: [200 OK, Welcome to nginx], by: blog}}
    solution: [{run: kubectl exec deploy/blog -- curl -sI -m 3 pay}, {wait: 10s}]
  - id: predict
    picture: manifest
    manifest: allow-shop.yaml
    marks: ['podSelector:']
    ask: {options: [open, blocked], answer: blocked, shown-by: wall}
  - id: wall
    picture: apps
    holds: path
    lit: [Deployment/blog, Service/pay, Deployment/pay, NetworkPolicy/allow-shop]
    manifest: allow-shop.yaml
    marks: ['podSelector:']
    checks:
      - {id: policy, objects: {kind: NetworkPolicy, count: '>=1'}}
      - {id: timeout, printed: [exit code 28, timed out]}
    solution: [{apply: allow-shop.yaml}, {wait: 2s}, {run: kubectl exec deploy/blog -- curl -sI -m 3 pay}, {wait: 10s}]
  - id: shop
    lit: [Deployment/shop, Service/pay, Deployment/pay, NetworkPolicy/allow-shop]
    manifest: allow-shop.yaml
    marks: ['podSelector:']
    checks:
      - {id: answered, printed: {text: [200 OK, Welcome to nginx], by: deploy/shop}}
    hints:
      - {after: 45s, id: h1}
    solution: [{run: kubectl exec deploy/shop -- curl -sI -m 3 pay}, {wait: 10s}]
    wrong:
      - id: from-blog
        do:
          - run: kubectl exec deploy/blog -- curl -sI -m 3 pay
        when: {ran: exec deploy/blog}
  - id: egress
    holds: path
    lit: [Deployment/shop, NetworkPolicy/shop-egress, Service/pay]
    problems: false
    manifest: shop-egress.yaml
    marks: ['policyTypes:', 'egress:']
    checks:
      - {id: policy, objects: {kind: NetworkPolicy, count: '>=2'}}
      - {id: timeout, printed: [exit code 28, timed out]}
    solution: [{apply: shop-egress.yaml}, {wait: 2s}, {run: kubectl exec deploy/shop -- curl -sI -m 3 pay}, {wait: 20s}]
  - id: dns
    holds: path
    lit: [Deployment/shop, NetworkPolicy/allow-dns, Service/pay]
    manifest: allow-dns.yaml
    marks: ['egress:']
    checks:
      - {id: answered, printed: {text: [200 OK, Welcome to nginx], by: shop}}
      - {id: policy, objects: {kind: NetworkPolicy, count: '>=3'}, hold: true}
    hints:
      - {after: 45s, id: h1}
    solution: [{apply: allow-dns.yaml}, {wait: 2s}, {run: kubectl exec deploy/shop -- curl -sI -m 3 pay}, {wait: 10s}]
  - id: peers
    lit: [Deployment/blog, Deployment/pay, NetworkPolicy/peers]
    manifest: peers.yaml
    marks: ['- from:']
    checks:
      - {id: open, printed: {text: [200 OK, Welcome to nginx], by: blog}}
      - {id: closed, printed: {text: [exit code 28, timed out], by: blog}, while: open}
      - id: fixed
        try:
          run: kubectl exec deploy/blog -- curl -sSI -m 3 pay
          exit: 28
    hints:
      - {after: 60s, id: h1}
    demo:
      - apply: peers.yaml
      - wait: 2s
      - run: kubectl exec deploy/blog -- curl -sI -m 3 pay
      - edit: peers.yaml
        replace:
          '- podSelector:': '  podSelector:'
      - apply: peers.yaml
      - wait: 2s
      - run: kubectl exec deploy/blog -- curl -sI -m 3 pay
    solution:
      - apply: peers.yaml
      - wait: 2s
      - run: kubectl exec deploy/blog -- curl -sI -m 3 pay
      - run: sed -i 's/- podSelector:/  podSelector:/' peers.yaml && kubectl apply -f peers.yaml
      - wait: 2s
      - run: kubectl exec deploy/blog -- curl -sI -m 3 pay
      - wait: 10s
    wrong:
      # The timeout comes from before the policy.
      - stays-red: fixed
        do:
          - run: kubectl exec deploy/blog -- curl -sI -m 3 pay
          - apply: peers.yaml
          - wait: 2s
          - run: kubectl exec deploy/blog -- curl -sI -m 3 pay
  - id: now-you
    lit: [Deployment/audit, Deployment/pay, NetworkPolicy/*]
    checks:
      - id: audit
        try:
          run: kubectl exec deploy/audit -- curl -sSI -m 3 pay | head -1
          has: 200 OK
      - id: shop
        try:
          run: kubectl exec deploy/shop -- curl -sSI -m 3 pay | head -1
          has: 200 OK
      - id: others
        try:
          run: kubectl exec deploy/blog -- curl -sSI -m 3 pay || from default app=stranger curl -sSI -m 3 pay
          exit: 28
    hints:
      - {after: 2m, tries: 8, id: h1}
    solution:
      - run: |-
          kubectl apply -f - <<'EOF'
          apiVersion: networking.k8s.io/v1
          kind: NetworkPolicy
          metadata:
            name: allow-audit
          spec:
            podSelector:
              matchLabels:
                app: pay
            ingress:
              - from:
                  - podSelector:
                      matchLabels:
                        app: audit
          EOF
      - {wait: 3s}
    wrong:
      - id: replaced
        do: [{run: 'sed ''s/app: shop/app: audit/'' allow-shop.yaml | kubectl apply -f -'}]
        when: [{met: audit}, {unmet: shop}]
