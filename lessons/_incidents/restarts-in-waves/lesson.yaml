format: 1
id: restarts-in-waves
k8s: "1.36"
minutes: 6
needs: [probes]
incident:
  level: 2
  source: 'Sefaria, pull request 3661, "Stop the kubelet killing slow-but-alive web pods"'
  clue: "Liveness probe failed"
setup:
  cluster: default
  seed: 106
  apply: [web.yaml]
  do:
    - wait: 40s
    - traffic: {target: web.default, rate: 5}
    - wait: 15s
steps:
  - id: fix
    checks:
      - {id: well, http: {target: web.default, success: ">=99", seconds: 5}, for: 30s, hold: true}
      - {id: calm, pods: {selector: app=web, mark: ready, restarts: 0, count: ">=2"}, for: 40s, hold: true}
      - {id: own, ready: {deployment: web}, hold: true}
      - {id: same, kept: {kind: Deployment, name: web, fields: [metadata.uid, spec.template.spec.containers.image]}}
      - id: guarded
        try:
          run: |
            kubectl get deployment web -o jsonpath='{..livenessProbe}' | grep -q '[1-9]' || { tell unguarded; exit 1; }
    hints:
      - {after: 120s, id: h1}
      - {after: 240s, id: h2}
    demo:
      - run: vi web.yaml
        replace:
          'timeoutSeconds: 1': 'timeoutSeconds: 5'
      - wait: 1s
      - apply: web.yaml
    solution:
      - run: "sed -i 's/timeoutSeconds: 1/timeoutSeconds: 5/' web.yaml && kubectl apply -f web.yaml"
      - wait: 120s
  - id: cause
    picture: timeline
    lanes: [requests, web]
    ask: {options: [a, b, c], answer: a}
  - id: prevent
    ask: {options: [liveness, readiness], answer: liveness}
