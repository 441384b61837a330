format: 1
id: upgrade
k8s: '1.36'
minutes: 15
needs: [kubeadm, worker-dies, daemonsets]
covers: [version skew, drain, cordon, PodDisruptionBudget]
docs: tasks/administer-cluster/kubeadm/kubeadm-upgrade/
setup:
  cluster: upgrade
  seed: 40
  do:
    - run: for node in m-k8s w1-k8s w2-k8s; do ssh $node sed -i /v1.36/d /etc/apt/sources.list.d/kubernetes.list; done
    - run: kubectl cordon w2-k8s && kubectl apply -f web.yaml && sleep 5 && kubectl uncordon w2-k8s
    - {wait: 15s}
  until: {pods: {selector: app=web, mark: ready, count: 1}}
steps:
  - id: versions
    picture: machines
    problems: false
    lit: [m-k8s, w*]
    draws: workers
    layer: versions
    opens: [Namespace/kube-system]
    checks:
      - {id: old, printed: v1.35}
    solution: [{run: kubectl get nodes}, {wait: 5s}]
  - id: repository
    picture: terminal
    checks:
      - {id: offered, printed: 1.36.2-2.1}
    solution:
      - run: ssh m-k8s sed -i s/v1.35/v1.36/ /etc/apt/sources.list.d/kubernetes.list
      - {wait: 2s}
      - run: ssh m-k8s 'apt-get update && apt-cache madison kubeadm'
      - {wait: 10s}
  - id: kubeadm
    checks:
      - {id: plan, printed: kubeadm upgrade apply v1.36.2}
    solution:
      - run: ssh m-k8s 'apt-mark unhold kubeadm && apt-get install -y kubeadm=1.36.2-2.1 && apt-mark hold kubeadm'
      - {wait: 15s}
      - run: ssh m-k8s kubeadm upgrade plan
      - {wait: 30s}
  - id: apply
    picture: terminal
    checks:
      - {id: done, printed: SUCCESS}
      # The new scheduler and controllers also have to wait for the old leases to expire.
      - id: back
        pods: {namespace: kube-system, selector: tier=control-plane, mark: ready, count: 4}
        while: done
        for: 20s
    hints:
      - {after: 45s, id: h1}
    solution: [{run: ssh m-k8s kubeadm upgrade apply v1.36.2 --yes}, {wait: 300s}]
  - id: install
    picture: machines
    problems: false
    opens: [Namespace/kube-system]
    lit: [m-k8s]
    checks:
      - {id: new, printed: Setting up kubelet}
      - {id: open, printed: m-k8s uncordoned, for: 20s}
    solution:
      - run: kubectl drain m-k8s --ignore-daemonsets && ssh m-k8s 'apt-mark unhold kubelet kubectl && apt-get install -y kubelet=1.36.2-2.1 kubectl=1.36.2-2.1 && apt-mark hold kubelet kubectl && systemctl daemon-reload && systemctl restart kubelet' && kubectl uncordon m-k8s
      - {wait: 120s}
  - id: predict
    picture: machines
    layer: status
    opens: [app=web]
    manifest: web.yaml
    marks: ['minAvailable:']
    ask: {options: [moved, gap, refused], answer: refused, shown-by: blocked}
  - id: blocked
    excerpt: [cordoned]
    picture: machines
    holds: match
    lit: [w1-k8s, app=web]
    checks:
      - {id: refused, printed: disruption budget, for: 6s}
    solution: [{run: kubectl drain w1-k8s --ignore-daemonsets --timeout=4s}, {wait: 30s}]
  - id: drain
    lit: [w1-k8s, app=web]
    checks:
      - {id: evicted, pods: {selector: app=web, node: w1-k8s, count: 0}}
      - {id: moved, pods: {selector: app=web, mark: ready, not-node: w1-k8s, count: 2}, while: evicted}
      - {id: served, never: {pods: {selector: app=web, mark: ready, count: 0}}}
    hints:
      - {after: 45s, id: h1}
    solution:
      - run: kubectl scale deployment web --replicas=2
      - {wait: 2s}
      - run: kubectl drain w1-k8s --ignore-daemonsets
      - {wait: 60s}
    wrong:
      - id: daemonsets
        do:
          - run: kubectl drain w1-k8s
        when: {printed: 'cannot delete DaemonSet'}
  - id: now-you
    review: false
    picture: machines
    lit: [w1-k8s]
    draws: workers
    layer: versions
    checks:
      - id: kubeadm
        try:
          # `kubeadm upgrade node` keeps a copy of the kubelet's configuration.
          run: |
            ssh w1-k8s kubeadm version -o short
            ssh w1-k8s ls /etc/kubernetes/tmp 2> /dev/null | grep -q kubeadm-kubelet-config || tell not-upgraded
          is: v1.36.2
      - id: node
        try:
          run: kubectl get node w1-k8s --no-headers
          has: [' Ready ', v1.36.2]
      - {id: served, never: {pods: {selector: app=web, mark: ready, count: 0}}}
    hints:
      - {after: 2m, tries: 8, id: h1}
    solution:
      - run: ssh w1-k8s 'sed -i s/v1.35/v1.36/ /etc/apt/sources.list.d/kubernetes.list && apt-get update && apt-mark unhold kubeadm kubelet && apt-get install -y kubeadm=1.36.2-2.1 && kubeadm upgrade node && apt-get install -y kubelet=1.36.2-2.1 && apt-mark hold kubeadm kubelet && systemctl daemon-reload && systemctl restart kubelet' && kubectl uncordon w1-k8s
      - {wait: 20s}
    wrong:
      - id: old-repository
        do: [{run: ssh w1-k8s apt-get install -y kubeadm=1.36.2-2.1}]
        when: {printed: {text: [was not found, Unable to locate package], by: '1.36'}}
