format: 1
id: new-pods-fail
k8s: "1.36"
minutes: 6
needs: [images, configuration]
incident:
  level: 1
  source: "UK Ministry of Justice, Cloud Platform incident log, 2023-01-11"
  clue: ["autumn", "Unauthorized", "authorization failed"]
setup:
  cluster: default
  seed: 101
  do:
    - run: "echo 'FROM nginx:1.27' > Dockerfile; docker build -t acme/web:1 . && docker login -u acme -p autumn && docker push acme/web:1; rm Dockerfile"
    - run: kubectl create secret docker-registry pull --docker-server=docker.io --docker-username=acme --docker-password=autumn
    - wait: 15s
    - {on: docker.io, run: "mkdir -p /etc/registry && echo 'docker.io/acme/ acme:winter' > /etc/registry/private"}
    - apply: web.yaml
    - traffic: {target: web.default, rate: 5}
    - wait: 15s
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
      - run: kubectl delete secret pull; kubectl create secret docker-registry pull --docker-server=docker.io --docker-username=acme --docker-password=winter; kubectl delete pods -l app=web
      - wait: 90s
    wrong: [{do: [{run: kubectl delete pods -l app=web}, {wait: 45s}], stays-red: well}]
  - id: cause
    ask: {options: [a, b, c], answer: a}
  - id: prevent
    ask: {options: [watch, overlap], answer: overlap}
