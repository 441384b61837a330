format: 1
id: on-call
k8s: '1.36'
minutes: 9
needs: [placement, broken-kubelet]
covers: [event, cordon, taint]
docs: tasks/debug/debug-application/debug-pods/
setup:
  cluster: default
  seed: 30
  apply: [web.yaml]
  do:
    - one-of:
        - run: kubectl cordon w1-k8s w2-k8s w3-k8s
        - run: kubectl taint node w1-k8s w2-k8s w3-k8s repair:NoSchedule
        - run: kubectl cordon w1-k8s && kubectl taint node w2-k8s w3-k8s repair:NoSchedule
    - {wait: 2s}
    - one-of:
        - run: kubectl set image deployment web nginx=ngnix:1.27
        - run: kubectl set image deployment web nginx=nginx:12.7
        - run: kubectl create configmap settings --from-literal=A=1 && kubectl set env deployment web --from=configmap/settings && kubectl delete configmap settings
    - one-of:
        - run: kubectl set selector service web app=wbe
        - run: kubectl patch service web -p '{"spec":{"ports":[{"port":80,"targetPort":8080}]}}'
        - run: kubectl set selector service web app=web-old
    - {traffic: {target: web.default, rate: 5}}
    - {wait: 15s}
  until: {pods: {selector: app=web, node: none, count: 3}}
steps:
  - id: recall
    picture: machines
    opens: []
    ask: {options: [image, node], answer: node}
  - id: look
    picture: choice
    lit: [app=web]
    problems: false
    checks:
      - {id: found, shown: nodes are available}
    solution: [{run: kubectl events --types=Warning}, {wait: 5s}]
  - id: nodes
    excerpt: ['Taints:', 'Unschedulable:']
    picture: machines
    draws: workers
    lit: [w*, app=web]
    problems: false
    checks:
      - {id: placed, pods: {selector: app=web, not-node: none, count: 3}}
    hints:
      - {after: 30s, tries: 3, id: h1}
      - {after: 60s, tries: 5, id: h2}
    solution:
      - one-of:
          - run: kubectl uncordon w1-k8s w2-k8s w3-k8s
          - run: kubectl taint node w1-k8s w2-k8s w3-k8s repair-
          - run: kubectl uncordon w1-k8s; kubectl taint node w2-k8s w3-k8s repair-
      - {wait: 30s}
  - id: image
    picture: machines
    holds: change
    lit: [Deployment/web]
    problems: false
    checks:
      - {id: ready, pods: {selector: app=web, mark: ready, count: 3}}
    hints:
      - {after: 30s, tries: 3, id: h1}
      - {after: 60s, tries: 5, id: h2}
    solution: [{run: kubectl rollout undo deployment web}, {wait: 60s}]
    also:
      - [{run: 'kubectl set image deployment web nginx=nginx:1.27'}, {wait: 60s}]
    wrong:
      - id: no-logs
        do:
          - run: kubectl logs deploy/web
        when: {printed: {text: 'waiting to start', by: 'logs'}}
  - id: predict
    picture: loop
    lit: [Deployment/web]
    problems: false
    ask: {options: [pods, users], answer: users}
  - id: now-you
    picture: apps
    holds: change
    lit: [Service/web, Deployment/web]
    checks:
      - {id: well, http: {target: web.default, success: '>=99', seconds: 5}}
      - id: own
        try:
          run: |
            kubectl scale deployment web --replicas=0 > /dev/null
            sleep 5
            kubectl get endpointslices -l kubernetes.io/service-name=web -o jsonpath='endpoints: {..targetRef.name}'
          is: 'endpoints:'
    hints:
      - {after: 2m, tries: 8, id: h1}
      - {after: 4m, tries: 16, id: h2}
    solution: [{apply: web.yaml}, {wait: 40s}]
    wrong:
      - id: restarted
        do: [{run: kubectl rollout restart deployment web}]
        when: [{printed: {text: [restarted, deleted], by: [restart, delete po]}}, {unmet: well}]
      # A stand-in answers.
      - stays-red: own
        do:
          - run: kubectl run stand-in --image=nginx:1.27
          - run: kubectl patch service web -p '{"spec":{"selector":{"app":null,"run":"stand-in"},"ports":[{"port":80,"targetPort":80}]}}'
