format: 1
id: volumes
k8s: '1.36'
minutes: 13
needs: [configuration]
covers: [volume, PersistentVolumeClaim, PersistentVolume, access mode, StorageClass]
docs: concepts/storage/persistent-volumes/
setup:
  cluster: default
  seed: 31
  equipped: true
  apply: [web.yaml, blog.yaml]
  until: {pods: {mark: ready, count: 2}}
steps:
  - id: write
    picture: machines
    lit: [Deployment/web]
    draws: workers
    layer: storage
    checks:
      - {id: new, repaired: {selector: app=web, after: [note, ' -it']}}
    solution: [{run: kubectl exec deploy/web -- touch /srv/note && kubectl delete pod -l app=web}, {wait: 40s}]
  - id: lost
    picture: terminal
    checks:
      - {id: gone, printed: {text: No such file, by: web}}
    hints:
      - {after: 45s, id: h1}
    solution: [{run: kubectl exec deploy/web -- ls /srv/note}, {wait: 5s}]
  - id: predict
    picture: manifest
    manifest: claim.yaml
    ask: {options: [now, pod, admin], answer: pod, shown-by: mount}
  - id: claim
    picture: volume
    lit: [PersistentVolumeClaim/notes]
    manifest: claim.yaml
    marks: ['accessModes:', 'resources:']
    checks:
      - {id: pending, object: {kind: PersistentVolumeClaim, namespace: default, name: notes}}
    solution: [{apply: claim.yaml}, {wait: 10s}]
  - id: mount
    lit: [PersistentVolumeClaim/notes, Deployment/web]
    manifest: with-volume.yaml
    marks: ['volumes:', 'volumeMounts:']
    checks:
      - {id: bound, object: {kind: PersistentVolumeClaim, namespace: default, name: notes, summary: Bound}}
      - {id: new, repaired: {selector: app=web}}
    hints:
      - {after: 45s, id: h1}
    solution: [{apply: with-volume.yaml}, {wait: 90s}]
  - id: again
    picture: machines
    lit: [Deployment/web]
    checks:
      - {id: new, repaired: {selector: app=web, after: [note, ' -it']}}
      - id: written
        try:
          run: kubectl exec deploy/web -- ls /srv
          has: note
    hints:
      - {after: 45s, id: h1}
    solution: [{run: kubectl exec deploy/web -- touch /srv/note && kubectl delete pod -l app=web}, {wait: 40s}]
  - id: kept
    picture: volume
    lit: [PersistentVolumeClaim/notes]
    checks:
      - id: there
        printed: |
          note
    hints:
      - {after: 45s, id: h1}
    solution: [{run: kubectl exec deploy/web -- ls /srv}, {wait: 5s}]
    wrong:
      - id: laptop
        do:
          - run: ls /srv
        when: [{ran: ls /srv}, {not: {ran: [exec, ssh]}}]
  - id: once
    picture: machines
    lit: [Deployment/web]
    checks:
      - {id: two, ready: {deployment: web, count: 2}}
    solution: [{run: kubectl scale deployment web --replicas=2}, {wait: 40s}]
  - id: node
    picture: machines
    lit: [app=web]
    checks:
      - {id: waits, pods: {selector: app=web, node: none}, for: 5s}
    solution: [{power-off: '@web-node'}, {wait: 400s}]
  - id: now-you
    picture: volume
    lit: [Deployment/blog, PersistentVolumeClaim/posts]
    checks:
      - id: bound
        try:
          run: kubectl get pvc posts -o jsonpath='{.status.phase} {.status.capacity.storage}'
          has: Bound 2Gi
      - id: lasts
        try:
          run: |
            kubectl exec deploy/blog -- sh -c 'echo first post > /srv/post'
            kubectl delete pods -l app=blog > /dev/null
            kubectl rollout status deployment blog --timeout=60s > /dev/null
            kubectl exec deploy/blog -- cat /srv/post
          is: first post
      - {id: ready, repaired: {selector: app=blog}}
    hints:
      - {after: 2m, tries: 8, id: h1}
    demo:
      - edit: posts.yaml
        from: claim.yaml
        replace:
          'name: notes': 'name: posts'
          "storage: ...\n": "storage: 2Gi\n"
      - apply: posts.yaml
      - wait: 1s
      - edit: blog.yaml
        replace:
          'containers:': "volumes:\n        - name: posts\n          persistentVolumeClaim:\n            claimName: posts\n      containers:"
          'nginx:1.27': "nginx:1.27\n          volumeMounts:\n            - name: posts\n              mountPath: /srv"
      - apply: blog.yaml
    solution:
      - run: |-
          kubectl apply -f - <<'EOF'
          apiVersion: v1
          kind: PersistentVolumeClaim
          metadata:
            name: posts
          spec:
            accessModes: [ReadWriteOnce]
            resources:
              requests:
                storage: 2Gi
          ---
          apiVersion: apps/v1
          kind: Deployment
          metadata:
            name: blog
          spec:
            replicas: 1
            strategy:
              type: Recreate
            selector:
              matchLabels:
                app: blog
            template:
              metadata:
                labels:
                  app: blog
              spec:
                volumes:
                  - name: data
                    persistentVolumeClaim:
                      claimName: posts
                containers:
                  - name: nginx
                    image: nginx:1.27
                    volumeMounts:
                      - name: data
                        mountPath: /srv
          EOF
      - {wait: 90s}
    wrong:
      - id: unused
        do: [{run: 'sed ''s/name: .*/name: posts/; s/storage: .*/storage: 2Gi/'' claim.yaml | kubectl apply -f -'}]
        when: [{object: {kind: PersistentVolumeClaim, name: posts, summary: Pending}}, {idle: 12s}]
