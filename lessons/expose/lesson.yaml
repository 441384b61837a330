format: 1
id: expose
k8s: '1.36'
minutes: 9
needs: [declare]
covers: [Service, ClusterIP, NodePort, LoadBalancer, endpoint, targetPort]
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
      - {id: there, object: {kind: Service, namespace: default, name: web, summary: 80/TCP}, for: 2s}
    solution: [{run: kubectl expose deployment web --port=80}, {wait: 10s}]
    wrong:
      - id: port
        do: [{run: kubectl expose deployment web --port=8080}]
        when:
          - {object: {kind: Service, name: web}}
          - {object: {kind: Service, name: web, summary: 80/TCP, exists: false}}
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
      - {id: answered, printed: {text: [200 OK, Welcome to nginx], by: [web, '10.']}}
    hints:
      - {after: 45s, id: h1}
    solution: [{run: kubectl exec deploy/client -- curl -sI web}, {wait: 10s}]
    wrong:
      - id: outside
        do: [{run: curl -I web}]
        when: [{printed: Could not resolve host}, {not: {ran: exec}}]
      - id: no-name
        do: [{run: kubectl exec deploy/client -- curl -sI service/web}]
        when: {printed: exit code 6}
      - id: localhost
        do: [{run: kubectl exec deploy/client -- curl -sI localhost}]
        when: {printed: {text: 200 OK, by: [localhost, 127.0.0.1]}}
  - id: wrong
    holds: path
    lit: [Service/api, Deployment/api]
    problems: false
    manifest: api-service.yaml
    marks: ['selector:', 'ports:']
    checks:
      - {id: there, object: {kind: Service, namespace: default, name: api}}
      - {id: refused, printed: exit code 7}
    solution: [{apply: api-service.yaml}, {wait: 2s}, {run: kubectl exec deploy/client -- curl -sS api}, {wait: 10s}]
    wrong:
      - id: no-service
        do: [{run: kubectl exec deploy/client -- curl -sS api}]
        when: [{printed: exit code 6}, {unmet: there}]
  - id: endpoints
    excerpt: ['Selector:', 'TargetPort:']
    picture: service
    lit: [Service/api, Deployment/api]
    problems: false
    checks:
      - {id: read, printed: {text: 'Endpoints:', by: api}}
    hints:
      - {after: 45s, id: h1}
    solution: [{run: kubectl describe service api}, {wait: 10s}]
    wrong:
      - id: other-service
        do: [{run: kubectl describe service web}]
        when: {printed: 'Endpoints:'}
      - id: other-kind
        do: [{run: kubectl describe deployment api}]
        when: {printed: {text: 'Events:', by: describe}}
      - id: summary
        do: [{run: kubectl get service api}]
        when: {printed: CLUSTER-IP}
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
    wrong:
      - id: client-port
        do: [{run: 'sed -i ''s/ port: 80/ port: 8080/'' api-service.yaml && kubectl apply -f api-service.yaml'}]
        when: {object: {kind: Service, name: api, summary: 8080/TCP}}
      - id: pod-port
        do: [{run: 'kubectl exec deploy/client -- curl -sS -m 2 api:8080'}]
        when: {printed: {text: exit code, by: 'api:8080'}}
      - id: refused
        do: [{run: kubectl exec deploy/client -- curl -sS api}]
        when: {printed: {text: exit code 7, by: api}}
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
      - id: no-service
        do: [{run: 'curl -I w1-k8s:30080'}]
        when: [{printed: {text: 'curl: ('}}, {object: {kind: Service, name: public, exists: false}}]
      - id: service-port
        do: [{apply: public.yaml}, {run: 'curl -I w1-k8s:80'}]
        when: [{printed: Failed to connect}, {not: {printed: '30080'}}]
      - id: inside
        stays-red: answered
        do:
          - run: kubectl exec deploy/client -- curl -sI web
          - wait: 3s
        when: {printed: {text: 200 OK, by: exec}}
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
      - {id: web, kept: {kind: Service, name: web, fields: [spec.selector]}}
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
    wrong:
      - id: no-type
        do: [{run: 'sed ''s/targetPort:.*/&\n      nodePort: 30090/'' api-service.yaml | kubectl apply -f -'}]
        when: {printed: may not be used when}
      - id: as-port
        do: [{run: 'sed ''s/ port: 80/ port: 30090/'' api-service.yaml | kubectl apply -f -'}]
        when: {object: {kind: Service, name: api, summary: 30090/TCP}}
      - id: random-port
        do: [{run: 'kubectl patch service api -p ''{"spec":{"type":"NodePort"}}'''}]
        when:
          - {object: {kind: Service, name: api, summary: NodePort}}
          - {object: {kind: Service, name: api, summary: '80:30090/TCP', exists: false}}
      - id: web-pods
        do: [{run: sed 's/30080/30090/' public.yaml | kubectl apply -f -}]
        when: {unmet: outside, saw: [nginx, </html>]}
