format: 1
id: admission
k8s: '1.36'
minutes: 9
needs: [refused]
covers: [admission, LimitRange, webhook, admission controller]
docs: reference/access-authn-authz/admission-controllers/
setup:
  cluster: default
  seed: 51
steps:
  - id: defaults
    picture: machines
    holds: request
    lit: [m-k8s/kube-apiserver, Pod/plain]
    manifest: defaults.yaml
    marks: ['limits:']
    checks:
      - {id: range, object: {kind: LimitRange, namespace: default, name: defaults}}
      - {id: ready, pods: {selector: run=plain, mark: ready}}
      - id: after
        try:
          run: kubectl get pod plain -o yaml | grep -q 128Mi || { tell older; exit 1; }
    solution: [{run: 'kubectl apply -f defaults.yaml && kubectl run plain --image=nginx:1.27'}, {wait: 30s}]
    wrong:
      - id: too-early
        do: [{run: 'kubectl run plain --image=nginx:1.27'}]
        when: [{pods: {names: [plain]}}, {object: {kind: LimitRange, name: defaults, exists: false}}]
  - id: changed
    picture: terminal
    draws: workers
    layer: resources
    opens: [Pod/plain]
    checks:
      - {id: limit, shown: ['memory:  128Mi', 'memory: 128Mi']}
    hints:
      - {after: 45s, id: h1}
    solution: [{run: kubectl describe pod plain | grep -A 1 -e Limits -e QoS}, {wait: 10s}]
    wrong:
      - id: summary
        do: [{run: kubectl get pod plain}]
        when: {printed: RESTARTS}
      - id: range
        do: [{run: kubectl describe limitrange defaults}]
        when: [{ran: [limitrange, limits, defaults.yaml]}, {not: {printed: [error, Error]}}]
      - id: too-early
        do:
          - {run: kubectl delete limitrange defaults}
          - {run: kubectl delete pod plain --now}
          - {run: 'kubectl run plain --image=nginx:1.27'}
          - {run: kubectl describe pod plain}
        when: {printed: BestEffort}
      - id: filtered
        do:
          - run: kubectl get pod plain | grep -A 1 -e Limits -e QoS
        when: [{ran: get po}, {ran: Limits}]
  - id: policy
    picture: request
    draws: programs
    layer: status
    lit: [m-k8s/kube-apiserver]
    manifest: policy.yaml
    marks: ['resources:', 'validations:']
    checks:
      - {id: refused, printed: denied request}
    hints:
      - {after: 45s, id: h1}
    solution: [{apply: policy.yaml}, {wait: 2s}, {run: 'kubectl run newest --image=nginx:latest'}, {wait: 10s}]
    wrong:
      - id: no-policy
        do: [{run: 'kubectl run newest --image=nginx:latest'}]
        when: [{pods: {names: [newest]}}, {objects: {kind: ValidatingAdmissionPolicy, namespace: '', count: 0}}]
      - id: allowed
        do: [{apply: policy.yaml}, {wait: 2s}, {run: 'kubectl run newest --image=nginx:1.27'}]
        when: [{pods: {names: [newest]}}, {pods: {names: [newest], image: 'nginx:latest', count: 0}}]
  - id: predict
    picture: manifest
    manifest: policy.yaml
    marks: ['resources:', 'validations:']
    ask: {options: [refused, empty, runs], answer: empty, shown-by: deployment}
  - id: deployment
    picture: apps
    holds: request/refused
    lit: [Deployment/blog]
    checks:
      - {id: told, printed: FailedCreate}
    solution:
      - run: kubectl create deployment blog --image=nginx:latest
      - {wait: 2s}
      - run: kubectl events --types=Warning
      - {wait: 10s}
    wrong:
      - id: no-pod
        do: [{run: 'kubectl create deployment blog --image=nginx:latest'}, {run: kubectl get pods}]
        when:
          - {ran: [get po, describe po, logs]}
          - {object: {kind: Deployment, name: blog}}
          - {pods: {selector: app=blog, count: 0}}
  - id: webhook
    picture: manifest
    manifest: webhook.yaml
    marks: ['clientConfig:', 'objectSelector:']
    ask: {options: [pass, refused, wait], answer: refused, shown-by: unreachable}
  - id: unreachable
    picture: request
    lit: [m-k8s/kube-apiserver]
    checks:
      - {id: called, printed: failed calling webhook}
    solution: [{apply: webhook.yaml}, {wait: 2s}, {run: 'kubectl run checked --image=nginx:1.27'}, {wait: 15s}]
    wrong:
      - id: too-early
        do: [{run: 'kubectl run checked --image=nginx:1.27'}]
        when: {pods: {names: [checked]}}
  - id: now-you
    picture: apps
    holds: change/deployments
    lit: [Deployment/blog]
    checks:
      - {id: ready, ready: {deployment: blog, count: '>=1'}}
      - id: policy
        try:
          run: kubectl run trial --image=nginx:latest
          exit: 1
          has: denied request
      - id: again
        try:
          run: |
            kubectl delete pods -l app=blog > /dev/null
            sleep 2
            kubectl rollout status deployment blog --timeout=30s
    hints:
      - {after: 2m, tries: 8, id: h1}
    solution: [{run: 'kubectl set image deployment blog nginx=nginx:1.27'}, {wait: 40s}]
    wrong:
      - id: weakened
        do: [{run: kubectl delete -f policy.yaml}]
        when: {objects: {kind: ValidatingAdmissionPolicyBinding, namespace: '', count: 0}}
      - id: retried
        do: [{run: kubectl rollout restart deployment blog}]
        when: [{printed: {text: [restarted, scaled]}}, {pods: {selector: app=blog, count: 0}}]
      - id: standalone
        do: [{run: 'kubectl run blog --image=nginx:1.27'}]
        when: [{pods: {names: [blog]}}, {pods: {selector: app=blog, count: 0}}]
      # The policy is away for a moment.
      - stays-red: again
        do:
          - run: kubectl delete -f policy.yaml
          - wait: 3s
          - run: kubectl rollout restart deployment blog
          - wait: 20s
          - apply: policy.yaml
      - id: no-tag
        do: [{run: kubectl set image deployment blog nginx=nginx}]
        when: [{printed: {text: image updated, by: set image}}, {not: {ran: ':'}}]
