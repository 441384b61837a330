apiVersion: v1
kind: ResourceQuota
metadata: { name: two }
spec:
  hard: { pods: '2' }
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: three
spec:
  replicas: 3
  selector:
    matchLabels: { app: three }
  template:
    metadata:
      labels: { app: three }
    spec:
      containers:
        - name: main
          image: nginx:1.27
