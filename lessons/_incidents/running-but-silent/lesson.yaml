format: 1
id: running-but-silent
k8s: "1.36"
minutes: 5
needs: [probes]
incident:
  level: 2
  source: 'Civitai, pull request 2921, "Make sysRedis check non-critical"'
  clue: "cache 6379"
setup:
  cluster: default
  seed: 107
  do:
    - run: "kubectl create deployment cache --image=redis:7 && kubectl expose deployment cache --port=6379 && kubectl apply -f web.yaml"
    - wait: 20s
    - run: kubectl scale deployment cache --replicas=0
    - traffic: {target: web.default, rate: 5}
    - wait: 25s
steps:
  - id: fix
    checks:
      - {id: well, http: {target: web.default, success: ">=99", seconds: 5}, for: 30s, hold: true}
      - {id: without, pods: {selector: app=cache, count: 0}, hold: true}
      - {id: own, ready: {deployment: web}, hold: true}
      - {id: same, kept: {kind: Deployment, name: web, fields: [metadata.uid, spec.template.spec.containers.image]}}
      - id: guarded
        try:
          run: |
            kubectl get deployment web -o jsonpath='{..readinessProbe}' | grep -q '[1-9]' || { tell unguarded; exit 1; }
    hints:
      - {after: 120s, id: h1}
      - {after: 240s, id: h2}
      - {after: 360s, id: h3}
    demo:
      - run: vi web.yaml
        replace:
          'cache 6379': 'localhost 80'
      - wait: 1s
      - apply: web.yaml
    solution:
      - run: "sed -i 's/cache 6379/localhost 80/' web.yaml && kubectl apply -f web.yaml"
      - wait: 90s
  - id: cause
    ask: {options: [a, b, c], answer: a}
  - id: prevent
    ask: {options: [helped, same], answer: same}
