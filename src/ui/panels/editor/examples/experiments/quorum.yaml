# Does an app need the control plane? Use a cluster
# with three masters.
# 1. Apply this, and send visitors to hello.
# 2. Power off two masters. Wait two minutes, then
#    power them on.
# 3. Power off two masters again, and also a worker.
#    What removes its pod from the Service?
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
