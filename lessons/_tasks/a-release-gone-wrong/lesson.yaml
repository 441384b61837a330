format: 1
id: a-release-gone-wrong
minutes: 7
needs: [helm]
task: {kind: repair, items: [cka-packages, ckad-helm]}
vary:
  cause:
    - {set: image.repository=ngnix, en: The last upgrade referenced an image that does not exist., ko: 마지막 업그레이드에 존재하지 않는 이미지가 적혀 있었어요.}
    - {set: nodeSelector.pool=edge, en: The last upgrade selected nodes that do not exist., ko: 마지막 업그레이드가 존재하지 않는 노드를 요구했어요.}
    - {set: resources.requests.memory=64Gi, en: The last upgrade requested more memory than any node has., ko: 마지막 업그레이드가 어느 노드보다도 큰 메모리를 요청했어요.}
  count: [2, 3]
  ns: [bakery, station, school, arena]
  app: [menu, orders, booking]
setup:
  do:
    - run: |-
        helm install docs terrarium/nginx -n handbook --create-namespace
        helm install <app> terrarium/nginx --version 1.0.0 -n <ns> --create-namespace
        helm upgrade <app> terrarium/nginx --version 1.0.0 -n <ns> --set replicaCount=<count> --wait
        helm upgrade <app> terrarium/nginx --version 1.0.0 -n <ns> --set <cause.set>
    - wait: 30s
steps:
  - id: task
    checks:
      - id: history
        try:
          run: |
            helm history <app> -n <ns> -o json | jq -r '.[] | "\(.revision) \(.status) \(.chart)"'
          has: ['4 ', 'deployed nginx-1.0.0']
      # The judge builds the release anew from what Helm has stored, so a repair with kubectl is lost.
      - id: stored
        try:
          run: |
            helm get manifest <app> -n <ns> --revision 2 > before
            helm get manifest <app> -n <ns> | diff before -
            kubectl delete deployment <app>-nginx -n <ns> > /dev/null
            helm get manifest <app> -n <ns> | kubectl apply -n <ns> -f - > /dev/null 2>&1
            kubectl rollout status deployment/<app>-nginx -n <ns> --timeout=30s > /dev/null
            kubectl get deployment <app>-nginx -n <ns> -o jsonpath='{.status.readyReplicas} {.spec.template.spec.containers[0].image}'
          is: <count> nginx:1.27
      - {id: runs, pods: {namespace: <ns>, image: 'nginx:1.27', mark: ready, count: <count>}}
      - id: other
        kept: {kind: Deployment, namespace: handbook, name: docs-nginx, fields: [metadata.uid, spec]}
    hints: [{id: h1}, {id: h2}, {id: h3}]
    solution:
      - run: helm list -A
      - run: helm history <app> -n <ns>
      - run: helm rollback <app> 2 -n <ns>
    also:
      - - run: helm upgrade <app> terrarium/nginx --version 1.0.0 -n <ns> --set replicaCount=<count>
    wrong:
      - stays-red: stored
        do:
          - run: kubectl rollout undo deployment/<app>-nginx -n <ns>
          - run: kubectl scale deployment/<app>-nginx -n <ns> --replicas=<count>
      - stays-red: history
        do:
          - run: helm uninstall <app> -n <ns>
          - run: helm install <app> terrarium/nginx --version 1.0.0 -n <ns> --set replicaCount=<count>
      # This takes the newest chart.
      - stays-red: history
        do:
          - run: |-
              helm upgrade <app> terrarium/nginx -n <ns> --set replicaCount=<count>,image.tag=1.27
      # The release runs, but with other values than before.
      - stays-red: stored
        do:
          - run: helm upgrade <app> terrarium/nginx --version 1.0.0 -n <ns> --set replicaCount=<count>,resources.requests.memory=64Mi
