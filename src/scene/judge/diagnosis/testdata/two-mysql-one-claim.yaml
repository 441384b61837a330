apiVersion: v1
kind: PersistentVolumeClaim
metadata: { name: data }
spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: db }
spec:
  replicas: 2
  selector: { matchLabels: { app: db } }
  template:
    metadata: { labels: { app: db } }
    spec:
      volumes: [{ name: d, persistentVolumeClaim: { claimName: data } }]
      containers:
        - {
            name: main,
            image: 'mysql:8.0',
            env: [{ name: MYSQL_ROOT_PASSWORD, value: 'x' }],
            volumeMounts: [{ name: d, mountPath: /var/lib/mysql }],
          }
---
apiVersion: v1
kind: Service
metadata: { name: db }
spec: { selector: { app: db }, ports: [{ port: 3306 }] }
