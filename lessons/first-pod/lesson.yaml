format: 1
id: first-pod
k8s: '1.36'
minutes: 6
covers: [pod, container, image, node, cluster, control plane, desired state, kubectl]
docs: concepts/overview/
setup:
  cluster: default
  seed: 1
  do:
    - run: kubectl run web --image=nginx:1.27
    - {wait: 10s}
  until: {pods: {names: [web], mark: ready}}
steps:
  - id: predict
    in-tour: true
    picture: machines
    draws: hosts
    lit: [Pod/web]
    ask: {options: [down, restart, asks], answer: restart, shown-by: crash}
  - id: crash
    in-tour: true
    picture: inside
    lit: [Pod/web]
    checks:
      - {id: back, pods: {names: [web], mark: ready, restarts: '>=1'}}
    solution: [{run: kubectl exec web -- kill 1}, {wait: 40s}]
  - id: run
    picture: machines
    lit: [Pod/*]
    checks:
      - {id: ready, pods: {names: [cache], image: 'redis:7', mark: ready}}
    solution: [{run: 'kubectl run cache --image=redis:7'}, {wait: 30s}]
  - id: where
    draws: machines
    lit: [m-k8s, w*, Pod/*]
    checks:
      - {id: listed, printed: control-plane}
    solution: [{run: kubectl get nodes}, {wait: 10s}]
  - id: now-you
    lit: [Pod/*]
    checks:
      - {id: ready, pods: {names: [blog], image: 'httpd:2.4', mark: ready}}
      - {id: others, pods: {names: [web, cache], mark: ready, count: 2}, hold: true}
    hints:
      - {after: 2m, tries: 8, id: h1}
    solution: [{run: 'kubectl run blog --image=httpd:2.4'}, {wait: 30s}]
