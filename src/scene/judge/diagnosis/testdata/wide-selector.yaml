apiVersion: apps/v1
kind: Deployment
metadata: { name: web }
spec:
  replicas: 1
  selector: { matchLabels: { app: shop, part: web } }
  template:
    metadata: { labels: { app: shop, part: web } }
    spec:
      containers:
        - { name: main, image: 'nginx:1.27', ports: [{ containerPort: 80 }] }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: cache }
spec:
  replicas: 1
  selector: { matchLabels: { app: shop, part: cache } }
  template:
    metadata: { labels: { app: shop, part: cache } }
    spec:
      containers:
        - { name: main, image: 'redis:7', ports: [{ containerPort: 6379 }] }
---
apiVersion: v1
kind: Service
metadata: { name: shop }
spec: { selector: { app: shop }, ports: [{ port: 80 }], type: NodePort }
