# Three ZooKeeper servers, each with a volume and a node of its own.
apiVersion: v1
kind: Service
metadata: { name: zk-hs }
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: { app: zk }
  ports: [{ port: 2181 }]
---
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: zk }
spec:
  replicas: 3
  serviceName: zk-hs
  selector: { matchLabels: { app: zk } }
  template:
    metadata: { labels: { app: zk } }
    spec:
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: DoNotSchedule
          nodeTaintsPolicy: Honor
          labelSelector: { matchLabels: { app: zk } }
      containers:
        - name: zk
          image: registry.k8s.io/kubernetes-zookeeper:1.0-3.4.10
          command: [start-zookeeper, --servers=3, --data_dir=/data]
          readinessProbe: { exec: { command: [zookeeper-ready, '2181'] }, periodSeconds: 3 }
          volumeMounts: [{ name: data, mountPath: /data }]
  volumeClaimTemplates:
    - metadata: { name: data }
      spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } }
