# Can maintenance take down both replicas?
# 1. Apply this, and send visitors to hello.
# 2. Drain the two nodes that run hello, one right
#    after the other. Then uncordon them, and
#    spread the pods out again with
#    kubectl rollout restart deployment hello
# 3. Uncomment the budget, and apply.
# 4. Repeat step 2, and compare.
apiVersion: apps/v1
kind: Deployment
metadata: {name: hello}
spec:
  replicas: 2
  selector:
    matchLabels: {app: hello}
  template:
    metadata:
      labels: {app: hello}
      annotations:
        stand-in.terrarium/listens-after: 30s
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
---
# apiVersion: policy/v1
# kind: PodDisruptionBudget
# metadata: {name: hello}
# spec:
#   minAvailable: 1
#   selector:
#     matchLabels: {app: hello}
