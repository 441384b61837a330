format: 1
id: apply-journey
k8s: '1.36'
minutes: 9
needs: [only-api-server]
covers: [ReplicaSet, scheduler, container runtime, nodeName]
docs: concepts/architecture/
setup:
  cluster: default
  seed: 4
steps:
  - id: recall
    picture: machines
    lit: [m-k8s/kube-scheduler, m-k8s/kube-controller-manager, w*/kubelet]
    ask: {options: [scheduler, kubelet, controllers], answer: kubelet}
  - id: predict
    picture: machines
    manifest: web.yaml
    marks: ['containers:']
    ask: {options: [kubelet, scheduler, kubectl], answer: kubelet, shown-by: start}
  - id: apply
    picture: machines
    lit: [laptop, m-k8s/kube-apiserver, m-k8s/etcd]
    manifest: web.yaml
    marks: ['replicas:', 'image:']
    speed: 0.01
    pause: true
    checks:
      - {id: stored, object: {kind: Deployment, namespace: default, name: web}}
    hints:
      - {after: 30s, id: h1}
    solution: [{apply: web.yaml}, {wait: 500ms}]
    wrong:
      - id: standalone
        do: [{run: 'kubectl run web --image=nginx:1.27'}]
        when: {pods: {names: [web]}}
      - {do: [{run: kubectl create namespace web}, {wait: 100ms}], stays-red: stored}
  - id: controllers
    picture: machines
    lit: [m-k8s/kube-controller-manager, Deployment/web]
    speed: 0.01
    pause: true
    reveals: loop
    checks:
      - {id: pod, pods: {selector: app=web, node: none, count: 1}}
    solution: [{wait: 100ms}]
  - id: scheduler
    picture: choice
    lit: [m-k8s/kube-scheduler, app=web]
    speed: 0.01
    pause: true
    checks:
      - {id: bound, pods: {selector: app=web, not-node: none, count: 1}}
    solution: [{wait: 100ms}]
  - id: start
    picture: start
    lit: [w*/kubelet, w*/containerd, app=web]
    speed: 0.3
    checks:
      - {id: ready, pods: {selector: app=web, mark: ready, count: 1}}
    solution: [{wait: 10s}]
  - id: order
    picture: machines
    opens: [m-k8s]
    ask: {options: [start, bind, store, address, pod], order: [store, pod, bind, address, start]}
  - id: messages
    review: false
    picture: sequence
    ask: {options: [field, node, set], answer: field}
  - id: now-you
    picture: machines
    manifest: direct.yaml
    marks: ['containers:']
    holds: annotated/nodeName
    lit: [w3-k8s, Pod/direct]
    checks:
      - id: there
        try:
          run: kubectl get pod direct -o jsonpath='{.status.phase} on {.spec.nodeName}'
          is: Running on w3-k8s
      - id: alone
        try:
          run: |
            uid=$(kubectl get pod direct -o jsonpath='{.metadata.uid}')
            kubectl get events --field-selector involvedObject.uid=$uid | grep -e Scheduled -e Started
          lacks: Scheduled
    hints:
      - {after: 2m, tries: 8, id: h1}
    demo:
      - edit: direct.yaml
        replace:
          'spec:': "spec:\n  nodeName: w3-k8s"
      - apply: direct.yaml
    solution:
      - run: |-
          kubectl apply -f - <<'EOF'
          apiVersion: v1
          kind: Pod
          metadata:
            name: direct
          spec:
            nodeName: w3-k8s
            containers:
              - name: nginx
                image: nginx:1.27
          EOF
      - {wait: 3s}
    wrong:
      - id: scheduled
        stays-red: alone
        do:
          - run: kubectl run direct --image=nginx:1.27 --overrides='{"spec":{"nodeSelector":{"kubernetes.io/hostname":"w3-k8s"}}}'
        when: {unmet: alone, saw: Scheduled}
      - id: other-node
        do: [{run: 'kubectl run direct --image=nginx:1.27 --overrides=''{"spec":{"nodeName":"w3"}}'''}]
        when: [{pods: {names: [direct], not-node: none}}, {pods: {names: [direct], node: w3-k8s, count: 0}}]
      - id: flag
        do: [{run: 'kubectl run direct --image=nginx:1.27 --node=w3-k8s'}]
        when: {printed: 'unknown flag: --node'}
      - id: no-scheduler
        do: [{freeze: m-k8s/kube-scheduler}]
        when: [{fault: {process: kube-scheduler}}, {pods: {names: [direct], not-node: none, count: 0}}]
