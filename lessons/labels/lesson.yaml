format: 1
id: labels
k8s: '1.36'
minutes: 6
needs: [first-manifest]
covers: [label, selector, annotation]
docs: concepts/overview/working-with-objects/labels/
setup:
  cluster: default
  seed: 43
  apply: [pods.yaml]
  until: {pods: {mark: ready, count: 5}}
steps:
  - id: show
    picture: labels
    draws: machines
    lit: [Pod/*]
    checks:
      - {id: listed, printed: app=web}
    solution: [{run: kubectl get pods --show-labels}, {wait: 10s}]
  - id: select
    lit: [env=prod]
    checks:
      - {id: chosen, printed: {text: cat, lacks: [bee, dog, elk]}}
    hints:
      - {after: 45s, id: h1}
    solution: [{run: kubectl get pods -l env=prod}, {wait: 10s}]
    wrong:
      - stays-red: chosen
        do:
          - run: kubectl get pods
          - wait: 2s
  - id: label
    lit: [env=prod, Pod/elk]
    checks:
      - {id: three, pods: {selector: env=prod, names: [ant, cat, elk], count: 3}}
    hints:
      - {after: 45s, id: h1}
    solution: [{run: kubectl label pod elk env=prod}, {wait: 10s}]
  - id: predict
    lit: [app=web, env=test]
    ask: {options: [one, four, five], answer: one, shown-by: both}
  - id: both
    lit: [app=web, env=test]
    checks:
      - {id: found, printed: {text: bee, lacks: [ant, cat, dog, elk]}}
    hints:
      - {after: 45s, id: h1}
    solution: [{run: 'kubectl get pods -l app=web,env=test'}, {wait: 10s}]
    wrong:
      - stays-red: found
        do:
          - run: kubectl get pods -l env=test
          - wait: 2s
  - id: now-you
    lit: [app=blog]
    checks:
      - {id: blog, pods: {selector: 'app=blog,owner=ann', count: 2}}
      - {id: only, pods: {selector: owner=ann, count: 2}, while: blog}
    hints:
      - {after: 2m, tries: 8, id: h1}
    solution: [{run: kubectl label pods -l app=blog owner=ann}, {wait: 10s}]
