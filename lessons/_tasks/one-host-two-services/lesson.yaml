format: 1
id: one-host-two-services
minutes: 7
needs: [ingress]
task: {kind: build, items: [cka-ingress, ckad-ingress]}
vary:
  path: [api, data, rest]
  ns: [station, school, arena, clinic]
  app: [basket, portal, invoices]
setup:
  apply: [ingress-nginx.yaml, _apps.yaml]
  do:
    - wait: 10s
steps:
  - id: task
    checks:
      - id: front
        try:
          run: |
            kubectl set env deployment/<app> -n <ns> ECHO_TEXT="this is <app>" > /dev/null
            kubectl rollout status deployment/<app> -n <ns> --timeout=60s > /dev/null
            sleep 5  # ingress-nginx needs up to 4.3 s to learn of the new pod
            curl -sS -m 3 -H 'Host: <ns>.example' w1-k8s:30080/some/page
          is: this is <app>
      - id: back
        try:
          run: |
            kubectl set env deployment/backend -n <ns> ECHO_TEXT="this is the backend" > /dev/null
            kubectl rollout status deployment/backend -n <ns> --timeout=60s > /dev/null
            sleep 5  # ingress-nginx needs up to 4.3 s to learn of the new pod
            echo $(for path in <path> <path>/items/7; do curl -sS -m 3 -H 'Host: <ns>.example' w1-k8s:30080/$path; done)
          is: this is the backend this is the backend
      - id: others
        try:
          run: |
            echo $(for path in '' <path>; do curl -sS -m 3 -o /dev/null -w '%{http_code} ' -H 'Host: other.example' w1-k8s:30080/$path; done)
          is: 404 404
    hints: [{id: h1}, {id: h2}, {id: h3}]
    solution:
      - run: kubectl get services -n <ns>
      - run: kubectl create ingress <app> -n <ns> --class=nginx --rule='<ns>.example/<path>*=backend:8080' --rule='<ns>.example/*=<app>:80'
    also:
      - - run: kubectl create ingress front -n <ns> --class=nginx --rule='<ns>.example/*=<app>:80'
        - run: kubectl create ingress back -n <ns> --class=nginx --rule='<ns>.example/<path>*=backend:http'
    wrong:
      # The path is exact.
      - stays-red: back
        do:
          - run: kubectl create ingress <app> -n <ns> --class=nginx --rule='<ns>.example/<path>=backend:8080' --rule='<ns>.example/*=<app>:80'
      # The rules have no host.
      - stays-red: others
        do:
          - run: kubectl create ingress <app> -n <ns> --class=nginx --rule='/<path>*=backend:8080' --rule='/*=<app>:80'
