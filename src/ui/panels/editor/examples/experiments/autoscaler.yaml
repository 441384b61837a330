# One pod can answer 20 requests a second. What if
# more arrive?
# 1. Apply this and the metrics-server example. Send
#    10 visitors a second to hello.
# 2. Send 30 a second for two minutes, then 10.
# 3. Uncomment the autoscaler, and apply.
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
        stand-in.terrarium/cpu-per-request: 10ms
    spec:
      containers:
      - name: web
        image: example.com/hello:1
        ports: [{containerPort: 80}]
        lifecycle: {preStop: {sleep: {seconds: 5}}}
        resources: {limits: {cpu: 200m}}
---
apiVersion: v1
kind: Service
metadata: {name: hello}
spec:
  selector: {app: hello}
  ports: [{port: 80}]
---
# apiVersion: autoscaling/v1
# kind: HorizontalPodAutoscaler
# metadata: {name: hello}
# spec:
#   scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: hello}
#   maxReplicas: 5
#   targetCPUUtilizationPercentage: 60
