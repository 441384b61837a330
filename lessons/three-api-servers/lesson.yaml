format: 1
id: three-api-servers
k8s: "1.36"
minutes: 6
needs: [majority]
covers: [api-server, load-balancer]
setup:
  cluster: ha
  seed: 20
steps:
  - id: address
    checks:
      - {id: shown, shown: 192.168.1.9}
    solution:
      - run: kubectl config view | grep server
      - wait: 5s
  - id: predict
    ask: {options: [nothing, read, all], answer: all, shown-by: write}
  - id: stop
    checks:
      - {id: first, process: {machine: m1-k8s, name: kube-apiserver, state: exited}, for: 6s}
      - {id: second, process: {machine: m2-k8s, name: kube-apiserver, state: exited}, for: 6s}
    solution:
      - run: for m in m1 m2; do ssh $m-k8s mv /etc/kubernetes/manifests/kube-apiserver.yaml /root/; done
      - wait: 90s
  - id: write
    checks:
      - {id: ready, pods: {selector: app=web, mark: ready, count: 2}}
    solution:
      - run: "kubectl create deployment web --image=nginx:1.27 --replicas=2"
      - wait: 90s
  - id: back
    checks:
      - {id: running, process: {machine: m1-k8s, name: kube-apiserver}, for: 8s}
    solution:
      - run: ssh m1-k8s mv /root/kube-apiserver.yaml /etc/kubernetes/manifests/
      - wait: 60s
  - id: direct
    checks:
      - {id: known, printed: 2/2}
    solution:
      - run: "kubectl get deployments --server=https://192.168.1.11:6443"
      - wait: 10s
