# Docker's voting images. They look for the Services `redis` and `db`.
apiVersion: apps/v1
kind: Deployment
metadata: { name: ballot }
spec:
  replicas: 2
  selector: { matchLabels: { app: ballot } }
  template:
    metadata: { labels: { app: ballot } }
    spec:
      containers:
        - name: ballot
          image: dockersamples/examplevotingapp_vote
          ports: [{ containerPort: 80 }]
          readinessProbe: { tcpSocket: { port: 80 }, periodSeconds: 3 }
---
apiVersion: v1
kind: Service
metadata: { name: ballot }
spec:
  type: NodePort
  selector: { app: ballot }
  ports: [{ port: 80, nodePort: 31000 }]
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: redis }
spec:
  replicas: 1
  selector: { matchLabels: { app: redis } }
  template:
    metadata: { labels: { app: redis } }
    spec:
      containers:
        - name: redis
          image: redis:7
          ports: [{ containerPort: 6379 }]
          readinessProbe: { tcpSocket: { port: 6379 }, periodSeconds: 3 }
---
apiVersion: v1
kind: Service
metadata: { name: redis }
spec:
  selector: { app: redis }
  ports: [{ port: 6379 }]
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: counter }
spec:
  replicas: 1
  selector: { matchLabels: { app: counter } }
  template:
    metadata: { labels: { app: counter } }
    spec:
      containers:
        - name: counter
          image: dockersamples/examplevotingapp_worker
---
apiVersion: v1
kind: Secret
metadata: { name: db }
stringData: { POSTGRES_PASSWORD: postgres }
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
      containers:
        - name: db
          image: postgres:17
          ports: [{ containerPort: 5432 }]
          readinessProbe: { tcpSocket: { port: 5432 }, periodSeconds: 3 }
          envFrom: [{ secretRef: { name: db } }]
---
apiVersion: v1
kind: Service
metadata: { name: db }
spec:
  selector: { app: db }
  ports: [{ port: 5432 }]
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: tally }
spec:
  replicas: 1
  selector: { matchLabels: { app: tally } }
  template:
    metadata: { labels: { app: tally } }
    spec:
      containers:
        - name: tally
          image: dockersamples/examplevotingapp_result
          ports: [{ containerPort: 80 }]
          readinessProbe: { tcpSocket: { port: 80 }, periodSeconds: 3 }
---
apiVersion: v1
kind: Service
metadata: { name: tally }
spec:
  type: NodePort
  selector: { app: tally }
  ports: [{ port: 80, nodePort: 31001 }]
