format: 1
id: the-container-is-not-created
minutes: 6
needs: [configuration]
task: {kind: repair, items: [cka-config, ckad-configmaps, ckad-secrets, ckad-debugging]}
vary:
  cause:
    - map: settings
      key: Region
      secret: login
      fix: kubectl patch deployment <app> -n <ns> -p '{"spec":{"template":{"spec":{"containers":[{"name":"app","env":[{"name":"REGION","valueFrom":{"configMapKeyRef":{"key":"region"}}}]}]}}}}'
      en: The pod asked for the key Region, but the ConfigMap has region.
      ko: 파드는 Region 키를 찾았지만 컨피그맵의 키는 region이에요.
    - map: settings
      key: region
      secret: <app>-login
      fix: kubectl patch deployment <app> -n <ns> -p '{"spec":{"template":{"spec":{"volumes":[{"name":"login","secret":{"secretName":"login"}}]}}}}'
      en: The volume referenced a Secret that does not exist.
      ko: 볼륨이 존재하지 않는 시크릿을 가리켰어요.
    - map: <app>-settings
      key: region
      secret: login
      fix: kubectl patch deployment <app> -n <ns> -p '{"spec":{"template":{"spec":{"containers":[{"name":"app","env":[{"name":"REGION","valueFrom":{"configMapKeyRef":{"name":"settings"}}}]}]}}}}'
      en: The variable referenced a ConfigMap that does not exist.
      ko: 환경 변수가 존재하지 않는 컨피그맵을 가리켰어요.
  region: [north, south, coast]
  ns: [bakery, station, school, arena]
  app: [search, basket, portal]
  next: 100..999
setup:
  apply: [_app.yaml]
steps:
  - id: task
    checks:
      - {id: ready, ready: {deployment: <app>, namespace: <ns>, count: 1}}
      - id: follows
        try:
          run: |
            kubectl patch configmap settings -n <ns> -p '{"data":{"region":"zone-<next>"}}' > /dev/null
            kubectl patch secret login -n <ns> -p '{"stringData":{"token":"key-<next>"}}' > /dev/null
            kubectl delete pods --all -n <ns> > /dev/null
            sleep 2
            kubectl rollout status deployment/<app> -n <ns> --timeout=60s > /dev/null
            kubectl exec deploy/<app> -n <ns> -- sh -c 'echo $REGION $(cat /etc/login/token)'
          is: zone-<next> key-<next>
      - id: same
        kept: {kind: ConfigMap, namespace: <ns>, name: settings, fields: [data]}
    hints: [{id: h1}, {id: h2}, {id: h3}]
    solution:
      - run: kubectl events -n <ns>
      - run: |-
          <cause.fix>
    also:
      - - run: kubectl patch deployment <app> -n <ns> -p '{"spec":{"template":{"spec":{"volumes":[{"name":"login","secret":null,"projected":{"sources":[{"secret":{"name":"login"}}]}}],"containers":[{"name":"app","env":[{"name":"REGION","valueFrom":{"configMapKeyRef":{"name":"settings","key":"region"}}}]}]}}}}'
    wrong:
      # The references are optional, and lead nowhere.
      - stays-red: follows
        do:
          - run: kubectl patch deployment <app> -n <ns> -p '{"spec":{"template":{"spec":{"volumes":[{"name":"login","secret":{"optional":true}}],"containers":[{"name":"app","env":[{"name":"REGION","valueFrom":{"configMapKeyRef":{"optional":true}}}]}]}}}}'
      # Copies have the wrong names.
      - stays-red: follows
        do:
          - run: kubectl create configmap <app>-settings -n <ns> --from-literal=region=<region>
          - run: kubectl create secret generic <app>-login -n <ns> --from-literal=token=first
          - run: kubectl patch configmap settings -n <ns> -p '{"data":{"Region":"<region>"}}'
