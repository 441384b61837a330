# What does the Recreate strategy cost?
# 1. Apply this, and send visitors to hello.
# 2. kubectl rollout restart deployment hello
# 3. Change Recreate to RollingUpdate, and apply.
# 4. Repeat step 2, and compare.
apiVersion: apps/v1
kind: Deployment
metadata: {name: hello}
spec:
  replicas: 3
  strategy:
    type: Recreate
    rollingUpdate: null
  selector:
    matchLabels: {app: hello}
  template:
    metadata:
      labels: {app: hello}
      annotations:
        stand-in.terrarium/listens-after: 10s
    spec:
      containers:
      - name: web
        image: example.com/hello:1
        ports: [{containerPort: 80}]
        lifecycle: {preStop: {sleep: {seconds: 5}}}
        readinessProbe: {httpGet: {port: 80}, periodSeconds: 2}
---
apiVersion: v1
kind: Service
metadata: {name: hello}
spec:
  selector: {app: hello}
  ports: [{port: 80}]
