format: 1
id: new-services-lead-nowhere
minutes: 9
needs: [services, daemonsets]
task: {kind: repair, items: [cka-fix-network, cka-services, cka-fix-components]}
vary:
  cause:
    - break: kubectl patch daemonset kube-proxy -n kube-system -p '{"spec":{"template":{"spec":{"nodeSelector":{"kubernetes.io/os":"linus"}}}}}'
      fix: kubectl patch daemonset kube-proxy -n kube-system -p '{"spec":{"template":{"spec":{"nodeSelector":{"kubernetes.io/os":"linux"}}}}}'
      en: The node selector of kube-proxy matched no node, so nothing wrote the rules.
      ko: kube-proxy의 노드 셀렉터에 맞는 노드가 없어서 규칙이 만들어지지 않았어요.
    - break: kubectl get daemonset kube-proxy -n kube-system -o yaml | sed s/config.conf/config.yaml/ | kubectl replace -f -; kubectl delete pods -n kube-system -l k8s-app=kube-proxy
      fix: kubectl rollout undo daemonset kube-proxy -n kube-system
      en: kube-proxy looked for its configuration under the wrong name, and crashed.
      ko: kube-proxy가 설정 파일을 잘못된 이름으로 찾다가 종료됐어요.
    - break: kubectl get configmap kube-proxy -n kube-system -o yaml | sed s/:6443/:6444/ | kubectl replace -f -; kubectl delete pods -n kube-system -l k8s-app=kube-proxy
      fix: kubectl get configmap kube-proxy -n kube-system -o yaml | sed s/:6444/:6443/ | kubectl replace -f - && kubectl rollout restart daemonset kube-proxy -n kube-system
      en: kube-proxy looked for the API server on the wrong port, so it never saw new Services.
      ko: kube-proxy가 API 서버에 잘못된 포트로 접속해서 새 서비스를 감지하지 못했어요.
  ns: [studio, bakery, station, school]
  app: [menu, orders, booking]
setup:
  do:
    - run: |-
        <cause.break>
    - wait: 10s
    - apply: _app.yaml
    - wait: 10s
steps:
  - id: task
    checks:
      - id: old
        try:
          run: |
            from default app=visitor curl -sS -m 3 <app>.<ns>
          is: open
      - id: new
        try:
          run: |
            kubectl expose deployment <app> -n <ns> --name=trial --type=NodePort --port=5678 > /dev/null
            port=$(kubectl get service trial -n <ns> -o jsonpath='{.spec.ports[0].nodePort}')
            sleep 3
            echo $(for node in m-k8s w1-k8s w2-k8s w3-k8s; do curl -sS -m 2 $node:$port; done)
          is: open open open open
    hints: [{id: h1}, {id: h2}, {id: h3}]
    solution:
      - run: kubectl get daemonsets,pods -n kube-system -l k8s-app=kube-proxy
      - run: |-
          <cause.fix>
      - wait: 10s
    also:
      - - run: kubectl get daemonset,configmap kube-proxy -n kube-system -o yaml | sed 's/linus/linux/; s/config.yaml/config.conf/; s/:6444/:6443/' | kubectl replace -f -
        - run: kubectl delete pods -n kube-system -l k8s-app=kube-proxy
    wrong:
      # A headless Service needs no rules.
      - stays-red: new
        do:
          - run: kubectl delete service <app> -n <ns>
          - run: kubectl create service clusterip <app> -n <ns> --clusterip=None
          - run: kubectl patch deployment <app> -n <ns> -p '{"spec":{"template":{"spec":{"containers":[{"name":"app","args":["-listen=:80"]}]}}}}'
