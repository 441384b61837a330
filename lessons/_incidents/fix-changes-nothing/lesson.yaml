format: 1
id: fix-changes-nothing
k8s: "1.36"
minutes: 5
needs: [images]
incident:
  level: 1
  source: "\"How a Single Docker Tag Cost Us 51 Minutes\", an administrator's blog"
  clue: "already present on machine"
setup:
  cluster: default
  seed: 102
  do:
    - run: "printf 'FROM nginx:1.27\\nCMD echo Cannot find module cart; exit 1\\n' > Dockerfile; docker build -t acme/web:1.2 . && docker login -u acme -p secret && docker push acme/web:1.2 && kubectl apply -f web.yaml"
    - wait: 25s
    - run: "echo 'FROM nginx:1.27' > Dockerfile; docker build -t acme/web:1.2 . && docker push acme/web:1.2 && kubectl delete pods -l app=web"
    - traffic: {target: web.default, rate: 5}
    - wait: 15s
steps:
  - id: fix
    checks:
      - {id: well, http: {target: web.default, success: ">=99", seconds: 5}, for: 30s, hold: true}
      - {id: own, ready: {deployment: web}, hold: true}
      - {id: same, try: {run: "kubectl get deployment web -o jsonpath='{.spec.template.spec.containers[*].image}'", has: acme/web}}
    hints:
      - {after: 120s, id: h1}
      - {after: 240s, id: h2}
    solution:
      - run: "docker tag acme/web:1.2 acme/web:1.3 && docker push acme/web:1.3 && kubectl set image deployment web web=acme/web:1.3"
      - wait: 90s
    also: [[{run: "kubectl get deploy web -o yaml | sed s/IfNotPresent/Always/ | kubectl replace -f -"}, {wait: 90s}]]
  - id: cause
    ask: {options: [a, b, c], answer: a}
  - id: prevent
    ask: {options: [tags, always], answer: tags}
