format: 1
id: read-only
k8s: "1.36"
minutes: 9
needs: [inside-etcd]
incident:
  level: 4
  source: "Kyverno, issue 8974, admission reports piled up, 2023"
  clue: ["database space exceeded", "NOSPACE"]
setup:
  cluster: default
  seed: 124
  apply: [web.yaml]
  do:
    - {on: m-k8s, run: "sed -i 's/--snapshot-count=[0-9]*/--quota-backend-bytes=6000000/' /etc/kubernetes/manifests/etcd.yaml"}
    - wait: 50s
    - run: seq 50000 > /tmp/report; kubectl create configmap report --from-file=/tmp/report; for n in $(seq 30); do kubectl annotate configmap report scan=$n --overwrite || break; done
    - traffic: {target: web.default, rate: 5}
    - wait: 8s
steps:
  - id: fix
    checks:
      - {id: five, pods: {selector: app=web, mark: ready, count: ">=5"}, for: 30s, hold: true}
      - {id: same, kept: {kind: Deployment, name: web, fields: [metadata.uid, spec.template.spec.containers.image]}}
    hints:
      - {after: 120s, id: h1}
      - {after: 240s, id: h2}
      - {after: 360s, id: h3}
    solution:
      - run: "sh etcdctl.sh compact $(sh etcdctl.sh endpoint status -w json | grep -oE '\"revision\":[0-9]+' | cut -d: -f2); sh etcdctl.sh defrag; sh etcdctl.sh alarm disarm"
      - wait: 10s
      - run: kubectl scale deployment web --replicas=5
      - wait: 400s
  - id: cause
    ask: {options: [a, b, c], answer: a}
  - id: prevent
    ask: {options: [now, later], answer: later}
