format: 1
id: tour
k8s: '1.36'
minutes: 10
covers: [pod, node, kubelet, control plane, API server, etcd, desired state, Service]
docs: concepts/architecture/
setup:
  cluster: default
  seed: 1
  # CoreDNS starts out on the control plane node. If it stayed, powering that node off would
  # suggest that traffic flows through the control plane.
  do:
    - run: kubectl rollout restart deployment coredns -n kube-system
    - run: kubectl run hello --image=nginx:1.27
    - wait: 30s
  until: {pods: {names: [hello], mark: ready}}
steps:
  - id: pod
    picture: machines
    opens: [Pod/hello]
    draws: hosts
    ask: {options: [you, node, nobody], answer: node, shown-by: kubelet}
  - id: kubelet
    draws: agents
    lit: [w*/kubelet, w*/containerd, Pod/hello]
    checks:
      - {id: back, pods: {names: [hello], mark: ready, restarts: '>=1'}}
    solution: [{run: kubectl exec hello -- kill 1}, {wait: 40s}]
  - id: api-server
    draws: programs
    lit: [laptop]
    ask: {options: [kubelet, api-server, etcd], answer: api-server}
  - id: etcd
    lit: [laptop, m-k8s/kube-apiserver, m-k8s/etcd, Pod/hello]
    checks:
      - {id: gone, pods: {names: [hello], count: 0}}
    solution: [{run: kubectl delete pod hello}, {wait: 40s}]
  - id: predict-scheduler
    lit: [m-k8s/kube-scheduler, m-k8s/kube-controller-manager]
    ask: {options: [none, waits, usual], answer: waits, shown-by: controllers}
  - id: controllers
    lit: [m-k8s/kube-scheduler, m-k8s/kube-controller-manager, app=web]
    pause: true
    checks:
      - {id: frozen, process: {machine: m-k8s, name: kube-scheduler, state: frozen}}
      - {id: waiting, pods: {selector: app=web, node: none, count: 1}, for: 1s}
    hints:
      - {after: 30s, id: h1}
    solution:
      - {freeze: m-k8s/kube-scheduler}
      - run: kubectl create deployment web --image=nginx:1.27
      - {wait: 5s}
  - id: scheduler
    lit: [m-k8s/kube-scheduler, app=web]
    checks:
      - {id: placed, ready: {deployment: web, count: 1}}
    solution: [{thaw: m-k8s/kube-scheduler}, {wait: 60s}]
  - id: flow
    lit: [laptop, m-k8s, w*, app=web]
    checks:
      - {id: three, ready: {deployment: web, count: 3}}
    solution: [{run: kubectl scale deployment web --replicas=3}, {wait: 30s}]
  - id: service
    lit: [w*/kube-proxy, app=web]
    checks:
      - {id: exists, object: {kind: Service, namespace: default, name: web}}
      - {id: flowing, http: {target: web.default, success: '>=99', seconds: 5}}
    solution:
      - run: kubectl expose deployment web --port=80
      - {wait: 3s}
      - {traffic: {target: web.default, rate: 10}}
      - {wait: 15s}
  - id: predict-worker
    opens: [w*/kubelet]
    ask: {options: [at-once, minutes, never], answer: minutes, shown-by: worker}
  - id: worker
    lit: [w*, m-k8s/kube-controller-manager, app=web]
    checks:
      - {id: dark, machines: {role: worker, on: false, count: 1}, hold: true}
      - {id: replaced, repaired: {selector: app=web, count: 1}, while: dark}
    solution: [{power-off: w2-k8s}, {wait: 420s}]
  - id: predict-master
    ask: {options: [stops, runs, moves], answer: runs, shown-by: master}
  - id: master
    lit: [m-k8s, app=web]
    checks:
      - {id: dark, machines: {role: master, on: false, count: 1}}
      - {id: served, http: {target: web.default, success: '>=99', seconds: 5}, while: dark, for: 5s}
    solution: [{power-off: m-k8s}, {wait: 30s}]
  - id: election
    cluster: ha
    lit: [m*]
    checks:
      - {id: dark, machines: {role: master, on: false, count: 1}}
      - {id: elected, moment: {key: moment.etcd-leader}, while: dark}
    hints:
      - {after: 30s, id: h1}
    solution: [{power-off: '@etcd-leader'}, {wait: 10s}]
  - id: predict-quorum
    lit: [m*]
    ask: {options: [alone, stops], answer: stops, shown-by: now-you}
  - id: now-you
    lit: [m*]
    checks:
      - {id: lost, moment: {key: moment.quorum-lost}}
    solution: [{power-off: '@etcd-follower'}, {wait: 15s}]
