apiVersion: apps/v1
kind: Deployment
metadata:
  name: left
spec:
  replicas: 1
  selector:
    matchLabels:
      app: left
  template:
    metadata:
      labels:
        app: left
    spec:
      nodeName: w1-k8s
      containers:
        - name: client
          image: curlimages/curl:8.11.1
          command: [sleep, '86400']
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: right
spec:
  replicas: 1
  selector:
    matchLabels:
      app: right
  template:
    metadata:
      labels:
        app: right
    spec:
      nodeName: w2-k8s
      containers:
        - name: nginx
          image: nginx:1.27
