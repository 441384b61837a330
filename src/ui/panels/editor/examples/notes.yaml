# An application with state: a database on a claim, a password, a policy around the database, and a backup every five minutes.
# If the cluster cannot make volumes yet, the page offers to install a StorageClass.
apiVersion: v1
kind: Secret
metadata:
  name: db-password
stringData:
  password: change-me
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: notes
spec:
  replicas: 2
  selector:
    matchLabels: {app: notes}
  template:
    metadata:
      labels: {app: notes}
    spec:
      containers:
        - name: notes
          image: example.com/notes/server:3.1
          ports: [{containerPort: 3000}]
          env:
            - {name: DB_ADDR, value: "db:5432"}
            - name: DB_PASSWORD
              valueFrom:
                secretKeyRef: {name: db-password, key: password}
          resources:
            requests: {cpu: 100m, memory: 64Mi}
            limits: {memory: 128Mi}
          readinessProbe:
            httpGet: {path: /healthz, port: 3000}
            periodSeconds: 2
---
apiVersion: v1
kind: Service
metadata:
  name: notes
spec:
  type: NodePort
  selector: {app: notes}
  ports: [{port: 80, targetPort: 3000}]
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: db
spec:
  serviceName: db
  replicas: 1
  selector:
    matchLabels: {app: db}
  template:
    metadata:
      labels: {app: db}
    spec:
      containers:
        - name: db
          image: postgres:17
          ports: [{containerPort: 5432}]
          env:
            - name: POSTGRES_PASSWORD
              valueFrom:
                secretKeyRef: {name: db-password, key: password}
          volumeMounts:
            - {name: data, mountPath: /var/lib/postgresql/data, subPath: pgdata}
          readinessProbe:
            tcpSocket: {port: 5432}
            periodSeconds: 2
  volumeClaimTemplates:
    - metadata: {name: data}
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 1Gi}
---
apiVersion: v1
kind: Service
metadata:
  name: db
spec:
  clusterIP: None
  selector: {app: db}
  ports: [{port: 5432}]
---
apiVersion: batch/v1
kind: CronJob
metadata:
  name: backup
spec:
  schedule: "*/5 * * * *"
  jobTemplate:
    spec:
      template:
        metadata:
          labels: {app: backup}
        spec:
          restartPolicy: Never
          containers:
            - name: backup
              image: example.com/notes/backup:3.1
              args: ["--from=db:5432"]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: db
spec:
  podSelector:
    matchLabels: {app: db}
  ingress:
    - from:
        - podSelector:
            matchExpressions:
              - {key: app, operator: In, values: [notes, backup]}
