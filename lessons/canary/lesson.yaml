format: 1
id: canary
k8s: '1.36'
minutes: 7
needs: [expose, rollout]
covers: [canary, blue/green]
docs: concepts/workloads/management/
setup:
  cluster: default
  seed: 45
  apply: [shop.yaml]
  do:
    - {traffic: {target: shop.default, rate: 8}}
    - {wait: 3s}
  until: {pods: {mark: ready, count: 3}}
steps:
  - id: recall
    picture: machines
    draws: workers
    lit: [Service/shop, Deployment/blue]
    reveals: match
    ask: {options: [named, selected], answer: selected}
  - id: predict
    layer: labels
    lit: [Service/shop, Deployment/blue]
    manifest: shop.yaml
    marks: ['selector:']
    ask: {options: [none, quarter, half], answer: quarter, shown-by: canary}
  - id: canary
    picture: service
    lit: [Service/shop, Deployment/green]
    manifest: green.yaml
    marks: ['replicas:', 'labels:']
    checks:
      - {id: ready, ready: {deployment: green, count: 1}, for: 3s}
    solution: [{apply: green.yaml}, {wait: 30s}]
  - id: half
    picture: machines
    lit: [Service/shop, Deployment/blue, Deployment/green]
    checks:
      - {id: three, object: {kind: Deployment, namespace: default, name: green, summary: 3/3}}
      - {id: blue, ready: {deployment: blue, count: 3}, hold: true}
    hints:
      - {after: 45s, id: h1}
    solution: [{run: kubectl scale deployment green --replicas=3}, {wait: 30s}]
    wrong:
      - {stays-red: three, do: [{run: kubectl scale deployment green --replicas=4}, {wait: 30s}]}
      - id: too-few
        do:
          - run: kubectl scale deployment green --replicas=2
        when: [{object: {kind: Deployment, name: green, replicas: 2}}, {object: {kind: Deployment, name: blue, replicas: 3}}]
  - id: switch
    picture: service
    lit: [Service/shop, Deployment/green]
    manifest: green.yaml
    marks: ['labels:']
    checks:
      - {id: changed, printed: [shop selector updated, shop edited, shop configured, shop patched]}
      - {id: green, printed: 'Version: 2'}
      - id: only
        try:
          run: for n in $(seq 20); do curl -s -m 1 w1-k8s:30080 || true; done | grep Version | sort -u
          is: 'Version: 2.0.0'
    hints:
      - {after: 45s, id: h1}
    solution: [{run: kubectl set selector service shop version=green}, {wait: 2s}, {run: 'curl w1-k8s:30080'}, {wait: 10s}]
    wrong:
      - {stays-red: only, do: [{run: kubectl set selector service shop app=shop}]}
      - id: no-match
        do:
          - run: kubectl set selector service shop app=green
        when: {printed: {text: 'selector updated', by: 'app=green'}}
  - id: now-you
    picture: machines
    lit: [Service/shop, Deployment/blue, Deployment/green]
    checks:
      # Without the blue pods, even a rare green answer shows.
      - id: blue
        try:
          run: |
            ask() { for n in $(seq 6); do curl -s -m 1 w1-k8s:30080 || true; done; }
            { ask; kubectl scale deployment blue --replicas=0; sleep 3; ask; } | grep Version | sort -u
          is: 'Version: 1.0.0'
      - {id: kept, pods: {image: 'gcr.io/google-samples/hello-app:2.0', mark: ready, count: 3}, hold: true}
    hints:
      - {after: 2m, tries: 8, id: h1}
    solution: [{run: kubectl set selector service shop version=blue}, {wait: 10s}]
    wrong:
      - id: outnumbered
        stays-red: blue
        do:
          - run: kubectl set selector service shop app=shop
          - run: kubectl scale deployment blue --replicas=40
        when: {unmet: blue, saw: 'Version: 2'}
      - id: removed
        do: [{run: kubectl scale deployment green --replicas=0}]
        when: {object: {kind: Deployment, name: green, replicas: <3}}
