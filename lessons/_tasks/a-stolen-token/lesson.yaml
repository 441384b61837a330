format: 1
id: a-stolen-token
minutes: 9
needs: [least-privilege]
task: {kind: survive, items: [ckad-accounts, cka-rbac, ckad-access]}
vary:
  cause:
    - grant: clusterrolebinding quick-fix --clusterrole=cluster-admin --serviceaccount=<ns>:<app>
      binding: clusterrolebinding quick-fix
      en: A ClusterRoleBinding made the account an administrator of the whole cluster.
      ko: 클러스터롤바인딩이 이 계정을 클러스터 전체의 관리자로 만들고 있었어요.
    - grant: rolebinding team -n <ns> --clusterrole=edit --group=system:serviceaccounts:<ns>
      binding: rolebinding team -n <ns>
      en: A RoleBinding let every account in the namespace edit its resources.
      ko: 롤바인딩이 네임스페이스의 모든 서비스어카운트에 편집 권한을 주고 있었어요.
    - grant: clusterrolebinding dashboards --clusterrole=view --serviceaccount=<ns>:<app>
      binding: clusterrolebinding dashboards
      en: A ClusterRoleBinding let the account read in all namespaces.
      ko: 클러스터롤바인딩이 이 계정에 모든 네임스페이스의 읽기 권한을 주고 있었어요.
  map: [prices, features, routes]
  ns: [theater, ferry, market, garden]
  app: [invoices, coupons, gallery]
setup:
  apply: [_app.yaml]
  do:
    - run: |-
        kubectl create <cause.grant>
    - wait: 1s
steps:
  - id: task
    checks:
      - id: works
        try:
          run: |
            kubectl delete pods --all -n <ns> > /dev/null
            sleep 2
            kubectl rollout status deployment/<app> -n <ns> --timeout=60s > /dev/null
            kubectl exec deploy/<app> -n <ns> -- kubectl get configmap <map> -o name
          has: configmap/<map>
      # grep ends with 1 if it finds no further right. Every account has the rights of the first two patterns.
      - id: no-more
        try:
          run: |
            kubectl exec deploy/<app> -n <ns> -- kubectl auth can-i --list --no-headers > rights || exit 2
            kubectl exec deploy/<app> -n <ns> -- kubectl auth can-i --list --no-headers -n kube-system >> rights || exit 2
            grep -vE -e '^selfsubject' -e '^ ' -e '^configmaps +\[\] +\[<map>\] +\[get\]$' rights
          exit: 1
      - id: not-elsewhere
        try:
          run: |
            kubectl exec deploy/<app> -n <ns> -- kubectl get configmap <map> -n default
          has: Forbidden
          exit: 1
    hints: [{id: h1}, {id: h2}, {id: h3}]
    solution:
      - run: kubectl get rolebindings,clusterrolebindings -A -o wide | grep <ns>
      - run: |-
          kubectl delete <cause.binding>
      - run: kubectl create role <app> -n <ns> --verb=get --resource=configmaps --resource-name=<map>
      - run: kubectl create rolebinding <app> -n <ns> --role=<app> --serviceaccount=<ns>:<app>
    also:
      - - run: |-
            kubectl delete <cause.binding>
        - run: kubectl create serviceaccount modest -n <ns>
        - run: kubectl create clusterrole modest --verb=get --resource=configmaps --resource-name=<map>
        - run: kubectl create rolebinding modest -n <ns> --clusterrole=modest --serviceaccount=<ns>:modest
        - run: kubectl set serviceaccount deployment <app> modest -n <ns>
    wrong:
      # The role covers all ConfigMaps.
      - stays-red: no-more
        do:
          - run: |-
              kubectl delete <cause.binding>
          - run: kubectl create role <app> -n <ns> --verb=get --resource=configmaps
          - run: kubectl create rolebinding <app> -n <ns> --role=<app> --serviceaccount=<ns>:<app>
      - stays-red: works
        do:
          - run: kubectl patch deployment <app> -n <ns> -p '{"spec":{"template":{"spec":{"automountServiceAccountToken":false}}}}'
