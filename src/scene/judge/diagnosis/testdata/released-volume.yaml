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
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: { name: data }
spec:
  {
    accessModes: [ReadWriteOnce],
    resources: { requests: { storage: 1Gi } },
    storageClassName: manual,
  }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: web }
spec:
  replicas: 1
  selector: { matchLabels: { app: web } }
  template:
    metadata: { labels: { app: web } }
    spec:
      volumes: [{ name: d, persistentVolumeClaim: { claimName: data } }]
      containers:
        - { name: main, image: 'nginx:1.27', volumeMounts: [{ name: d, mountPath: /data }] }
