# This app needs 45 seconds to start. Does its
# liveness probe wait that long?
# 1. Apply this, and send visitors to hello.
# 2. Watch its restarts for two minutes.
# 3. Uncomment the startup probe, and apply.
# 4. Repeat step 2, and compare.
apiVersion: apps/v1
kind: Deployment
metadata: {name: hello}
spec:
  replicas: 1
  selector:
    matchLabels: {app: hello}
  template:
    metadata:
      labels: {app: hello}
      annotations:
        stand-in.terrarium/listens-after: 45s
    spec:
      containers:
      - name: web
        image: example.com/hello:1
        ports: [{containerPort: 80}]
        lifecycle: {preStop: {sleep: {seconds: 5}}}
        readinessProbe: {httpGet: {port: 80}, periodSeconds: 2}
        livenessProbe: {httpGet: {port: 80}}
        # startupProbe: {httpGet: {port: 80}, periodSeconds: 2, failureThreshold: 60}
---
apiVersion: v1
kind: Service
metadata: {name: hello}
spec:
  selector: {app: hello}
  ports: [{port: 80}]
