format: 1
id: the-route-is-not-accepted
minutes: 8
needs: [gateway]
task: {kind: repair, items: [cka-gateway, cka-fix-network]}
vary:
  cause:
    - label: internal
      parent: edge
      domain: example
      port: 80
      fix: kubectl label namespace <ns> access=public --overwrite
      en: The Gateway accepts routes only from namespaces with the label access=public.
      ko: 게이트웨이는 access=public 레이블이 있는 네임스페이스의 라우트만 받아요.
    - label: public
      parent: <ns>
      domain: example
      port: 80
      fix: kubectl patch httproute <app> -n <ns> --type=merge -p '{"spec":{"parentRefs":[{"name":"shared","namespace":"edge"}]}}'
      en: The route looked for the Gateway in its own namespace.
      ko: 라우트가 게이트웨이를 자기 네임스페이스에서 찾고 있었어요.
    - label: public
      parent: edge
      domain: exmaple
      port: 80
      fix: kubectl patch httproute <app> -n <ns> --type=merge -p '{"spec":{"hostnames":["<ns>.example"]}}'
      en: The route's host name was misspelled, and did not match the listener's.
      ko: 라우트의 호스트 이름에 오타가 있어서 리스너와 맞지 않았어요.
    - label: public
      parent: edge
      domain: example
      port: 5678
      fix: kubectl patch httproute <app> -n <ns> --type=merge -p '{"spec":{"rules":[{"backendRefs":[{"name":"<app>","port":80}]}]}}'
      en: The route referenced the pods' port instead of the Service's.
      ko: 라우트에 서비스의 포트가 아닌 파드의 포트가 적혀 있었어요.
  ns: [museum, theater, ferry, market]
  app: [ledger, menu, orders]
setup:
  apply: [gateway-api.yaml, _app.yaml]
  do:
    - apply: _route.yaml
    - wait: 5s
steps:
  - id: task
    checks:
      - id: answers
        try:
          run: |
            for ns in default traefik <ns>; do kubectl delete gateways --all -n $ns > /dev/null; done
            kubectl delete gateways -n edge --field-selector metadata.name!=shared > /dev/null
            kubectl set env deployment/<app> -n <ns> ECHO_TEXT="this is <app>" > /dev/null
            kubectl rollout status deployment/<app> -n <ns> --timeout=60s > /dev/null
            sleep 2
            curl -sS -m 3 -H 'Host: <ns>.example' w1-k8s:30081
            kubectl delete gateway shared -n edge > /dev/null
            sleep 3
            if curl -s -m 3 -H 'Host: <ns>.example' w1-k8s:30081 | grep -q 'this is'; then tell bypassed; fi
          is: this is <app>
      - id: same
        kept: {kind: Gateway, namespace: edge, name: shared, fields: [spec]}
    hints: [{id: h1}, {id: h2}, {id: h3}]
    solution:
      - run: kubectl describe httproute <app> -n <ns>
      - run: |-
          <cause.fix>
    also:
      - - run: kubectl delete httproute <app> -n <ns>
        - run: kubectl patch namespace <ns> -p '{"metadata":{"labels":{"access":"public"}}}'
        - run: kubectl apply -n <ns> -f - <<< '{"apiVersion":"gateway.networking.k8s.io/v1","kind":"HTTPRoute","metadata":{"name":"new"},"spec":{"parentRefs":[{"name":"shared","namespace":"edge","sectionName":"http"}],"hostnames":["<ns>.example"],"rules":[{"backendRefs":[{"name":"<app>","port":80}]}]}}'
    wrong:
      - stays-red: same
        do:
          - run: kubectl patch gateway shared -n edge --type=merge -p '{"spec":{"listeners":[{"name":"http","protocol":"HTTP","port":80,"allowedRoutes":{"namespaces":{"from":"All"}}}]}}'
      # The route uses a Gateway of its own.
      - stays-red: answers
        do:
          - run: kubectl apply -n <ns> -f - <<< '{"apiVersion":"gateway.networking.k8s.io/v1","kind":"Gateway","metadata":{"name":"shared"},"spec":{"gatewayClassName":"traefik","listeners":[{"name":"http","protocol":"HTTP","port":80}]}}'
          - run: kubectl patch httproute <app> -n <ns> --type=merge -p '{"spec":{"parentRefs":[{"name":"shared"}]}}'
      # A Service takes over the port.
      - stays-red: answers
        do:
          - run: |-
              kubectl delete service traefik -n traefik; kubectl create service nodeport x -n <ns> --tcp=5678 --node-port=30081
          - run: |-
              kubectl set selector service x -n <ns> app=<app>
