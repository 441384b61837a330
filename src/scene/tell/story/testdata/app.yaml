apiVersion: apps/v1
kind: Deployment
metadata:
  name: cache
spec:
  selector:
    matchLabels: { app: cache }
  template:
    metadata:
      labels: { app: cache }
    spec:
      containers:
        - name: main
          image: redis:7
---
apiVersion: v1
kind: Service
metadata: { name: cache, namespace: default }
spec:
  selector: { app: cache }
  ports:
    - port: 6379
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: site
spec:
  replicas: 2
  selector:
    matchLabels: { app: site }
  template:
    metadata:
      labels: { app: site }
    spec:
      containers:
        - name: main
          image: nginx:1.27
          env: [{ name: CACHE_HOST, value: cache }]
---
apiVersion: v1
kind: Service
metadata: { name: site, namespace: default }
spec:
  type: NodePort
  selector: { app: site }
  ports:
    - port: 80
