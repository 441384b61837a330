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
    wrong:
      - id: plain
        do: [{run: kubectl get pods}]
        when: {printed: {text: RESTARTS, lacks: [LABELS]}}
  - id: select
    lit: [env=prod]
    checks:
      - {id: chosen, printed: {text: cat, by: prod, lacks: [bee, dog, elk]}}
    hints:
      - {after: 45s, id: h1}
    solution: [{run: kubectl get pods -l env=prod}, {wait: 10s}]
    wrong:
      - id: no-match
        do: [{run: kubectl get pods -l prod}]
        when: {printed: {text: No resources found, by: ' -l'}}
      - id: too-wide
        stays-red: chosen
        do:
          - run: kubectl get pods
          - wait: 2s
        when: [{printed: {text: [bee, dog, elk], by: get}}, {printed: RESTARTS}]
  - id: label
    lit: [env=prod, Pod/elk]
    checks:
      - {id: three, pods: {selector: env=prod, names: [ant, cat, elk], count: 3}}
      - {id: tests, pods: {selector: env=test, names: [bee, dog], count: 2}, hold: true, meter: false}
    hints:
      - {after: 45s, id: h1}
    solution: [{run: kubectl label pod elk env=prod}, {wait: 10s}]
    wrong:
      - id: other-pod
        do: [{run: kubectl label pod bee env=prod --overwrite}]
        when: {pods: {selector: env=prod, names: [bee, dog]}}
      - id: value
        do: [{run: kubectl label pod elk env=production}]
        when:
          - {printed: {text: [elk labeled, already has a value]}}
          - {pods: {names: [elk], selector: env=prod, count: 0}}
      - id: annotation
        do: [{run: kubectl annotate pod elk env=prod}]
        when: {printed: annotated}
  - id: predict
    lit: [app=web, env=test]
    ask: {options: [one, four, five], answer: one, shown-by: both}
  - id: both
    lit: [app=web, env=test]
    checks:
      - {id: found, printed: {text: bee, by: env, lacks: [ant, cat, dog, elk]}}
    hints:
      - {after: 45s, id: h1}
    solution: [{run: 'kubectl get pods -l app=web,env=test'}, {wait: 10s}]
    wrong:
      - id: one-label
        stays-red: found
        do:
          - run: kubectl get pods -l env=test
          - wait: 2s
        when: [{printed: {text: [ant, cat, dog, elk], by: get}}, {printed: RESTARTS}]
      - id: space
        do: [{run: kubectl get pods -l app=web env=test}]
        when: {printed: name cannot be provided when a selector}
  - id: now-you
    lit: [app=blog]
    checks:
      - {id: blog, pods: {selector: 'app=blog,owner=ann', count: 2}}
      - {id: only, pods: {selector: owner=ann, count: 2}, while: blog}
    hints:
      - {after: 2m, tries: 8, id: h1}
    solution: [{run: kubectl label pods -l app=blog owner=ann}, {wait: 10s}]
    wrong:
      - id: too-many
        do: [{run: kubectl label pods --all owner=ann}]
        when: {pods: {selector: 'app=web,owner=ann'}}
      - id: by-name
        do: [{run: kubectl label pod blog owner=ann}]
        when: {printed: '"blog" not found'}
      - id: no-match
        do: [{run: kubectl label pods -l owner=ann app=blog}]
        when: [{ran: label po}, {not: {printed: [labeled, error, Error]}}]
      - id: annotation
        do: [{run: kubectl annotate pods -l app=blog owner=ann}]
        when: {printed: annotated}
      - id: one-left
        do: [{run: kubectl label pod cat owner=ann}]
        when: [{printed: labeled}, {pods: {selector: 'app=blog,owner=ann', count: 1}}]
