apiVersion: v1
kind: PersistentVolumeClaim
metadata: { name: data }
spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: db }
spec:
  replicas: 1
  selector: { matchLabels: { app: db } }
  template:
    metadata: { labels: { app: db } }
    spec:
      volumes: [{ name: d, persistentVolumeClaim: { claimName: data } }]
      containers:
        - {
            name: main,
            image: 'postgres:16',
            env: [{ name: POSTGRES_PASSWORD, value: 'x' }],
            volumeMounts: [{ name: d, mountPath: /var/data }],
          }
---
apiVersion: v1
kind: Service
metadata: { name: db }
spec: { selector: { app: db }, ports: [{ port: 5432 }] }
