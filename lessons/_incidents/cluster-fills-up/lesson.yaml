format: 1
id: cluster-fills-up
k8s: "1.36"
minutes: 6
needs: [jobs, limits]
incident:
  level: 2
  source: 'Zalando, talk "Kubernetes Failure Stories", 2019'
  clue: ["* * * *", "concurrencyPolicy", "Concurrency Policy"]
setup:
  cluster: default
  seed: 109
  apply: [sync.yaml]
  do:
    - wait: 170s
    - apply: web.yaml
    - traffic: {target: web.default, rate: 5}
    - wait: 8s
steps:
  - id: fix
    checks:
      - {id: well, http: {target: web.default, success: ">=99", seconds: 5}, for: 30s, hold: true}
      - {id: few, objects: {kind: Job, count: "<=1"}, for: 125s, hold: true}
      - {id: kept, object: {kind: CronJob, name: sync}, hold: true}
      - {id: own, ready: {deployment: web}, hold: true}
      - {id: same, kept: {kind: Deployment, name: web, fields: [metadata.uid, spec.template.spec.containers.image]}}
    hints:
      - {after: 120s, id: h1}
      - {after: 240s, id: h2}
    solution:
      - run: "kubectl patch cronjob sync -p '{\"spec\":{\"concurrencyPolicy\":\"Forbid\"}}'"
      - wait: 1s
      - run: kubectl delete jobs --all
      - wait: 200s
  - id: cause
    ask: {options: [a, b, c], answer: a}
  - id: prevent
    ask: {options: [deadline, backoff], answer: deadline}
