# Do three replicas help if they share a node?
# 1. Apply this, and send visitors to hello.
# 2. Power off a worker. Skip ahead until hello
#    recovers, then power the worker on.
# 3. Change podAffinity to podAntiAffinity, and
#    apply.
# 4. Repeat step 2, and compare.
apiVersion: apps/v1
kind: Deployment
metadata: {name: hello}
spec:
  replicas: 3
  selector:
    matchLabels: {app: hello}
  template:
    metadata:
      labels: {app: hello}
    spec:
      affinity:
        podAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - weight: 100
            podAffinityTerm:
              topologyKey: kubernetes.io/hostname
              labelSelector: {matchLabels: {app: hello}}
              matchLabelKeys: [pod-template-hash]
      containers:
      - name: web
        image: example.com/hello:1
        ports: [{containerPort: 80}]
        lifecycle: {preStop: {sleep: {seconds: 5}}}
---
apiVersion: v1
kind: Service
metadata: {name: hello}
spec:
  selector: {app: hello}
  ports: [{port: 80}]
