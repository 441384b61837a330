format: 1
id: no-such-host
minutes: 8
needs: [dns]
task: {kind: repair, items: [cka-dns, cka-fix-network]}
vary:
  cause:
    - break: kubectl get configmap coredns -n kube-system -o yaml | sed 's/kubernetes cluster.local/kubernetes cluster.lan/' | kubectl replace -f -; kubectl delete pods -n kube-system -l k8s-app=kube-dns
      fix: kubectl get configmap coredns -n kube-system -o yaml | sed s/cluster.lan/cluster.local/ | kubectl replace -f - && kubectl rollout restart deployment coredns -n kube-system
      en: CoreDNS served the domain cluster.lan, but the pods ask for cluster.local.
      ko: CoreDNS는 cluster.lan 도메인을 맡고 있었지만 파드는 cluster.local로 질의해요.
    - break: kubectl set selector service kube-dns -n kube-system k8s-app=coredns
      fix: kubectl set selector service kube-dns -n kube-system k8s-app=kube-dns
      en: The Service kube-dns selected a label that the CoreDNS pods do not have.
      ko: kube-dns 서비스가 CoreDNS 파드에 없는 레이블을 선택하고 있었어요.
    - break: kubectl scale deployment coredns -n kube-system --replicas=0
      fix: kubectl scale deployment coredns -n kube-system --replicas=2
      en: CoreDNS was scaled to zero.
      ko: CoreDNS의 파드 수가 0으로 줄어 있었어요.
    - break: kubectl get configmap coredns -n kube-system -o yaml | sed 's/loadbalance/loadbalancer/' | kubectl replace -f -; kubectl delete pods -n kube-system -l k8s-app=kube-dns
      fix: kubectl get configmap coredns -n kube-system -o yaml | sed s/loadbalancer/loadbalance/ | kubectl replace -f - && kubectl rollout restart deployment coredns -n kube-system
      en: The Corefile referenced a plugin that does not exist, so CoreDNS could not start.
      ko: Corefile에 존재하지 않는 플러그인 이름이 적혀 있어서 CoreDNS가 시작하지 못했어요.
  ns: [market, garden, studio, bakery]
  app: [ledger, menu, orders]
setup:
  apply: [_app.yaml]
  do:
    - run: |-
        <cause.break>
    - wait: 12s
steps:
  - id: task
    checks:
      - id: old
        try:
          run: |
            from <ns> app=visitor curl -sS -m 5 <app>
          is: open
      - id: new
        try:
          run: |
            name=trial-$RANDOM
            kubectl expose deployment <app> -n <ns> --name=$name --port=80 --target-port=5678 > /dev/null
            from default app=visitor curl -sS -m 5 $name.<ns>.svc.cluster.local
          is: open
    hints: [{id: h1}, {id: h2}, {id: h3}]
    solution:
      - run: kubectl get pods,endpointslices -n kube-system -l k8s-app=kube-dns
      - run: |-
          <cause.fix>
    also:
      - - run: kubectl get configmap coredns -n kube-system -o yaml | sed '/loadbalance/d; s/cluster.lan/cluster.lan cluster.local/' | kubectl replace -f -
        - run: kubectl patch service kube-dns -n kube-system -p '{"spec":{"selector":{"k8s-app":"kube-dns"}}}'
        - run: kubectl scale deployment coredns -n kube-system --replicas=1
        - run: kubectl delete pods -n kube-system -l k8s-app=kube-dns
    wrong:
      # One name is written down by hand.
      - stays-red: new
        do:
          - run: kubectl get configmap coredns -n kube-system -o yaml | sed "s/^    *errors/        hosts {\n $(kubectl get service <app> -n <ns> -o jsonpath='{.spec.clusterIP}') <app>.<ns>.svc.cluster.local\n }/; s/^ \([0-9}]\)/        \1/" | kubectl replace -f -
          - run: kubectl delete pods -n kube-system -l k8s-app=kube-dns
