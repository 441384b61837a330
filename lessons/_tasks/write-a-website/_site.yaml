apiVersion: apps/v1
kind: Deployment
metadata:
  name: <app>
spec:
  replicas: <count>
  selector:
    matchLabels:
      app: <app>
  template:
    metadata:
      labels:
        app: <app>
    spec:
      containers:
        - name: nginx
          image: <image>
---
apiVersion: v1
kind: Service
metadata:
  name: <app>
spec:
  selector:
    app: <app>
  ports:
    - port: <port>
      targetPort: 80
