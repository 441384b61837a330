format: 1
id: kubeadm
k8s: '1.36'
minutes: 12
covers: [kubeadm, CRI, kubeconfig, context, CNI]
docs: setup/production-environment/tools/kubeadm/create-cluster-kubeadm/
setup:
  cluster: bare
  seed: 52
  do:
    - {wait: 5s}
steps:
  - id: prepared
    picture: machines
    lit: [w*/containerd]
    problems: false
    checks:
      - {id: runs, printed: active (running)}
    solution: [{run: ssh w1-k8s systemctl status containerd}, {wait: 10s}]
  - id: init
    excerpt: [To add a control-plane, --certificate-key, any number of worker, "\nkubeadm join"]
    picture: machines
    lit: [m1-k8s]
    checks:
      - {id: done, printed: {text: initialized successfully, by: '--control-plane-endpoint=192.168.1.9'}}
    solution:
      - run: ssh m1-k8s kubeadm init --control-plane-endpoint=192.168.1.9:6443 --pod-network-cidr=10.244.0.0/16 --upload-certs
      - {wait: 120s}
  - id: config
    lit: [laptop, m1-k8s]
    problems: false
    checks:
      - {id: listed, printed: control-plane}
    hints:
      - {after: 45s, id: h1}
    solution:
      - run: mkdir -p .kube && scp m1-k8s:/etc/kubernetes/admin.conf .kube/config
      - {wait: 2s}
      - run: kubectl get nodes
      - {wait: 10s}
    wrong:
      - id: no-kubeconfig
        do:
          - run: kubectl get nodes
        when: {printed: 'localhost:8080'}
  - id: predict
    lit: [m1-k8s]
    problems: false
    ask: {options: [runtime, network, time], answer: network, shown-by: network}
  - id: network
    picture: machines
    lit: [m1-k8s]
    checks:
      - {id: ready, node: {name: m1-k8s, ready: true}}
    hints:
      - {after: 45s, id: h1}
    solution: [{run: 'scp m1-k8s:calico.yaml .'}, {wait: 2s}, {run: kubectl apply -f calico.yaml}, {wait: 90s}]
    wrong:
      - id: not-copied
        do:
          - run: kubectl apply -f calico.yaml
        when: {printed: '"calico.yaml" does not exist'}
  - id: worker
    excerpt: [has joined]
    lit: [w1-k8s]
    checks:
      - {id: ready, node: {name: w1-k8s, ready: true}}
    hints:
      - {after: 45s, id: h1}
    demo:
      - run: ssh m1-k8s kubeadm token create --print-join-command
      - wait: 5s
      - run: ssh w1-k8s ...
        copy: "kubeadm join...\n"
    solution: [{run: ssh w1-k8s $(ssh m1-k8s kubeadm token create --print-join-command)}, {wait: 90s}]
  - id: now-you
    excerpt: [has joined, new etcd member]
    lit: [m*]
    checks:
      - {id: members, etcd: {healthy: 3, agreed: true}}
      - {id: second, node: {name: m2-k8s, ready: true}}
      - {id: third, node: {name: m3-k8s, ready: true}}
    hints:
      - {after: 2m, tries: 8, id: h1}
      - {after: 4m, tries: 16, id: h2}
    demo:
      - run: ssh m1-k8s kubeadm init phase upload-certs --upload-certs
      - wait: 5s
      - run: ssh m1-k8s kubeadm token create --print-join-command --certificate-key ...
        copy: "certificate key:\n...\n"
      - wait: 5s
      - run: ssh m2-k8s ... && ssh m3-k8s ...
        copy: "kubeadm join...\n"
    solution:
      - run: key=$(ssh m1-k8s kubeadm init phase upload-certs --upload-certs | tail -1); join=$(ssh m1-k8s kubeadm token create --print-join-command); for m in m2-k8s m3-k8s; do ssh $m $join --control-plane --certificate-key $key; done
      - {wait: 240s}
    wrong:
      - id: as-worker
        do: [{run: ssh m2-k8s $(ssh m1-k8s kubeadm token create --print-join-command)}]
        when: {printed: {text: This node has joined the cluster, lacks: [control plane instance]}}
