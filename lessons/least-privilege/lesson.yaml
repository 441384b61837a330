format: 1
id: least-privilege
k8s: '1.36'
minutes: 10
covers: [RBAC, ServiceAccount, Role, ClusterRole, RoleBinding, ClusterRoleBinding, least privilege]
docs: reference/access-authn-authz/rbac/
setup:
  cluster: default
  seed: 28
  apply: [status.yaml]
  do:
    - run: kubectl create clusterrolebinding status --clusterrole=cluster-admin --serviceaccount=default:status
    - run: kubectl create secret generic bank-password --from-literal=password=hunter2
    - run: K="kubectl config --kubeconfig=stolen.conf"; cp .kube/config stolen.conf; $K set-credentials thief --token=$(kubectl create token status --duration=24h); $K set-context --current --user=thief
    - {wait: 2s}
  until: {pods: {selector: app=status, mark: ready}}
steps:
  - id: steal
    picture: identity
    lit: [Deployment/status]
    manifest: status.yaml
    marks: ['serviceAccountName:']
    checks:
      - {id: found, printed: {text: bank-password, by: stolen.conf}}
    solution: [{run: kubectl --kubeconfig=stolen.conf get secrets}, {wait: 5s}]
    wrong:
      - id: as-admin
        do:
          - run: kubectl get secrets
        when: [{printed: bank-password}, {not: {ran: stolen.conf}}]
  - id: predict
    picture: access
    lit: [ServiceAccount/status]
    ask: {options: [deny, remove], answer: remove, shown-by: revoke}
  - id: revoke
    holds: access
    lit: [ServiceAccount/status]
    checks:
      - {id: gone, object: {kind: ClusterRoleBinding, name: status, exists: false}}
      - {id: refused, printed: pods is forbidden}
    solution:
      - run: kubectl delete clusterrolebinding status
      - {wait: 1s}
      - run: kubectl --kubeconfig=stolen.conf get pods
      - {wait: 5s}
  - id: role
    lit: [Role/pod-reader]
    checks:
      - {id: role, object: {kind: Role, namespace: default, name: pod-reader}}
      - id: small
        try:
          run: |
            verbs=$(kubectl get role pod-reader -o jsonpath='{.rules[*].verbs[*]}')
            resources=$(kubectl get role pod-reader -o jsonpath='{.rules[*].resources[*]}')
            [ "$verbs" = list ] || { tell verbs; echo "verbs: $verbs"; exit 1; }
            [ "$resources" = pods ] || { tell resources; echo "resources: $resources"; exit 1; }
    hints:
      - {after: 45s, id: h1}
    solution: [{run: kubectl create role pod-reader --verb=list --resource=pods}, {wait: 5s}]
    wrong:
      - stays-red: small
        do:
          - run: kubectl create role pod-reader --verb=list,delete --resource=pods
      - stays-red: small
        do:
          - run: kubectl create role pod-reader --verb=list --resource=pods,secrets
      - id: get
        do:
          - run: kubectl create role pod-reader --verb=get --resource=pods
        when: {unmet: small, saw: ' get'}
  - id: bind
    lit: [ServiceAccount/status]
    checks:
      - {id: bound, objects: {kind: RoleBinding}}
      - {id: pods, printed: Running}
      - {id: secrets, printed: secrets is forbidden}
    hints:
      - {after: 45s, id: h1}
    solution:
      - run: kubectl create rolebinding status --role=pod-reader --serviceaccount=default:status
      - {wait: 2s}
      - run: kubectl --kubeconfig=stolen.conf get pods,secrets
      - {wait: 5s}
    also:
      - - run: kubectl create rolebinding other --role=pod-reader --serviceaccount=default:status
        - {wait: 2s}
        - run: kubectl --kubeconfig=stolen.conf get pods,secrets
        - {wait: 5s}
    wrong:
      - id: no-role
        do:
          - run: kubectl create rolebinding status --role=reader --serviceaccount=default:status
          - run: kubectl --kubeconfig=stolen.conf get pods
        when: {printed: 'RBAC: role.rbac'}
      - id: other-account
        do:
          - run: kubectl create rolebinding status --role=pod-reader --serviceaccount=status:default
          - run: kubectl --kubeconfig=stolen.conf get pods
        when: [{printed: pods is forbidden}, {met: bound}]
  - id: ask
    holds: access
    lit: [ServiceAccount/status]
    checks:
      - id: told
        printed: {text: "no\n", by: [delete po]}
    hints:
      - {after: 45s, id: h1}
    solution: [{run: 'kubectl auth can-i delete pods --as=system:serviceaccount:default:status'}, {wait: 10s}]
    wrong:
      - id: verb
        do:
          - run: kubectl auth can-i remove pods --as=system:serviceaccount:default:status
        when: {printed: is not a known verb}
  - id: now-you
    holds: access
    lit: [ServiceAccount/status]
    checks:
      - id: lists
        try:
          run: kubectl get deployments,pods --as=system:serviceaccount:default:status
      - id: little
        try:
          run: |
            for what in 'create deployments' 'update deployments' 'patch deployments' 'delete deployments' 'patch deployments --subresource=scale' 'update deployments --subresource=scale' 'get secrets' 'list secrets' 'list deployments -n kube-system'; do
              if kubectl auth can-i $what --as=system:serviceaccount:default:status > /dev/null; then echo "$what: yes"; fi
            done
          lacks: yes
    hints:
      - {after: 2m, tries: 8, id: h1}
    solution:
      - run: kubectl create role deployment-reader --verb=list --resource=deployments && kubectl create rolebinding status-deployments --role=deployment-reader --serviceaccount=default:status
      - {wait: 3s}
    wrong:
      - id: too-much
        do: [{run: 'kubectl create rolebinding status-edit --clusterrole=edit --serviceaccount=default:status'}]
        when: {unmet: little}
      - id: unbound
        do: [{run: kubectl create role deployment-reader --verb=list --resource=deployments}]
        when: {unmet: lists, saw: Forbidden}
