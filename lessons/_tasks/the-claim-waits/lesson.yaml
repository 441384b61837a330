format: 1
id: the-claim-waits
minutes: 7
needs: [persistent-volumes]
task: {kind: repair, items: [cka-claims, cka-volume-modes, ckad-volumes]}
vary:
  cause:
    - {class: archive, mode: ReadWriteOnce, size: 20, en: The claim asked for more than the volume has., ko: 클레임이 볼륨의 용량보다 큰 크기를 요청했어요.}
    - {class: archive, mode: ReadWriteMany, size: <size>, en: The claim asked for an access mode that the volume does not offer., ko: 클레임이 볼륨에 없는 접근 모드를 요청했어요.}
    - {class: archives, mode: ReadWriteOnce, size: <size>, en: The claim used a different class from the volume., ko: 클레임과 볼륨의 클래스가 달랐어요.}
  node: [w1-k8s, w2-k8s, w3-k8s]
  size: 2..9
  ns: [theater, ferry, market, garden]
  app: [orders, booking, profile]
setup:
  do:
    - run: |-
        ssh <node> 'mkdir -p /srv/records && echo 1987 > /srv/records/oldest'
        kubectl apply -f _app.yaml
    - wait: 5s
steps:
  - id: task
    checks:
      - id: bound
        try:
          run: |
            kubectl get pvc data -n <ns> -o jsonpath='{.status.phase} {.spec.volumeName}: {.spec.storageClassName} {.spec.accessModes[*]} {.spec.resources.requests.storage}{"\n"}' | tee claim
            [ $(awk '{print $NF ~ /Gi$/ ? $NF+0 : 0}' claim) -le <size> ]
          has: 'Bound records: archive ReadWriteOnce '
      - id: reads
        try:
          run: |
            kubectl rollout status deployment/<app> -n <ns> --timeout=60s > /dev/null
            kubectl exec deploy/<app> -n <ns> -- cat /data/oldest
          is: '1987'
      - id: volume
        kept: {kind: PersistentVolume, name: records, fields: [metadata.uid, spec.capacity, spec.accessModes, spec.storageClassName]}
      - id: same
        kept: {kind: Deployment, namespace: <ns>, name: <app>, fields: [spec.template.spec]}
    hints: [{id: h1}, {id: h2}, {id: h3}]
    solution:
      - run: kubectl get pv,pvc -n <ns>
      - run: kubectl delete pvc data -n <ns>
      - apply: _claim.yaml
    also:
      - - run: kubectl delete pvc data -n <ns>
        - run: kubectl apply -n <ns> -f - <<< '{"apiVersion":"v1","kind":"PersistentVolumeClaim","metadata":{"name":"data"},"spec":{"volumeName":"records","storageClassName":"archive","accessModes":["ReadWriteOnce"],"resources":{"requests":{"storage":"1Gi"}}}}'
    wrong:
      # The volume promises what it does not have.
      - stays-red: volume
        do:
          - run: |-
              kubectl patch pv records -p '{"spec":{"capacity":{"storage":"20Gi"},"accessModes":["ReadWriteOnce","ReadWriteMany"],"storageClassName":"<cause.class>"}}'
      - stays-red: same
        do:
          - run: kubectl patch deployment <app> -n <ns> -p '{"spec":{"template":{"spec":{"nodeName":"<node>","volumes":[{"name":"data","persistentVolumeClaim":null,"hostPath":{"path":"/srv/records"}}]}}}}'
      # The volume promises it only until the claim is bound.
      - stays-red: bound
        do:
          - run: kubectl patch pv records -p '{"spec":{"capacity":{"storage":"20Gi"},"accessModes":["ReadWriteOnce","ReadWriteMany"],"storageClassName":"<cause.class>"}}'
          - wait: 20s
          - run: kubectl patch pv records -p '{"spec":{"capacity":{"storage":"<size>Gi"},"accessModes":["ReadWriteOnce"],"storageClassName":"archive"}}'
