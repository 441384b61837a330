format: 1
id: the-entrance-is-shut
minutes: 6
needs: [ingress]
task: {kind: repair, items: [cka-ingress, ckad-ingress, cka-fix-network]}
vary:
  cause:
    - {class: nginx, service: <app>, port: 5678, type: Prefix, en: The Ingress referenced a port that the Service does not have., ko: 인그레스가 서비스에 없는 포트를 가리켰어요.}
    - {class: public, service: <app>, port: 80, type: Prefix, en: The Ingress had a class that no controller serves., ko: 인그레스의 클래스를 맡은 컨트롤러가 없었어요.}
    - {class: nginx, service: <app>-http, port: 80, type: Prefix, en: The Ingress referenced a Service that does not exist., ko: 인그레스가 존재하지 않는 서비스를 가리켰어요.}
    - {class: nginx, service: <app>, port: 80, type: Exact, en: The rule matched only the exact path /., ko: 규칙이 정확히 / 경로에만 적용됐어요.}
  page: [today, news, offers]
  ns: [clinic, cinema, hotel, library]
  app: [ledger, menu, orders]
setup:
  apply: [ingress-nginx.yaml, _app.yaml]
  do:
    - wait: 10s
steps:
  - id: task
    checks:
      - id: answers
        try:
          run: |
            kubectl set env deployment/<app> -n <ns> ECHO_TEXT="this is <app>" > /dev/null
            kubectl rollout status deployment/<app> -n <ns> --timeout=60s > /dev/null
            sleep 5  # ingress-nginx needs up to 4.3 s to learn of the new pod
            for path in <page> any/other; do curl -sS -m 3 -H 'Host: <ns>.example' w1-k8s:30080/$path; done | sort -u
          is: this is <app>
      - id: others
        try:
          run: |
            curl -sS -m 3 -o /dev/null -w '%{http_code}' -H 'Host: other.example' w1-k8s:30080/<page>
          is: '404'
      - id: same
        kept: {kind: Service, namespace: <ns>, name: <app>, fields: [spec.ports, spec.selector]}
    hints: [{id: h1}, {id: h2}, {id: h3}]
    solution:
      - run: kubectl describe ingress <app> -n <ns>
      - run: kubectl get ingressclasses,services -n <ns>
      - apply: _rule.yaml
    also:
      - - run: kubectl delete ingress <app> -n <ns>
        - run: kubectl create ingress new -n <ns> --class=nginx --rule='<ns>.example/*=<app>:80'
    wrong:
      - stays-red: others
        do:
          - run: kubectl delete ingress <app> -n <ns>
          - run: kubectl create ingress new -n <ns> --class=nginx --rule='/*=<app>:80'
      # The Service leads to another pod.
      - stays-red: same
        do:
          - apply: _rule.yaml
          - run: kubectl run stand-in -n <ns> --image=nginx:1.27
          - run: kubectl set selector service <app> -n <ns> run=stand-in
