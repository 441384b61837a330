format: 1
id: configuration
k8s: '1.36'
minutes: 9
needs: [declare]
covers: [ConfigMap, Secret, kubelet, encryption at rest]
docs: concepts/configuration/configmap/
setup:
  cluster: default
  seed: 32
  apply: [web.yaml]
  until: {pods: {selector: app=web, mark: ready, count: 1}}
steps:
  - id: read
    picture: manifest
    draws: hosts
    layer: storage
    manifest: web.yaml
    marks: ['data:', 'envFrom:']
    checks:
      - {id: blue, printed: blue}
    solution: [{run: kubectl exec deploy/web -- printenv COLOR}, {wait: 5s}]
  - id: file
    picture: manifest
    manifest: web.yaml
    marks: ['volumes:', 'volumeMounts:']
    checks:
      - {id: blue, printed: {text: blue, by: /config}}
    hints:
      - {after: 45s, id: h1}
    solution: [{run: kubectl exec deploy/web -- cat /config/COLOR}, {wait: 10s}]
    wrong:
      - stays-red: blue
        do:
          - run: kubectl exec deploy/web -- printenv COLOR
          - wait: 3s
      - id: path
        do:
          - run: kubectl exec deploy/web -- cat COLOR
        when: {printed: {text: ['No such file', 'Is a directory'], by: '-- cat'}}
  - id: predict
    picture: manifest
    manifest: web.yaml
    marks: ['data:', 'envFrom:', 'volumeMounts:']
    ask: {options: [both, file, none], answer: file, shown-by: compare}
  - id: change
    picture: config
    lit: [ConfigMap/settings]
    manifest: web.yaml
    marks: ['data:']
    checks:
      - {id: changed, printed: [settings configured, settings edited, settings patched, settings replaced], for: 90s}
      - {id: green, try: {run: 'kubectl get configmap settings -o jsonpath={.data.COLOR}', is: green}}
    hints:
      - {after: 45s, id: h1}
    demo:
      - edit: web.yaml
        replace:
          'COLOR: blue': 'COLOR: green'
      - apply: web.yaml
    solution: [{run: 'sed -i ''s/COLOR: .*/COLOR: green/'' web.yaml && kubectl apply -f web.yaml'}, {wait: 100s}]
    wrong:
      - stays-red: green
        do:
          - run: sed 's/blue/red/' web.yaml | kubectl apply -f -
  - id: compare
    lit: [ConfigMap/settings]
    checks:
      - {id: old, printed: blue}
      - {id: new, printed: green}
    hints:
      - {after: 45s, id: h1}
    solution:
      - run: kubectl exec deploy/web -- printenv COLOR && kubectl exec deploy/web -- cat /config/COLOR
      - {wait: 10s}
  - id: restart
    lit: [ConfigMap/settings]
    checks:
      - {id: new, repaired: {selector: app=web}}
    solution: [{run: kubectl rollout restart deployment web}, {wait: 40s}]
  - id: secret
    lit: [Secret/db]
    checks:
      - {id: there, object: {kind: Secret, namespace: default, name: db}}
      - id: pair
        try:
          run: kubectl get secret db -o jsonpath='password={.data.password}'
          is: password=aHVudGVyMg==
    hints:
      - {after: 45s, id: h1}
    solution: [{run: kubectl create secret generic db --from-literal=password=hunter2}, {wait: 5s}]
    wrong:
      - {stays-red: pair, do: [{run: kubectl create secret generic db --from-literal=key=hunter2}]}
      - id: no-key
        do:
          - run: kubectl create secret generic db --from-literal=hunter2
        when: {printed: 'invalid literal source'}
  - id: decode
    picture: terminal
    checks:
      - {id: plain, printed: hunter2}
    solution: [{run: 'kubectl get secret db -o jsonpath=''{.data.password}'' | base64 -d'}, {wait: 5s}]
  - id: now-you
    picture: config
    lit: [Secret/db]
    manifest: one-key.yaml
    marks: ['env:']
    checks:
      - id: set
        try:
          run: kubectl exec deploy/web -- printenv DB_PASSWORD
          has: hunter2
      - id: hidden
        try:
          run: |
            kubectl patch secret db -p '{"stringData":{"password":"changed"}}' > /dev/null
            kubectl delete pods -l app=web > /dev/null
            kubectl rollout status deployment web > /dev/null
            kubectl exec deploy/web -- printenv DB_PASSWORD
          is: changed
      - {id: new, repaired: {selector: app=web}}
    hints:
      - {after: 2m, tries: 8, id: h1}
      - {after: 4m, tries: 16, id: h2}
    demo:
      - edit: web.yaml
        replace:
          'COLOR: blue': 'COLOR: green'
          'envFrom:': "env:\n            - name: DB_PASSWORD\n              valueFrom:\n                secretKeyRef:\n                  name: db\n                  key: password\n          envFrom:"
      - apply: web.yaml
    solution:
      - run: |-
          kubectl apply -f - <<'EOF'
          apiVersion: apps/v1
          kind: Deployment
          metadata:
            name: web
          spec:
            replicas: 1
            selector:
              matchLabels:
                app: web
            template:
              metadata:
                labels:
                  app: web
              spec:
                volumes:
                  - name: settings
                    configMap:
                      name: settings
                containers:
                  - name: nginx
                    image: nginx:1.27
                    env:
                      - name: DB_PASSWORD
                        valueFrom:
                          secretKeyRef:
                            name: db
                            key: password
                    envFrom:
                      - configMapRef:
                          name: settings
                    volumeMounts:
                      - name: settings
                        mountPath: /config
          EOF
      - {wait: 60s}
    also:
      - [{run: kubectl set env deployment web --from=secret/db --prefix=DB_}, {wait: 60s}]
    wrong:
      - id: literal
        do: [{run: kubectl set env deployment web DB_PASSWORD=hunter2}, {wait: 20s}]
        when: {unmet: hidden, saw: hunter2}
      - id: wrong-key
        do: [{run: 'kubectl patch deployment web -p ''{"spec":{"template":{"spec":{"containers":[{"name":"nginx","env":[{"name":"DB_PASSWORD","valueFrom":{"secretKeyRef":{"name":"db","key":"DB_PASSWORD"}}}]}]}}}}'''}]
        when: [{pods: {selector: app=web, status: CreateContainerConfigError}}, {unmet: new}]
