apiVersion: v1
kind: PersistentVolumeClaim
metadata: { name: data }
spec:
  {
    storageClassName: manual,
    accessModes: [ReadWriteOnce],
    resources: { requests: { storage: 1Gi } },
  }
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
      nodeSelector: { kubernetes.io/hostname: w1-k8s }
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
---
apiVersion: v1
kind: PersistentVolume
metadata: { name: disk }
spec:
  {
    capacity: { storage: 1Gi },
    accessModes: [ReadWriteOnce],
    storageClassName: manual,
    hostPath: { path: /mnt/d },
  }
