# Does a rolling update lose requests?
# 1. Apply this, and send 30 visitors a second to
#    hello.
# 2. kubectl rollout restart deployment hello
# 3. Uncomment lifecycle, and apply. The old pods
#    don't have it, so this still loses requests.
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
      containers:
      - name: web
        image: example.com/hello:1
        ports: [{containerPort: 80}]
        # lifecycle: {preStop: {sleep: {seconds: 5}}}
---
apiVersion: v1
kind: Service
metadata: {name: hello}
spec:
  selector: {app: hello}
  ports: [{port: 80}]
