format: 1
id: locked-out
k8s: "1.36"
minutes: 8
needs: [refused, admission]
incident:
  level: 4
  source: 'Jetstack, "How a simple admission webhook lead to a cluster outage", 2019'
  clue: "failed calling webhook"
setup:
  cluster: default
  seed: 128
  apply: [web.yaml]
  do:
    - run: "kubectl apply -f policy.yaml; rm policy.yaml; sleep 2; kubectl create deployment policy -n policy --image=acme/policy:2; kubectl delete pods -l app=web"
    - traffic: {target: web.default, rate: 5}
    - wait: 12s
steps:
  - id: fix
    checks:
      - {id: well, http: {target: web.default, success: ">=99", seconds: 5}, for: 30s, hold: true}
      - {id: own, ready: {deployment: web}, hold: true}
      - {id: same, kept: {kind: Deployment, name: web, fields: [metadata.uid, spec.template.spec.containers.image]}}
    hints:
      - {after: 120s, id: h1}
      - {after: 240s, id: h2}
      - {after: 360s, id: h3}
    solution:
      - run: kubectl delete validatingwebhookconfiguration policy && kubectl rollout restart deployment web
      - wait: 90s
  - id: cause
    ask: {options: [a, b, c], answer: a}
  - id: prevent
    ask: {options: [timeout, exempt], answer: exempt}
