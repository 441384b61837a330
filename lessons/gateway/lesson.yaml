format: 1
id: gateway
k8s: '1.36'
minutes: 8
needs: [ingress, canary]
covers: [Gateway API, GatewayClass, HTTPRoute, service mesh]
docs: concepts/services-networking/gateway/
setup:
  cluster: default
  seed: 46
  apply: [gateway-api.yaml, apps.yaml]
  do:
    - run: kubectl apply -f class.yaml
    # Nobody would give a load balancer its address here.
    - run: kubectl patch service traefik -n traefik -p '{"spec":{"type":"NodePort"}}'
    - {wait: 5s}
  until: {pods: {namespace: traefik, mark: ready}}
steps:
  - id: recall
    picture: machines
    draws: hosts
    ask: {options: [pods, weight], answer: pods}
  - id: entrance
    picture: manifest
    reveals: apps
    lit: [Gateway/public]
    manifest: entrance.yaml
    marks: ['gatewayClassName:', 'listeners:']
    checks:
      - {id: there, object: {kind: Gateway, namespace: default, name: public}}
    solution: [{apply: entrance.yaml}, {wait: 10s}]
  - id: route
    picture: manifest
    reveals: match
    lit: [HTTPRoute/shop]
    manifest: route.yaml
    marks: ['parentRefs:', 'hostnames:']
    checks:
      - {id: old, printed: 'Version: 1'}
    hints:
      - {after: 45s, id: h1}
    solution: [{apply: route.yaml}, {wait: 2s}, {run: 'curl -sS -H ''Host: shop.example'' w1-k8s:30081'}, {wait: 10s}]
    wrong:
      - id: no-route
        do:
          - run: "curl -sS -H 'Host: shop' w1-k8s:30081"
        when: {printed: {text: '404 page', by: 'curl'}}
  - id: split
    excerpt: ['Version: 1']
    picture: match
    lit: [HTTPRoute/shop]
    manifest: route.yaml
    marks: ['weight:']
    checks:
      - {id: new, printed: 'Version: 2'}
      - id: fifth
        try:
          run: |
            weight() { kubectl get httproute shop -o jsonpath="{.spec.rules[0].backendRefs[?(@.name=='$1')].weight}"; }
            old=$(weight shop-v1)
            new=$(weight shop-v2)
            echo "shop-v2: $((new)) / $((old + new))"
            [ $((new)) -gt 0 ] && [ $((old)) = $((4 * new)) ]
    hints:
      - {after: 45s, id: h1}
    demo:
      - edit: route.yaml
        replace:
          'weight: 100': 'weight: 80'
          'weight: 0': 'weight: 20'
      - apply: route.yaml
      - wait: 2s
      - run: "for n in $(seq 20); do curl -s -H 'Host: shop.example' w1-k8s:30081; done"
    solution:
      - run: 'sed -i ''s/weight: 100/weight: 80/; s/weight: 0/weight: 20/'' route.yaml && kubectl apply -f route.yaml'
      - {wait: 2s}
      - run: 'for n in $(seq 20); do curl -s -H ''Host: shop.example'' w1-k8s:30081; done'
      - {wait: 10s}
    wrong:
      - {stays-red: fifth, do: [{run: 'sed ''s/weight: 0/weight: 100/'' route.yaml | kubectl apply -f -'}]}
  - id: now-you
    lit: [HTTPRoute/*]
    checks:
      - id: beta
        try:
          run: 'for n in $(seq 12); do curl -s -m 1 -H ''Host: beta.example'' w1-k8s:30081; done | grep Version | sort -u'
          is: 'Version: 2.0.0'
      - id: shop
        try:
          run: 'for n in $(seq 12); do curl -s -m 1 -H ''Host: shop.example'' w1-k8s:30081; done | grep Version | sort -u'
          has: 'Version: 1'
    hints:
      - {after: 2m, tries: 8, id: h1}
    solution:
      - run: |-
          kubectl apply -f - <<'EOF'
          apiVersion: gateway.networking.k8s.io/v1
          kind: HTTPRoute
          metadata:
            name: beta
          spec:
            parentRefs:
              - name: public
            hostnames: [beta.example]
            rules:
              - backendRefs:
                  - name: shop-v2
                    port: 80
          EOF
      - {wait: 3s}
    wrong:
      - id: same-name
        do: [{run: sed 's/shop.example/beta.example/' route.yaml | kubectl apply -f -}]
        when: [{unmet: shop}, {objects: {kind: HTTPRoute, count: 1}}]
