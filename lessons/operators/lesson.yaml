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
    ask: {options: [once, loop], answer: loop}
  - id: define
    picture: terminal
    manifest: website-crd.yaml
    marks: ['names:', 'copies:']
    checks:
      - {id: defined, object: {kind: CustomResourceDefinition, name: websites.example.com}, for: 1s}
    solution: [{apply: website-crd.yaml}, {wait: 10s}]
  - id: predict
    picture: apps
    ask: {options: [two, none], answer: none, shown-by: create}
  - id: create
    picture: apps
    lit: [Website/cats]
    manifest: cats.yaml
    checks:
      - {id: stored, object: {kind: Website, name: cats}}
    hints:
      - {after: 45s, id: h1}
    solution: [{apply: cats.yaml}, {wait: 10s}]
  - id: operator
    lit: [Deployment/operator, Website/cats, Deployment/cats]
    manifest: operator.yaml
    marks: ['command:']
    checks:
      - {id: two, pods: {selector: app=cats, mark: ready, count: 2}}
      - {id: running, ready: {deployment: operator}, hold: true}
    solution: [{apply: operator.yaml}, {wait: 60s}]
  - id: repair
    lit: [Website/cats, Deployment/cats]
    checks:
      - {id: deleted, object: {kind: Deployment, name: cats, exists: false}}
      - {id: back, repaired: {selector: app=cats, count: 2}}
    hints:
      - {after: 45s, id: h1}
    solution: [{run: kubectl delete deployment cats}, {wait: 40s}]
  - id: now-you
    lit: [Website/*, Deployment/dogs]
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
