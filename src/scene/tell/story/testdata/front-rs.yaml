apiVersion: apps/v1
kind: ReplicaSet
metadata: { name: front }
spec:
  replicas: 4
  selector: { matchLabels: { role: front } }
  template:
    metadata: { labels: { role: front } }
    spec:
      containers:
        - name: main
          image: nginx
