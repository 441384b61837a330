format: 1
id: operators
k8s: '1.36'
minutes: 9
needs: [apply-journey]
covers: [CustomResourceDefinition, custom resource, operator, owner reference, garbage collection, finalizer]
docs: concepts/extend-kubernetes/operator/
setup:
  cluster: default
  seed: 39
steps:
  - id: recall
    picture: machines
    reveals: loop
    lit: [m-k8s/kube-controller-manager, Deployment/kube-system/coredns]
    opens: [m-k8s/kube-controller-manager]
    ask: {options: [once, loop], answer: loop}
  - id: define
    picture: manifest
    manifest: website-crd.yaml
    marks: ['names:', 'copies:']
    checks:
      - {id: defined, object: {kind: CustomResourceDefinition, name: websites.example.com}, for: 1s}
    solution: [{apply: website-crd.yaml}, {wait: 10s}]
    wrong:
      - id: no-type
        do: [{apply: cats.yaml}]
        when: {printed: no matches for kind}
  - id: predict
    picture: manifest
    manifest: cats.yaml
    ask: {options: [two, none], answer: none, shown-by: create}
  - id: create
    picture: apps
    reveals: write
    lit: [Website/cats]
    manifest: cats.yaml
    marks: ['copies:']
    checks:
      - {id: stored, object: {kind: Website, namespace: default, name: cats}}
    hints:
      - {after: 45s, id: h1}
    solution: [{apply: cats.yaml}, {wait: 10s}]
    wrong:
      - id: definition
        do: [{apply: website-crd.yaml}]
        when: {printed: {text: customresourcedefinition, by: apply}}
      - id: subcommand
        do: [{run: kubectl create website cats}]
        when: {printed: {text: [error, Error], by: create website}}
  - id: operator
    lit: [Deployment/operator, Website/cats, Deployment/cats]
    manifest: operator.yaml
    marks: ['kubectl scale']
    checks:
      - {id: two, pods: {selector: app=cats, mark: ready, count: 2}}
      - {id: running, ready: {deployment: operator}, hold: true}
    solution: [{apply: operator.yaml}, {wait: 60s}]
    wrong:
      - id: by-hand
        do: [{run: 'kubectl create deployment cats --image=nginx:1.27 --replicas=2'}]
        when: [{object: {kind: Deployment, name: cats}}, {object: {kind: Deployment, name: operator, exists: false}}]
  - id: repair
    reveals: timeline
    lanes: [cats]
    lit: [Deployment/operator, Website/cats, Deployment/cats]
    checks:
      - {id: deleted, object: {kind: Deployment, namespace: default, name: cats, exists: false}}
      - {id: back, repaired: {selector: app=cats, count: 2}}
      - {id: stays, never: {object: {kind: Website, name: cats, exists: false}}}
      - {id: operator, ready: {deployment: operator}, hold: true, meter: false}
    hints:
      - {after: 45s, id: h1}
    solution: [{run: kubectl delete deployment cats}, {wait: 40s}]
    wrong:
      - id: website
        do: [{run: kubectl delete website cats}]
        when: {object: {kind: Website, name: cats, exists: false}}
      - id: pods
        do: [{run: kubectl delete pods -l app=cats}]
        when: [{printed: {text: deleted, by: delete po}}, {unmet: deleted}]
      - id: no-operator
        do: [{run: kubectl delete deployment operator}]
        when: {object: {kind: Deployment, name: operator, exists: false}}
  - id: now-you
    lit: [Deployment/operator, Website/dogs, Deployment/dogs]
    checks:
      - {id: three, ready: {deployment: dogs, count: 3}}
      - id: returns
        try:
          run: |
            kubectl delete deployment dogs > /dev/null
            sleep 20
            kubectl get deployment dogs
          has: 3/3
    hints:
      - {after: 2m, tries: 8, id: h1}
    solution:
      - run: |-
          kubectl apply -f - <<'EOF'
          apiVersion: example.com/v1
          kind: Website
          metadata:
            name: dogs
          spec:
            copies: 3
          EOF
      - {wait: 60s}
    wrong:
      - id: by-hand
        do: [{run: 'kubectl create deployment dogs --image=nginx:1.27 --replicas=3'}]
        when: [{object: {kind: Deployment, name: dogs}}, {object: {kind: Website, name: dogs, exists: false}}]
      - id: field
        do: [{run: 'sed ''s/cats/dogs/; s/copies: 2/replicas: 3/'' cats.yaml | kubectl apply -f -'}]
        when: {printed: [spec.replicas, spec.copies]}
      - id: count
        do: [{run: sed 's/cats/dogs/' cats.yaml | kubectl apply -f -}]
        when:
          - {printed: {text: [website.example.com/dogs created, scaled]}}
          - {object: {kind: Deployment, name: dogs, replicas: '!=3'}}
      - id: same-name
        do: [{run: 'sed ''s/copies: 2/copies: 3/'' cats.yaml | kubectl apply -f -'}]
        when: [{printed: cats configured}, {object: {kind: Website, name: dogs, exists: false}}]
