format: 1
id: limits
k8s: '1.36'
minutes: 9
needs: [probes]
covers: [resource request, limit, QoS class, OOMKilled, Pending, scheduler]
docs: concepts/configuration/manage-resources-containers/
setup:
  cluster: default
  seed: 36
steps:
  - id: recall
    picture: manifest
    manifest: review.yaml
    marks: ['readinessProbe:', 'livenessProbe:']
    ask: {options: [readiness, liveness], answer: liveness}
  - id: predict
    picture: machines
    draws: workers
    layer: resources
    manifest: big.yaml
    marks: ['replicas:', 'requests:']
    ask: {options: [four, three], answer: three, shown-by: request}
  - id: request
    picture: machines
    lit: [app=big, w*]
    manifest: big.yaml
    marks: ['resources:']
    checks:
      - {id: full, object: {kind: Deployment, namespace: default, name: big, summary: 3/4}}
    solution: [{apply: big.yaml}, {wait: 30s}]
  - id: reason
    picture: choice
    lit: [app=big]
    checks:
      - {id: found, shown: Insufficient cpu}
    hints:
      - {after: 45s, id: h1}
    solution: [{run: kubectl events --types=Warning}, {wait: 10s}]
  - id: limit
    picture: inside
    lit: [Deployment/hungry]
    manifest: hungry.yaml
    marks: ['resources:']
    checks:
      - {id: killed, pods: {selector: app=hungry, restarts: '>=1'}}
    solution: [{apply: hungry.yaml}, {wait: 60s}]
  - id: raise
    picture: machines
    lit: [Deployment/hungry]
    checks:
      - {id: calm, pods: {selector: app=hungry, mark: ready, restarts: =0}, for: 10s}
      - {id: capped, try: {run: 'kubectl get deployment hungry -o jsonpath={..limits}', has: memory}}
    hints:
      - {after: 45s, id: h1}
    solution: [{run: kubectl set resources deployment hungry --limits=memory=300Mi}, {wait: 60s}]
    wrong:
      - stays-red: capped
        do:
          - run: |-
              kubectl patch deployment hungry -p '{"spec":{"template":{"spec":{"containers":[{"name":"hungry","resources":null}]}}}}'
      - id: suffix
        do:
          - run: kubectl set resources deployment hungry --limits=memory=300MB
        when: {printed: ['quantities must match', 'unable to parse quantity']}
  - id: throttle
    picture: machines
    lit: [Pod/busy]
    manifest: busy.yaml
    marks: ['limits:']
    checks:
      - {id: alive, pods: {selector: app=busy, mark: ready, restarts: =0}, for: 20s}
    solution: [{apply: busy.yaml}, {wait: 60s}]
  - id: now-you
    picture: machines
    lit: [app=big, w*]
    checks:
      - {id: four, ready: {deployment: big, count: 4}}
      - id: one
        try:
          run: kubectl get deployment big -o jsonpath='cpu={..requests.cpu};'
          has: cpu=1;
    hints:
      - {after: 2m, tries: 8, id: h1}
    solution: [{run: kubectl set resources deployment big --requests=cpu=1}, {wait: 60s}]
    wrong:
      - id: fewer
        do: [{run: kubectl scale deployment big --replicas=3}]
        when: {object: {kind: Deployment, name: big, replicas: <4}}
      - id: unit
        do: [{run: kubectl set resources deployment big --requests=cpu=1m}, {wait: 40s}]
        when: {unmet: one, saw: m;}
