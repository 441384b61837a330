format: 1
id: rollout
k8s: '1.36'
minutes: 10
needs: [probes, images]
covers: [rolling update, rollout, rollback, SIGTERM, preStop, grace period]
docs: concepts/workloads/controllers/deployment/
setup:
  cluster: default
  seed: 8
  apply: [web.yaml]
  do:
    - {traffic: {target: web.default, rate: 10}}
    - {wait: 5s}
  until: {pods: {selector: app=web, mark: ready, count: 4}}
steps:
  - id: update
    picture: rollout
    reveals: timeline
    lanes: [requests, web]
    draws: workers
    lit: [Deployment/web]
    manifest: web.yaml
    marks: ['strategy:']
    checks:
      - {id: new, pods: {selector: app=web, mark: ready, image: 'nginx:1.28', count: 4}}
      - {id: served, never: {pods: {selector: app=web, mark: ready, count: <3}}}
    solution: [{run: 'kubectl set image deployment web nginx=nginx:1.28'}, {wait: 60s}]
  - id: predict
    picture: machines
    ask: {options: [down, serve, refused], answer: serve, shown-by: bad}
  - id: bad
    picture: machines
    lit: [Deployment/web]
    checks:
      - {id: stuck, pods: {selector: app=web, image: 'nginx:1.99', status: ImagePullBackOff, count: '>=1'}}
      - {id: served, pods: {selector: app=web, mark: ready, image: 'nginx:1.28', count: 3}, for: 10s, while: stuck}
      - id: history
        try:
          run: |
            kubectl rollout undo deployment web > /dev/null 2>&1
            kubectl get deployment web -o jsonpath='{..image}' | grep -q nginx:1.28 || { tell between; exit 1; }
    hints:
      - {after: 45s, id: h1}
    solution: [{run: 'kubectl set image deployment web nginx=nginx:1.99'}, {wait: 60s}]
    wrong:
      - id: container
        do:
          - run: kubectl set image deployment web web=nginx:1.99
        when: {printed: 'unable to find container'}
      # Any other revision would also be the one that the next step rolls back to.
      - id: other-image
        do:
          - run: kubectl set image deployment web nginx=1.99
        when:
          - {printed: {text: image updated, by: set image}}
          - {not: {ran: '=nginx:1.99'}}
      - id: replaced
        do:
          - run: kubectl set image deployment web nginx=nginx:1.27
          - {wait: 30s}
          - run: kubectl set image deployment web nginx=nginx:1.99
        when: {pods: {selector: app=web, image: 'nginx:1.28', count: <3}}
  - id: undo
    reveals: timeline
    lit: [Deployment/web]
    checks:
      - {id: four, pods: {selector: app=web, mark: ready, image: 'nginx:1.28', count: 4}}
      - {id: clean, pods: {selector: app=web, mark: failing, count: 0}, while: four}
    hints:
      - {after: 45s, id: h1}
    solution: [{run: kubectl rollout undo deployment web}, {wait: 60s}]
    wrong:
      - id: restarted
        do:
          - run: kubectl rollout restart deployment web
        when: {printed: {text: 'restarted', by: 'rollout restart'}}
  - id: stop
    picture: shutdown
    holds: annotated/lifecycle
    lit: [Service/web, Deployment/web]
    manifest: prestop.yaml
    marks: ['lifecycle:']
    checks:
      - {id: new, repaired: {selector: app=web, count: 4}}
      - id: serves
        try:
          run: |
            pod=$(kubectl get pods -l app=web --sort-by=.metadata.creationTimestamp -o name | tail -1)
            kubectl delete $pod --wait=false > /dev/null
            sleep 2
            kubectl exec $pod -- curl -sSI localhost | head -1
          has: 200 OK
    solution: [{run: kubectl patch deployment web --patch-file prestop.yaml}, {wait: 60s}]
    wrong:
      - {stays-red: serves, do: [{run: kubectl rollout restart deployment web}, {wait: 20s}]}
  - id: now-you
    picture: timeline
    lit: [Deployment/web]
    checks:
      - {id: new, pods: {selector: app=web, mark: ready, image: 'nginx:1.27', count: '>=4'}}
      - {id: served, never: {pods: {selector: app=web, mark: ready, count: <4}}}
    hints:
      - {after: 2m, tries: 8, id: h1}
    demo:
      - edit: web.yaml
        replace:
          'maxUnavailable: 1': 'maxUnavailable: 0'
      - apply: web.yaml
    solution:
      - run: 'sed -i ''s/maxUnavailable:.*/maxUnavailable: 0/'' web.yaml && kubectl apply -f web.yaml'
      - {wait: 90s}
    wrong:
      - id: dipped
        do: [{apply: web.yaml}]
        when: {unmet: served}
