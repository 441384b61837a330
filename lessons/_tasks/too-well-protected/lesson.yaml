format: 1
id: too-well-protected
minutes: 9
needs: [network-policies, dns]
task: {kind: repair, items: [cka-policies, ckad-policies, cka-fix-network]}
vary:
  cause:
    - dns: TCP
      port: 5678
      caller: front
      fix: kubectl patch networkpolicy front -n <ns> --type=json -p '[{"op":"add","path":"/spec/egress/1/ports/-","value":{"protocol":"UDP","port":53}}]'
      en: The policy for front allowed DNS only over TCP, but lookups use UDP.
      ko: front의 정책이 DNS를 TCP로만 허용했어요. 이름 조회는 UDP를 써요.
    - dns: UDP
      port: 80
      caller: front
      fix: kubectl patch networkpolicy <app> -n <ns> --type=json -p '[{"op":"replace","path":"/spec/ingress/0/ports/0/port","value":5678}]'
      en: The policy referenced the Service's port, but a policy sees the pod's port.
      ko: 정책에 서비스의 포트가 적혀 있었어요. 정책은 파드의 포트를 봐요.
    - dns: UDP
      port: 5678
      caller: frontend
      fix: kubectl patch networkpolicy <app> -n <ns> --type=json -p '[{"op":"replace","path":"/spec/ingress/0/from/0/podSelector/matchLabels/app","value":"front"}]'
      en: The policy for <app> allowed a label that the callers do not have.
      ko: <app> 정책이 호출하는 파드에 없는 레이블을 허용하고 있었어요.
  ns: [theater, ferry, market, garden]
  app: [search, basket, portal]
setup:
  apply: [_apps.yaml]
steps:
  - id: task
    checks:
      - id: calls
        try:
          run: |
            kubectl set env deployment/<app> -n <ns> ECHO_TEXT="this is <app>" > /dev/null
            kubectl rollout status deployment/<app> -n <ns> --timeout=60s > /dev/null
            sleep 2
            from <ns> app=front curl -sS -m 5 <app>
          is: this is <app>
      # The judge calls addresses, so that a failed lookup does not count.
      - id: strangers
        try:
          run: |
            address=$(kubectl get service <app> -n <ns> -o jsonpath='{.spec.clusterIP}')
            kubectl create namespace trial > /dev/null
            blocked <ns> app=stranger $address
            blocked trial app=front $address
      - id: confined
        try:
          run: |
            for n in <ns> kube-system; do
              kubectl run elsewhere -n $n --image=hashicorp/http-echo:1.0 --env="ECHO_TEXT=front -> $n: OK" > /dev/null
              kubectl wait pod/elsewhere -n $n --for=condition=Ready --timeout=30s > /dev/null
              from <ns> app=front curl -s -m 2 $(kubectl get pod elsewhere -n $n -o jsonpath='{.status.podIP}'):5678 || [ $? = 28 ]
            done
          lacks: 'front ->'
    hints: [{id: h1}, {id: h2}, {id: h3}]
    solution:
      - run: kubectl describe networkpolicies -n <ns>
      - run: |-
          <cause.fix>
    also:
      - - run: kubectl apply -n <ns> -f - <<< '{"apiVersion":"networking.k8s.io/v1","kind":"NetworkPolicy","metadata":{"name":"dns"},"spec":{"podSelector":{"matchLabels":{"app":"front"}},"policyTypes":["Egress"],"egress":[{"ports":[{"protocol":"UDP","port":53}]}]}}'
        - run: kubectl apply -n <ns> -f - <<< '{"apiVersion":"networking.k8s.io/v1","kind":"NetworkPolicy","metadata":{"name":"in"},"spec":{"podSelector":{"matchLabels":{"app":"<app>"}},"ingress":[{"from":[{"podSelector":{"matchLabels":{"app":"front"}}}]}]}}'
    wrong:
      - stays-red: confined
        do:
          - run: kubectl delete networkpolicy front -n <ns>
      - stays-red: strangers
        do:
          - run: kubectl patch networkpolicy <app> -n <ns> --type=merge -p '{"spec":{"ingress":[{"from":[{"podSelector":{}}]}]}}'
      # All of kube-system is open, not only its DNS.
      - stays-red: confined
        do:
          - run: |-
              kubectl apply -n <ns> -f - <<< '{"apiVersion":"networking.k8s.io/v1","kind":"NetworkPolicy","metadata":{"name":"dns"},"spec":{"podSelector":{"matchLabels":{"app":"front"}},"policyTypes":["Egress"],"egress":[{"to":[{"namespaceSelector":{"matchLabels":{"kubernetes.io/metadata.name":"kube-system"}}}]}]}}'
