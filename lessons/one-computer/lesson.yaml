format: 1
id: one-computer
k8s: '1.36'
minutes: 10
needs: [expose]
covers: [self-healing, workload, worker]
docs: concepts/architecture/self-healing/
setup:
  cluster: default
  seed: 1
  # CoreDNS starts out on the control plane node. If it stayed, powering that node off would
  # suggest that traffic flows through the control plane.
  do:
    - run: kubectl rollout restart deployment coredns -n kube-system
    - wait: 30s
steps:
  - id: recall
    picture: manifest
    manifest: web.yaml
    marks: ['name: web']
    draws: machines
    ask: {options: [pod, deployment, service], answer: service}
  - id: predict
    picture: machines
    manifest: web.yaml
    marks: ['replicas:']
    ask: {options: [master, one, spread], answer: spread, shown-by: apply}
  - id: apply
    picture: machines
    lit: [app=web]
    manifest: web.yaml
    marks: ['replicas:', 'image:']
    checks:
      - {id: ready, ready: {deployment: web, count: 3}}
      - {id: spread, placed: {selector: app=web, nodes: '>=2'}}
    hints:
      - {after: 30s, id: h1}
    solution: [{apply: web.yaml}, {wait: 20s}]
    wrong:
      - id: standalone
        do: [{run: 'kubectl run web --image=nginx:1.27'}]
        when: [{pods: {names: [web]}}, {object: {kind: Deployment, name: web, exists: false}}]
  - id: use
    picture: service
    lit: [Service/web, Deployment/web]
    checks:
      - {id: flowing, http: {target: web.default, success: '>=99', seconds: 5}}
    solution: [{traffic: {target: web.default, rate: 10}}, {wait: 15s}]
    wrong:
      - id: outside
        do: [{run: curl web.default}]
        when: {printed: Could not resolve host}
  - id: more
    picture: machines
    lit: [app=web]
    checks:
      - {id: six, ready: {deployment: web, count: 6}}
    hints:
      - {after: 45s, id: h1}
    solution: [{run: kubectl scale deployment web --replicas=6}, {wait: 30s}]
    wrong:
      - id: total
        do: [{run: kubectl scale deployment web --replicas=9}]
        when:
          - {object: {kind: Deployment, name: web, replicas: '!=6'}}
          - {object: {kind: Deployment, name: web, replicas: '!=3'}}
      - id: service
        do: [{run: kubectl scale service web --replicas=6}]
        when: {ran: [scale service, scale svc]}
  - id: predict-plug
    picture: machines
    ask: {options: [all, none, some], answer: some, shown-by: plug}
  - id: plug
    picture: machines
    reveals: timeline
    lanes: [requests, web, workers]
    lit: [app=web, w*]
    checks:
      - {id: dark, machines: {role: worker, on: false, count: 1}, hold: true}
      - {id: served, http: {target: web.default, success: '>=99', seconds: 10}, while: dark, for: 10s}
      # The timeline needs some time after the replacement to show it.
      - {id: replaced, repaired: {selector: app=web, count: 2}, while: dark, for: 40s}
    hints:
      - {after: 45s, id: h1}
    solution: [{power-off: w2-k8s}, {wait: 460s}]
    also:
      - [{power-off: w1-k8s}, {wait: 460s}]
      - [{power-off: w3-k8s}, {wait: 460s}]
    wrong:
      - id: control-plane
        do: [{power-off: m-k8s}]
        when: {fault: {kind: power-off, on: master}}
      - id: too-many
        do: [{power-off: w1-k8s}, {power-off: w2-k8s}]
        when: {machines: {role: worker, on: false, count: '>=2'}}
      - id: no-failure
        do: [{run: kubectl cordon w2-k8s}]
        when:
          - {printed: {text: [cordoned, drained, deleted], lacks: [uncordoned]}}
          - {machines: {role: worker, on: false, count: 0}}
  - id: now-you
    picture: machines
    lit: [Deployment/blog, Service/blog]
    checks:
      - {id: spread, placed: {selector: app=blog, nodes: '>=2'}}
      - id: answers
        try:
          run: |
            kubectl delete pods -l app=blog --wait=false > /dev/null
            sleep 15
            from default app=visitor curl -sS -m 3 blog
          has: It works
    hints:
      - {after: 2m, tries: 8, id: h1}
    solution:
      - run: kubectl create deployment blog --image=httpd:2.4 --replicas=2
      - run: kubectl expose deployment blog --port=80
      - {wait: 30s}
    wrong:
      - id: standalone
        do: [{run: 'kubectl run blog --image=httpd:2.4'}]
        when: [{pods: {names: [blog]}}, {object: {kind: Deployment, name: blog, exists: false}}]
      - id: single
        do: [{run: 'kubectl create deployment blog --image=httpd:2.4'}]
        when: {object: {kind: Deployment, name: blog, replicas: 1}}
