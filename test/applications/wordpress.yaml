# WordPress and its database. Both read their password from the Secret `mysql-pass`, which is not in this file.
apiVersion: apps/v1
kind: Deployment
metadata: { name: wordpress }
spec:
  replicas: 1
  selector: { matchLabels: { app: wordpress } }
  template:
    metadata: { labels: { app: wordpress } }
    spec:
      containers:
        - name: wordpress
          image: wordpress:6
          ports: [{ containerPort: 80 }]
          env:
            - { name: WORDPRESS_DB_HOST, value: wordpress-mysql }
            - { name: WORDPRESS_DB_NAME, value: diary }
            - { name: WORDPRESS_DB_USER, value: author }
            - {
                name: WORDPRESS_DB_PASSWORD,
                valueFrom: { secretKeyRef: { name: mysql-pass, key: password } },
              }
---
apiVersion: v1
kind: Service
metadata: { name: wordpress }
spec:
  type: NodePort
  selector: { app: wordpress }
  ports: [{ port: 80 }]
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: wordpress-mysql }
spec:
  replicas: 1
  selector: { matchLabels: { app: wordpress-mysql } }
  template:
    metadata: { labels: { app: wordpress-mysql } }
    spec:
      containers:
        - name: wordpress-mysql
          image: mysql:8.4
          ports: [{ containerPort: 3306 }]
          readinessProbe: { tcpSocket: { port: 3306 }, periodSeconds: 3 }
          env:
            - { name: MYSQL_DATABASE, value: diary }
            - { name: MYSQL_USER, value: author }
            - {
                name: MYSQL_PASSWORD,
                valueFrom: { secretKeyRef: { name: mysql-pass, key: password } },
              }
            - {
                name: MYSQL_ROOT_PASSWORD,
                valueFrom: { secretKeyRef: { name: mysql-pass, key: password } },
              }
---
apiVersion: v1
kind: Service
metadata: { name: wordpress-mysql }
spec:
  selector: { app: wordpress-mysql }
  ports: [{ port: 3306 }]
