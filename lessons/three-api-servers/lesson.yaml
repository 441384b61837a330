format: 1
id: three-api-servers
k8s: '1.36'
minutes: 8
needs: [majority]
covers: [high availability, load balancer, active-active]
docs: setup/production-environment/tools/kubeadm/high-availability/
setup:
  cluster: ha
  seed: 20
steps:
  - id: address
    picture: machines
    reveals: details
    lit: [load-balancer, laptop]
    checks:
      - {id: shown, shown: 192.168.1.9}
    solution: [{run: kubectl cluster-info}, {wait: 5s}]
    wrong:
      - id: nodes
        do: [{run: kubectl get nodes -o wide}]
        when: {printed: ROLES}
  - id: predict
    picture: machines
    lit: [m1-k8s/kube-apiserver, m2-k8s/kube-apiserver]
    ask: {options: [nothing, read, all], answer: all, shown-by: write}
  - id: stop
    picture: machines
    reveals: details
    lit: [load-balancer, m*/kube-apiserver]
    checks:
      - {id: first, process: {machine: m1-k8s, name: kube-apiserver, state: exited}, for: 6s}
      - {id: second, process: {machine: m2-k8s, name: kube-apiserver, state: exited}, for: 6s}
      - {id: last, process: {machine: m3-k8s, name: kube-apiserver}, hold: true, meter: false}
      - {id: members, etcd: {healthy: 3}, hold: true, meter: false}
    hints:
      - {after: 45s, id: h1}
    solution:
      - run: ssh m1-k8s mv /etc/kubernetes/manifests/kube-apiserver.yaml /root/
      - {wait: 2s}
      - run: ssh m2-k8s mv /etc/kubernetes/manifests/kube-apiserver.yaml /root/
      - {wait: 90s}
    wrong:
      - id: mirror
        do: [{run: kubectl delete pod kube-apiserver-m2-k8s -n kube-system}]
        when: {printed: {text: deleted, by: kube-apiserver}}
      - id: same-node
        do:
          - {run: ssh m1-k8s mv /etc/kubernetes/manifests/kube-apiserver.yaml /root/}
          - {run: ssh m1-k8s mv /etc/kubernetes/manifests/kube-apiserver.yaml /root/}
        when: {printed: {text: No such file, by: manifests/kube-apiserver.yaml}}
      - id: third
        do: [{run: ssh m3-k8s mv /etc/kubernetes/manifests/kube-apiserver.yaml /root/}]
        when: {process: {machine: m3-k8s, name: kube-apiserver, state: exited}}
      - id: whole-node
        do: [{power-off: m2-k8s}]
        when: {fault: {kind: power-off, on: master}}
      - id: other-file
        do: [{run: ssh m1-k8s mv /etc/kubernetes/manifests/etcd.yaml /root/}]
        when: {ran: [manifests/etcd.yaml /root, manifests/kube-scheduler.yaml /root, manifests/kube-controller-manager.yaml /root]}
  - id: write
    lit: [load-balancer, m3-k8s/kube-apiserver, app=web]
    checks:
      - {id: ready, pods: {selector: app=web, mark: ready, count: 2}}
    solution: [{run: 'kubectl create deployment web --image=nginx:1.27 --replicas=2'}, {wait: 90s}]
    wrong:
      - id: count
        do: [{run: 'kubectl create deployment web --image=nginx:1.27'}]
        when: {object: {kind: Deployment, name: web, replicas: '!=2'}}
  - id: back
    lit: [m1-k8s/kube-apiserver]
    checks:
      - {id: running, process: {machine: m1-k8s, name: kube-apiserver}, for: 8s}
    solution: [{run: ssh m1-k8s mv /root/kube-apiserver.yaml /etc/kubernetes/manifests/}, {wait: 60s}]
    wrong:
      - id: other-node
        do: [{run: ssh m2-k8s mv /root/kube-apiserver.yaml /etc/kubernetes/manifests/}]
        when:
          - {process: {machine: m2-k8s, name: kube-apiserver}}
          - {process: {machine: m1-k8s, name: kube-apiserver, state: exited}}
  - id: direct
    picture: terminal
    checks:
      - {id: known, printed: {text: 2/2, by: 192.168.1.11}}
    solution: [{run: 'kubectl get deployments --server=https://192.168.1.11:6443'}, {wait: 10s}]
    wrong:
      - id: balanced
        do: [{run: kubectl get deployments}]
        when: {printed: 2/2}
  - id: now-you
    picture: machines
    reveals: details
    lit: [load-balancer, m*/kube-apiserver]
    checks:
      - {id: second, process: {machine: m2-k8s, name: kube-apiserver}, hold: true}
      - {id: before, process: {machine: m3-k8s, name: kube-apiserver}, while: second}
      - {id: third, process: {machine: m3-k8s, name: kube-apiserver, state: exited}, for: 15s, while: before}
      - {id: first, process: {machine: m1-k8s, name: kube-apiserver}, hold: true}
    hints:
      - {after: 2m, tries: 8, id: h1}
    solution:
      - run: ssh m2-k8s mv /root/kube-apiserver.yaml /etc/kubernetes/manifests/
      - run: sleep 25 && ssh m3-k8s mv /etc/kubernetes/manifests/kube-apiserver.yaml /root/
      - {wait: 120s}
    wrong:
      - id: order
        do: [{run: ssh m3-k8s mv /etc/kubernetes/manifests/kube-apiserver.yaml /root/}]
        when: [{process: {machine: m3-k8s, name: kube-apiserver, state: exited}}, {unmet: before}]
      - id: mirror
        do: [{run: kubectl delete pod kube-apiserver-m3-k8s -n kube-system}]
        when: {printed: {text: deleted, by: kube-apiserver}}
      # The order is wrong. Afterwards all is put back.
      - stays-red: before
        do:
          - run: ssh m3-k8s mv /etc/kubernetes/manifests/kube-apiserver.yaml /root/
          - wait: 30s
          - run: ssh m2-k8s mv /root/kube-apiserver.yaml /etc/kubernetes/manifests/
          - wait: 45s
          - run: ssh m2-k8s mv /etc/kubernetes/manifests/kube-apiserver.yaml /root/
          - wait: 30s
          - run: ssh m3-k8s mv /root/kube-apiserver.yaml /etc/kubernetes/manifests/
          - wait: 30s
