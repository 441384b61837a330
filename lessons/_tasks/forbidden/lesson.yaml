format: 1
id: forbidden
minutes: 8
needs: [least-privilege]
task: {kind: repair, items: [cka-rbac, ckad-accounts, ckad-access]}
vary:
  cause:
    - account: default
      home: <ns>
      verbs: '[get, list]'
      role: reader
      fix: kubectl set serviceaccount deployment <app> <app> -n <ns>
      en: The pod ran as the default ServiceAccount, not as <app>.
      ko: 파드가 <app> 서비스어카운트가 아닌 default로 실행됐어요.
    - account: <app>
      home: default
      verbs: '[get, list]'
      role: reader
      fix: kubectl patch rolebinding reader -n <ns> -p '{"subjects":[{"kind":"ServiceAccount","name":"<app>","namespace":"<ns>"}]}'
      en: The binding referenced an account in another namespace.
      ko: 바인딩이 다른 네임스페이스의 서비스어카운트를 가리켰어요.
    - account: <app>
      home: <ns>
      verbs: '[get]'
      role: reader
      fix: kubectl patch role reader -n <ns> --type=json -p '[{"op":"add","path":"/rules/0/verbs/-","value":"list"}]'
      en: The role allowed get, but list is a separate verb.
      ko: 롤이 get만 허용했어요. 목록 조회에는 list 권한이 따로 필요해요.
    - account: <app>
      home: <ns>
      verbs: '[get, list]'
      role: readers
      fix: kubectl delete rolebinding reader -n <ns> && kubectl create rolebinding reader -n <ns> --role=reader --serviceaccount=<ns>:<app>
      en: The binding referenced a role that does not exist. Its roleRef cannot be edited.
      ko: 바인딩이 존재하지 않는 롤을 가리켰어요. roleRef는 수정할 수 없어요.
  what: [configmaps, services, pods]
  ns: [arena, clinic, cinema, hotel]
  app: [catalog, ledger, menu]
setup:
  apply: [_app.yaml]
steps:
  - id: task
    checks:
      - id: lists
        try:
          run: |
            kubectl delete pods --all -n <ns> > /dev/null
            sleep 2
            kubectl rollout status deployment/<app> -n <ns> --timeout=60s > /dev/null
            kubectl exec deploy/<app> -n <ns> -- kubectl get <what> > /dev/null
            echo -n 'kubectl auth can-i get <what>: '
            kubectl exec deploy/<app> -n <ns> -- kubectl auth can-i get <what>
            kubectl exec deploy/<app> -n <ns> -- kubectl auth whoami
          has: system:serviceaccount:<ns>:<app>
      # grep ends with 1 if it finds no further right. Every account has the rights of the first patterns.
      - id: no-more
        try:
          run: |
            rights() { kubectl auth can-i --list --no-headers -n $1 --as=system:serviceaccount:<ns>:$2; }
            { rights <ns> <app> | grep -vE '^<what> .*\[((get|list) ?)+\]$' || true; rights kube-system <app>; rights <ns> default; } | grep -v -e '^selfsubject' -e '^ '
          exit: 1
    hints: [{id: h1}, {id: h2}, {id: h3}]
    solution:
      - run: kubectl logs deploy/<app> -n <ns> --tail=1
      - run: |-
          <cause.fix>
    also:
      - - run: kubectl create clusterrole lister --verb=get,list --resource=<what>
        - run: kubectl create rolebinding lister -n <ns> --clusterrole=lister --user=system:serviceaccount:<ns>:<app>
        - run: kubectl patch deployment <app> -n <ns> -p '{"spec":{"template":{"spec":{"serviceAccountName":"<app>"}}}}'
    wrong:
      - stays-red: no-more
        do:
          - run: kubectl create rolebinding all -n <ns> --clusterrole=view --group=system:serviceaccounts:<ns>
      # The account may only list.
      - stays-red: lists
        do:
          - run: |-
              kubectl delete roles --all -n <ns>; kubectl create role lister -n <ns> --verb=list --resource=<what>
          - run: |-
              kubectl create rolebinding lister -n <ns> --role=lister --serviceaccount=<ns>:<app>
          - run: |-
              kubectl set serviceaccount deployment <app> <app> -n <ns>
