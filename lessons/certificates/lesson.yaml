format: 1
id: certificates
k8s: '1.36'
minutes: 9
needs: [least-privilege]
covers: [TLS, certificate, certificate authority, authentication]
docs: tasks/administer-cluster/kubeadm/kubeadm-certs/
setup:
  cluster: default
  seed: 27
steps:
  - id: recall
    picture: manifest
    manifest: admins.yaml
    marks: ['subjects:', 'roleRef:']
    ask: {options: [read, nothing], answer: nothing}
  - id: you
    picture: identity
    lit: [laptop, m-k8s/kube-apiserver]
    checks:
      - {id: admin, printed: kubernetes-admin}
    solution: [{run: kubectl auth whoami}, {wait: 5s}]
  - id: kubelet
    lit: [w1-k8s/kubelet, m-k8s/kube-apiserver]
    checks:
      - {id: node, shown: 'system:node:w1-k8s'}
    solution: [{run: ssh w1-k8s kubectl --kubeconfig=/etc/kubernetes/kubelet.conf auth whoami}, {wait: 5s}]
  - id: predict
    picture: machines
    lit: [laptop, m-k8s/kube-apiserver]
    ask: {options: [account, signed], answer: signed, shown-by: issue}
  - id: issue
    picture: identity
    lit: [laptop, m-k8s/kube-apiserver]
    checks:
      - id: jane
        printed: |
          jane
    hints:
      - {after: 45s, id: h1}
    solution:
      - run: ssh m-k8s kubeadm kubeconfig user --client-name=jane --validity-period=2m > jane.conf
      - {wait: 2s}
      - run: kubectl --kubeconfig=jane.conf auth whoami
      - {wait: 10s}
    wrong:
      - id: too-late
        do:
          - run: ssh m-k8s kubeadm kubeconfig user --client-name=jane --validity-period=1s > jane.conf; sleep 3; kubectl --kubeconfig=jane.conf auth whoami
        when: {printed: {text: logged in, by: jane.conf}}
  - id: expire
    lit: [laptop, m-k8s/kube-apiserver]
    checks:
      - {id: refused, printed: logged in}
    solution: [{run: sleep 121; kubectl --kubeconfig=jane.conf get pods}, {wait: 140s}]
  - id: dates
    excerpt: [apiserver, scheduler.conf, 9y]
    lit: [m-k8s/kube-scheduler, m-k8s/kube-apiserver]
    checks:
      - {id: year, printed: 364d}
      - {id: scheduler, printed: 'system:kube-scheduler'}
    solution:
      - run: ssh m-k8s kubeadm certs check-expiration
      - {wait: 2s}
      - run: ssh m-k8s kubectl --kubeconfig=/etc/kubernetes/scheduler.conf auth whoami
      - {wait: 10s}
  - id: now-you
    picture: machines
    holds: access
    lit: [laptop, m-k8s/kube-apiserver]
    checks:
      - id: name
        try:
          run: |
            sed -i 's|/root/|/home/learner/|' /home/learner/bob.conf
            if grep -E '(^|[ ,{])"?as"?:' /home/learner/bob.conf; then tell acts-as; fi
            kubectl --kubeconfig=/home/learner/bob.conf auth whoami -o jsonpath='{.status.userInfo.username}'
          is: bob
      - id: pods
        try:
          run: kubectl --kubeconfig=/home/learner/bob.conf get pods
      - id: secrets
        try:
          run: kubectl --kubeconfig=/home/learner/bob.conf get secrets
          exit: 1
          has: Forbidden
      - id: elsewhere
        try:
          run: kubectl --kubeconfig=/home/learner/bob.conf get pods -n kube-system -o name
          exit: 1
          has: Forbidden
    hints:
      - {after: 2m, tries: 8, id: h1}
    solution:
      - run: ssh m-k8s kubeadm kubeconfig user --client-name=bob > bob.conf && kubectl create rolebinding bob --clusterrole=view --user=bob
      - {wait: 3s}
    wrong:
      - id: not-a-role
        do:
          - run: ssh m-k8s kubeadm kubeconfig user --client-name=bob > bob.conf && kubectl create rolebinding bob --role=view --user=bob
        when: [{met: name}, {unmet: pods, saw: ' role.rbac.authorization.k8s.io "view" not found'}]
      - id: no-binding
        do: [{run: ssh m-k8s kubeadm kubeconfig user --client-name=bob > bob.conf}]
        when: [{met: name}, {unmet: pods, saw: Forbidden}]
      # Bob gets the administrator's key, and is asked to act as bob.
      - stays-red: name
        do:
          - run: |-
              kubectl config view --raw | sed 's/^  user:$/&\n    as: bob/' > bob.conf
          - run: kubectl create rolebinding bob --clusterrole=view --user=bob
      - id: cluster-wide
        do:
          - run: ssh m-k8s kubeadm kubeconfig user --client-name=bob > bob.conf && kubectl create clusterrolebinding bob --clusterrole=view --user=bob
        when: [{met: name}, {unmet: elsewhere, saw: pod/}]
