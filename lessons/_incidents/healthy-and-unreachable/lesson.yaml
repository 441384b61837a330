format: 1
id: healthy-and-unreachable
k8s: "1.36"
minutes: 6
needs: [dns, limits]
incident:
  level: 2
  source: 'Zalando, postmortem "Total DNS outage", January 2019'
  clue: "OOMKilled"
setup:
  cluster: default
  seed: 117
  apply: [web-and-api.yaml]
  do:
    - run: kubectl -n kube-system scale deployment coredns --replicas=0 && kubectl -n kube-system set resources deployment coredns --requests=memory=20Mi --limits=memory=20Mi && sleep 2 && kubectl -n kube-system scale deployment coredns --replicas=2
    - wait: 25s
    - traffic: {target: web.default, rate: 5}
    - wait: 10s
steps:
  - id: fix
    checks:
      - {id: well, http: {target: web.default, success: ">=99", seconds: 5}, for: 30s, hold: true}
      - {id: system, pods: {namespace: kube-system, mark: failing, count: 0}, for: 30s, hold: true}
      - {id: same, kept: {kind: Deployment, name: web, fields: [metadata.uid, spec.template.spec.containers.image]}}
      - id: guarded
        try:
          run: |
            kubectl get deployment coredns -n kube-system -o jsonpath='{..limits.memory}' | grep -q '[1-9]' || { tell unguarded; exit 1; }
    hints:
      - {after: 120s, id: h1}
      - {after: 240s, id: h2}
    solution:
      - run: kubectl -n kube-system set resources deployment coredns --limits=memory=170Mi
      - wait: 120s
  - id: cause
    ask: {options: [a, b, c], answer: a}
  - id: prevent
    ask: {options: [inside, outside], answer: outside}
