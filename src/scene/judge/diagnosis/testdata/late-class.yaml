# The class comes after its claim, and names a provisioner that does not run.
apiVersion: v1
kind: PersistentVolumeClaim
metadata: { name: data }
spec:
  {
    storageClassName: quick,
    accessModes: [ReadWriteOnce],
    resources: { requests: { storage: 1Gi } },
  }
---
apiVersion: v1
kind: Pod
metadata: { name: web }
spec:
  {
    volumes: [{ name: d, persistentVolumeClaim: { claimName: data } }],
    containers: [{ name: c, image: nginx, volumeMounts: [{ name: d, mountPath: /d }] }],
  }
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: { name: quick }
provisioner: k8s.io/minikube-hostpath
