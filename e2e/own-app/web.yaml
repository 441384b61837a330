apiVersion: apps/v1
kind: Deployment
metadata: { name: web }
spec:
  replicas: 1
  selector: { matchLabels: { app: web } }
  template:
    metadata: { labels: { app: web } }
    spec:
      # Each pod gets a node to itself, so that a failure takes neither the database nor the controller.
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector: { matchExpressions: [{ key: app, operator: In, values: [web, db] }] }
      containers:
        - name: web
          image: example.com/notes:1
          ports: [{ containerPort: 8080 }]
          env: [{ name: DATABASE_URL, value: 'postgres://db:5432/notes' }]
          resources: { requests: { cpu: 700m, memory: 700Mi } }
---
apiVersion: v1
kind: Service
metadata: { name: web }
spec: { selector: { app: web }, ports: [{ port: 80, targetPort: 8080 }] }
