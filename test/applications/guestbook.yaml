# Google's guestbook image, which writes to `redis-leader` and reads from `redis-follower`.
apiVersion: apps/v1
kind: Deployment
metadata: { name: frontend }
spec:
  replicas: 2
  selector: { matchLabels: { app: frontend } }
  template:
    metadata: { labels: { app: frontend } }
    spec:
      containers:
        - name: frontend
          image: gcr.io/google-samples/gb-frontend:v5
          ports: [{ containerPort: 80 }]
          readinessProbe: { tcpSocket: { port: 80 }, periodSeconds: 3 }
---
apiVersion: v1
kind: Service
metadata: { name: frontend }
spec:
  type: NodePort
  selector: { app: frontend }
  ports: [{ port: 80 }]
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: redis-leader }
spec:
  replicas: 1
  selector: { matchLabels: { app: redis-leader } }
  template:
    metadata: { labels: { app: redis-leader } }
    spec:
      containers:
        - name: redis-leader
          image: redis:7
          ports: [{ containerPort: 6379 }]
          readinessProbe: { tcpSocket: { port: 6379 }, periodSeconds: 3 }
---
apiVersion: v1
kind: Service
metadata: { name: redis-leader }
spec:
  selector: { app: redis-leader }
  ports: [{ port: 6379 }]
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: redis-follower }
spec:
  replicas: 3
  selector: { matchLabels: { app: redis-follower } }
  template:
    metadata: { labels: { app: redis-follower } }
    spec:
      containers:
        - name: redis-follower
          image: redis:7
          ports: [{ containerPort: 6379 }]
          readinessProbe: { tcpSocket: { port: 6379 }, periodSeconds: 3 }
          args: [redis-server, --replicaof, redis-leader, '6379']
---
apiVersion: v1
kind: Service
metadata: { name: redis-follower }
spec:
  selector: { app: redis-follower }
  ports: [{ port: 6379 }]
