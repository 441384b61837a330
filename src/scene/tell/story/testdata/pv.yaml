apiVersion: v1
kind: PersistentVolume
metadata: { name: disk }
spec:
  {
    storageClassName: byhand,
    capacity: { storage: 2Gi },
    accessModes: [ReadWriteOnce],
    hostPath: { path: /srv/disk },
  }
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: { name: want }
spec:
  {
    storageClassName: byhand,
    accessModes: [ReadWriteOnce],
    resources: { requests: { storage: 1Gi } },
  }
---
apiVersion: v1
kind: Pod
metadata: { name: keeper }
spec:
  containers:
    - { name: main, image: 'nginx:1.27', volumeMounts: [{ name: d, mountPath: /d }] }
  volumes: [{ name: d, persistentVolumeClaim: { claimName: want } }]
