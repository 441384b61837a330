format: 1
id: probes
k8s: '1.36'
minutes: 8
needs: [expose]
covers: [probe, readiness probe, liveness probe]
docs: tasks/configure-pod-container/configure-liveness-readiness-startup-probes/
setup:
  cluster: default
  seed: 10
  apply: [web.yaml, api.yaml]
  do:
    - {traffic: {target: web.default, rate: 2}}
    - {wait: 5s}
  until: {pods: {selector: app=web, mark: ready, count: 1}}
steps:
  - id: predict
    picture: machines
    draws: workers
    ask: {options: [restart, quiet, replace], answer: quiet, shown-by: busy}
  - id: busy
    picture: service
    lit: [Service/web, Deployment/web]
    manifest: web.yaml
    marks: ['readinessProbe:']
    checks:
      - {id: unready, pods: {selector: app=web, mark: running, restarts: =0, count: 1}}
      - {id: spared, http: {target: web.default, success: 0, seconds: 2}}
    solution: [{run: kubectl exec deploy/web -- touch /tmp/busy}, {wait: 40s}]
  - id: free
    picture: timeline
    lanes: [requests, web]
    manifest: web.yaml
    marks: ['readinessProbe:']
    lit: [Deployment/web]
    checks:
      - {id: ready, pods: {selector: app=web, mark: ready, restarts: =0, count: 1}}
      - {id: same, never: {repaired: {selector: app=web}}}
    hints:
      - {after: 45s, id: h1}
    solution: [{run: kubectl exec deploy/web -- rm /tmp/busy}, {wait: 20s}]
    wrong:
      - id: path
        do:
          - run: kubectl exec deploy/web -- rm busy
        when: {printed: {text: 'No such file', by: 'rm '}}
  - id: stuck
    picture: inside
    reveals: timeline
    lit: [Deployment/web]
    manifest: web.yaml
    marks: ['livenessProbe:']
    checks:
      - {id: restarted, pods: {selector: app=web, restarts: '>=1', count: 1}}
      - {id: ready, pods: {selector: app=web, mark: ready, count: 1}, while: restarted}
      - id: probed
        try:
          run: kubectl events --types=Warning | grep -o 'Liveness probe failed' | tail -1
          has: Liveness probe failed
    hints:
      - {after: 45s, id: h1}
    solution: [{run: kubectl exec deploy/web -- touch /tmp/stuck}, {wait: 90s}]
    wrong:
      - id: readiness
        do:
          - run: kubectl exec deploy/web -- touch /tmp/busy
        when: {ran: touch /tmp/busy}
  - id: now-you
    picture: machines
    holds: annotated/readinessProbe
    lit: [Deployment/api]
    manifest: api.yaml
    marks: ['containers:']
    checks:
      - {id: ready, repaired: {selector: app=api}}
      - id: probe
        try:
          run: kubectl rollout status deployment api --timeout=1s > /dev/null && kubectl get deployment api -o jsonpath='{..readinessProbe.httpGet.scheme} {..readinessProbe.httpGet.path}'
          is: HTTP /
    hints:
      - {after: 2m, tries: 8, id: h1}
      - {after: 4m, tries: 16, id: h2}
    solution:
      - run: |-
          kubectl apply -f - <<'EOF'
          apiVersion: apps/v1
          kind: Deployment
          metadata:
            name: api
          spec:
            replicas: 1
            selector:
              matchLabels:
                app: api
            template:
              metadata:
                labels:
                  app: api
              spec:
                containers:
                  - name: api
                    image: gcr.io/google-samples/hello-app:1.0
                    ports:
                      - containerPort: 8080
                    readinessProbe:
                      httpGet:
                        path: /
                        port: 8080
          EOF
      - {wait: 60s}
    wrong:
      - id: not-ready
        do:
          - {run: 'kubectl patch deployment api -p ''{"spec":{"template":{"spec":{"containers":[{"name":"api","readinessProbe":{"httpGet":{"port":80}}}]}}}}'''}
          - {wait: 10s}
        when: [{pods: {selector: app=api, mark: running}}, {unmet: ready}, {idle: 20s}]
