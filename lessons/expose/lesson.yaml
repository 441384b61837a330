format: 1
id: expose
k8s: '1.36'
minutes: 9
needs: [declare]
covers: [Service, ClusterIP, NodePort, LoadBalancer, endpoint, targetPort, port-forward]
docs: concepts/services-networking/service/
setup:
  cluster: default
  seed: 44
  apply: [apps.yaml]
  until: {pods: {mark: ready, count: 4}}
steps:
  - id: recall
    picture: machines
    opens: [Deployment/web]
    draws: machines
    ask: {options: [names, labels, images], answer: labels}
  - id: create
    picture: machines
    layer: labels
    lit: [Service/web, Deployment/web]
    checks:
      - {id: there, object: {kind: Service, name: web, summary: 80/TCP}, for: 2s}
    solution: [{run: kubectl expose deployment web --port=80}, {wait: 10s}]
    wrong:
      - stays-red: there
        do:
          - run: kubectl expose deployment web --port=8
          - wait: 10s
          - run: kubectl delete service web
          - wait: 2s
  - id: call
    layer: network
    holds: path
    lit: [Deployment/client, Service/web, Deployment/web]
    checks:
      - {id: answered, printed: {text: [200 OK, Welcome to nginx], by: client}}
    hints:
      - {after: 45s, id: h1}
    solution: [{run: kubectl exec deploy/client -- curl -sI web}, {wait: 10s}]
  - id: wrong
    holds: path
    lit: [Service/api, Deployment/api]
    problems: false
    manifest: api-service.yaml
    marks: ['selector:', 'ports:']
    checks:
      - {id: there, object: {kind: Service, name: api}}
      - {id: refused, printed: exit code 7}
    solution: [{apply: api-service.yaml}, {wait: 2s}, {run: kubectl exec deploy/client -- curl -sS api}, {wait: 10s}]
  - id: endpoints
    picture: service
    lit: [Service/api, Deployment/api]
    problems: false
    checks:
      - {id: read, printed: {text: 'Endpoints:', by: api}}
    hints:
      - {after: 45s, id: h1}
    solution: [{run: kubectl describe service api}, {wait: 10s}]
  - id: port
    picture: machines
    holds: path
    lit: [Service/api, Deployment/api]
    manifest: api-service.yaml
    marks: ['targetPort:']
    checks:
      - {id: answered, printed: 'Hostname: api'}
    hints:
      - {after: 45s, id: h1}
    demo:
      - edit: api-service.yaml
        replace:
          'targetPort: 80': 'targetPort: 8080'
      - apply: api-service.yaml
      - wait: 2s
      - run: kubectl exec deploy/client -- curl -sS api
    solution:
      - run: 'sed -i ''s/targetPort:.*/targetPort: 8080/'' api-service.yaml && kubectl apply -f api-service.yaml'
      - {wait: 2s}
      - run: kubectl exec deploy/client -- curl -sS api
      - {wait: 10s}
  - id: outside
    holds: path
    lit: [Service/public, Deployment/web]
    manifest: public.yaml
    marks: ['type:', 'nodePort:']
    checks:
      - {id: answered, printed: {text: [200 OK, Welcome to nginx], by: '30080'}}
    hints:
      - {after: 45s, id: h1}
    solution: [{apply: public.yaml}, {wait: 2s}, {run: 'curl -I w1-k8s:30080'}, {wait: 10s}]
    wrong:
      - stays-red: answered
        do:
          - run: kubectl exec deploy/client -- curl -sI web
          - wait: 3s
  - id: now-you
    lit: [Deployment/api, Service/api]
    checks:
      - id: outside
        try:
          run: curl -sS -m 2 w2-k8s:30090
          has: 'Hostname: api'
      - id: inside
        try:
          run: kubectl exec deploy/client -- curl -sS -m 2 api
          has: 'Hostname: api'
    hints:
      - {after: 2m, tries: 8, id: h1}
    demo:
      - edit: api-service.yaml
        replace:
          'spec:': "spec:\n  type: NodePort"
          'targetPort: 80': "targetPort: 8080\n      nodePort: 30090"
      - apply: api-service.yaml
    solution:
      - run: |-
          kubectl apply -f - <<'EOF'
          apiVersion: v1
          kind: Service
          metadata:
            name: api
          spec:
            type: NodePort
            selector:
              app: api
            ports:
              - port: 80
                targetPort: 8080
                nodePort: 30090
          EOF
      - {wait: 3s}
