format: 1
id: persistent-volumes
k8s: '1.36'
minutes: 10
needs: [placement]
covers: [PersistentVolume, StorageClass, dynamic provisioning, reclaim policy, CSI]
docs: concepts/storage/storage-classes/
setup:
  cluster: default
  seed: 53
  equipped: true
  do:
    - run: ssh w1-k8s 'mkdir -p /mnt/disk && echo old accounts > /mnt/disk/ledger'
    - {wait: 2s}
steps:
  - id: volume
    picture: machines
    lit: [w1-k8s]
    draws: workers
    layer: storage
    manifest: volume.yaml
    marks: ['storageClassName:', 'capacity:', 'local:']
    checks:
      - {id: there, object: {kind: PersistentVolume, name: disk}}
    solution: [{apply: volume.yaml}, {wait: 10s}]
  - id: predict
    picture: manifest
    manifest: books.yaml
    marks: ['storageClassName:', 'requests:']
    ask: {options: [part, whole, nothing], answer: whole, shown-by: bind}
  - id: bind
    picture: volume
    lit: [PersistentVolumeClaim/books, Deployment/books]
    checks:
      - {id: size, printed: Bound}
      - {id: ready, ready: {deployment: books, count: 1}}
    hints:
      - {after: 45s, id: h1}
    solution: [{apply: books.yaml}, {wait: 8s}, {run: kubectl get pvc}, {wait: 30s}]
  - id: release
    picture: match
    lit: [PersistentVolumeClaim/books, Deployment/books]
    problems: false
    checks:
      - {id: waits, object: {kind: PersistentVolumeClaim, namespace: default, name: books, summary: Pending}, for: 5s}
    solution: [{run: kubectl delete -f books.yaml && kubectl apply -f books.yaml}, {wait: 60s}]
  - id: reuse
    picture: volume
    lit: [PersistentVolumeClaim/books, Deployment/books]
    checks:
      - {id: ready, ready: {deployment: books, count: 1}}
    hints:
      - {after: 45s, id: h1}
    demo:
      - run: kubectl edit pv disk
        replace:
          "  claimRef:...uid:...\n": ''
    solution: [{run: 'kubectl patch pv disk -p ''{"spec":{"claimRef":null}}'''}, {wait: 90s}]
  - id: class
    excerpt: ['reclaimPolicy:', 'volumeBindingMode:']
    picture: terminal
    checks:
      - {id: read, printed: rancher.io/local-path}
    hints:
      - {after: 45s, id: h1}
    solution: [{run: kubectl get storageclass -o yaml}, {wait: 10s}]
    wrong:
      - id: volumes
        do:
          - run: kubectl get pv
        when: {ran: get pv}
  - id: now-you
    picture: volume
    lit: [PersistentVolumeClaim/archive, Deployment/archive]
    checks:
      - {id: ready, ready: {deployment: archive, count: 1}}
      - id: class
        try:
          run: kubectl get storageclass keep -o jsonpath='{.provisioner} {.reclaimPolicy}'
          is: rancher.io/local-path Retain
      - id: stays
        try:
          run: |
            volume=$(kubectl get pvc archive -o jsonpath='{.spec.volumeName}')
            kubectl delete deployment,pvc archive > /dev/null
            sleep 20
            kubectl get pv $volume -o jsonpath='{.status.phase}'
          is: Released
    hints:
      - {after: 2m, tries: 8, id: h1}
    solution:
      - run: |-
          kubectl apply -f - <<'EOF'
          apiVersion: storage.k8s.io/v1
          kind: StorageClass
          metadata:
            name: keep
          provisioner: rancher.io/local-path
          reclaimPolicy: Retain
          volumeBindingMode: WaitForFirstConsumer
          EOF
      - {wait: 2s}
      - {apply: archive.yaml}
      - {wait: 90s}
    wrong:
      - id: deletes
        do:
          - {run: 'kubectl get storageclass -o json | jq ''.items[0] | .metadata = {name: "keep"}'' | kubectl apply -f -'}
          - {apply: archive.yaml}
          - {wait: 30s}
        when: {unmet: class, saw: Delete}
