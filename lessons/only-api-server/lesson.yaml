format: 1
id: only-api-server
k8s: '1.36'
minutes: 8
needs: [who-does-what]
covers: [API server, watch, etcd]
docs: concepts/architecture/control-plane-node-communication/
setup:
  cluster: default
  seed: 3
  apply: [web.yaml]
  until: {pods: {selector: app=web, mark: ready, count: 2}}
steps:
  - id: recall
    picture: machines
    lit: [m-k8s/kube-scheduler, m-k8s/kube-controller-manager, w*/kubelet]
    ask: {options: [controllers, scheduler, kubelet], answer: scheduler}
  - id: predict
    picture: machines
    draws: agents
    lit: [w1-k8s/kubelet]
    ask: {options: [call, watch, etcd], answer: watch, shown-by: silence}
  - id: silence
    picture: machines
    draws: programs
    lit: [m-k8s/kube-apiserver, laptop]
    pause: true
    checks:
      - {id: frozen, process: {machine: m-k8s, name: kube-apiserver, state: frozen}}
      - {id: refused, printed: Unable to connect to the server}
      - {id: stored, process: {machine: m-k8s, name: etcd}, hold: true, meter: false}
      - {id: unchanged, object: {kind: Deployment, name: web, replicas: 2}, hold: true, meter: false}
    hints:
      - {after: 40s, id: h1}
    solution: [{freeze: m-k8s/kube-apiserver}, {run: kubectl scale deployment web --replicas=4}, {wait: 15s}]
    wrong:
      - id: too-early
        do: [{run: kubectl scale deployment web --replicas=4}]
        when: {printed: scaled}
      - id: other
        do: [{freeze: m-k8s/etcd}]
        when: {fault: {kind: freeze, process: [etcd, kube-scheduler, kube-controller-manager]}}
      - id: killed
        do: [{kill: m-k8s/kube-apiserver}]
        when: {fault: {kind: kill, process: kube-apiserver}}
  - id: users
    picture: machines
    lit: [m-k8s/kube-apiserver, app=web]
    pause: true
    checks:
      - {id: flowing, http: {target: web.default, success: '>=99', seconds: 5}}
    solution: [{traffic: {target: web.default, rate: 10}}, {wait: 15s}]
    wrong:
      - id: kubectl
        do: [{run: kubectl get pods}]
        when: {printed: Unable to connect to the server}
  - id: back
    picture: machines
    reveals: details
    lit: [m-k8s/kube-apiserver, app=web]
    checks:
      - {id: four, ready: {deployment: web, count: 4}}
    hints:
      - {after: 30s, id: h1}
    solution: [{thaw: m-k8s/kube-apiserver}, {wait: 5s}, {run: kubectl scale deployment web --replicas=4}, {wait: 180s}]
    wrong:
      - id: still-frozen
        do: [{run: kubectl scale deployment web --replicas=4}]
        when:
          - {printed: Unable to connect to the server}
          - {process: {machine: m-k8s, name: kube-apiserver, state: frozen}}
      - id: total
        do: [{thaw: m-k8s/kube-apiserver}, {wait: 5s}, {run: kubectl scale deployment web --replicas=2}]
        when: [{printed: scaled}, {object: {kind: Deployment, name: web, replicas: '!=4'}}]
      - id: not-retried
        do: [{thaw: m-k8s/kube-apiserver}]
        when:
          - {process: {machine: m-k8s, name: kube-apiserver}}
          - {object: {kind: Deployment, name: web, replicas: 2}}
          - {idle: 12s}
  - id: watch
    picture: terminal
    checks:
      - {id: listed, printed: {text: ADDED, by: watch}}
      - {id: streamed, printed: {text: MODIFIED, by: watch}}
    solution: [{run: kubectl scale deployment web --replicas=5; kubectl get pods --watch --output-watch-events --request-timeout=5s}, {wait: 20s}]
    wrong:
      - id: too-late
        do: [{run: kubectl scale deployment web --replicas=5}, {wait: 10s}, {run: kubectl get pods --watch --output-watch-events --request-timeout=5s}, {wait: 10s}]
        when: [{printed: {text: ADDED, by: watch}}, {unmet: streamed}, {idle: 6s}]
  - id: now-you
    picture: machines
    lit: [m-k8s]
    checks:
      - {id: stopped, etcd: {healthy: 0, leader: false}, for: 5s}
      - {id: running, process: {machine: m-k8s, name: kube-apiserver}, while: stopped}
      - {id: served, http: {target: web.default, success: '>=99', seconds: 5}, while: stopped}
    hints:
      - {after: 2m, tries: 8, id: h1}
    solution: [{freeze: m-k8s/etcd}, {wait: 15s}]
    wrong:
      - id: api-server
        do: [{freeze: m-k8s/kube-apiserver}]
        when: {fault: {kind: freeze, process: kube-apiserver}}
      - id: client
        do: [{freeze: m-k8s/kube-scheduler}]
        when:
          - {fault: {process: [kube-scheduler, kube-controller-manager, kubelet]}}
          - {fault: {process: etcd, count: 0}}
      - id: whole-node
        do: [{power-off: m-k8s}]
        when: {fault: {kind: power-off, on: master}}
      - id: killed
        do: [{kill: m-k8s/etcd}]
        when: [{fault: {kind: kill, process: etcd}}, {unmet: stopped}]
      - id: mirror
        do: [{run: kubectl delete pod etcd-m-k8s -n kube-system}]
        when: [{printed: '"etcd-m-k8s" deleted'}, {fault: {process: etcd, count: 0}}]
