apiVersion: apps/v1
kind: Deployment
metadata: { name: hello }
spec:
  replica: 3
  selector:
    matchLabels: { app: hello }
  template:
    metadata:
      labels: { app: hello }
    spec:
      containers:
        - { name: web, image: nginx }
