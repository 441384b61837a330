# A ticket shop of twelve workloads. Its own images are invented, so stand-ins play them.
apiVersion: v1
kind: ServiceAccount
metadata: { name: storefront }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: storefront }
spec:
  replicas: 2
  selector: { matchLabels: { app: storefront } }
  template:
    metadata: { labels: { app: storefront } }
    spec:
      serviceAccountName: storefront
      securityContext: { runAsNonRoot: true, runAsUser: 10001 }
      containers:
        - name: storefront
          image: example.com/tickets/storefront:3.1
          ports: [{ containerPort: 8080 }]
          env:
            - { name: EVENTS_ADDR, value: 'events:7001' }
            - { name: SEATS_ADDR, value: 'seats:7002' }
            - { name: BASKET_ADDR, value: 'basket:7003' }
            - { name: ORDERS_ADDR, value: 'orders:7004' }
            - { name: ACCOUNTS_ADDR, value: 'accounts:7005' }
            - { name: SUGGESTIONS_ADDR, value: 'suggestions:7006' }
          resources: { requests: { cpu: 80m, memory: 48Mi }, limits: { memory: 96Mi } }
          readinessProbe: { httpGet: { path: /healthz, port: 8080 }, periodSeconds: 5 }
          livenessProbe: { httpGet: { path: /healthz, port: 8080 }, initialDelaySeconds: 15 }
          securityContext: { readOnlyRootFilesystem: true, capabilities: { drop: [ALL] } }
---
apiVersion: v1
kind: Service
metadata: { name: storefront }
spec:
  type: NodePort
  selector: { app: storefront }
  ports: [{ port: 80, targetPort: 8080 }]
---
apiVersion: v1
kind: ServiceAccount
metadata: { name: events }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: events }
spec:
  replicas: 1
  selector: { matchLabels: { app: events } }
  template:
    metadata: { labels: { app: events } }
    spec:
      serviceAccountName: events
      securityContext: { runAsNonRoot: true, runAsUser: 10001 }
      containers:
        - name: events
          image: example.com/tickets/events:3.1
          ports: [{ containerPort: 7001 }]
          env:
            - { name: PRICES_ADDR, value: 'prices:7007' }
          resources: { requests: { cpu: 80m, memory: 48Mi }, limits: { memory: 96Mi } }
          readinessProbe: { grpc: { port: 7001 }, periodSeconds: 5 }
          livenessProbe: { grpc: { port: 7001 }, initialDelaySeconds: 15 }
          securityContext: { readOnlyRootFilesystem: true, capabilities: { drop: [ALL] } }
---
apiVersion: v1
kind: Service
metadata: { name: events }
spec:
  selector: { app: events }
  ports: [{ port: 7001 }]
---
apiVersion: v1
kind: ServiceAccount
metadata: { name: seats }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: seats }
spec:
  replicas: 1
  selector: { matchLabels: { app: seats } }
  template:
    metadata: { labels: { app: seats } }
    spec:
      serviceAccountName: seats
      securityContext: { runAsNonRoot: true, runAsUser: 10001 }
      containers:
        - name: seats
          image: example.com/tickets/seats:3.1
          ports: [{ containerPort: 7002 }]
          resources: { requests: { cpu: 80m, memory: 48Mi }, limits: { memory: 96Mi } }
          readinessProbe: { grpc: { port: 7002 }, periodSeconds: 5 }
          livenessProbe: { grpc: { port: 7002 }, initialDelaySeconds: 15 }
          securityContext: { readOnlyRootFilesystem: true, capabilities: { drop: [ALL] } }
---
apiVersion: v1
kind: Service
metadata: { name: seats }
spec:
  selector: { app: seats }
  ports: [{ port: 7002 }]
---
apiVersion: v1
kind: ServiceAccount
metadata: { name: basket }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: basket }
spec:
  replicas: 1
  selector: { matchLabels: { app: basket } }
  template:
    metadata: { labels: { app: basket } }
    spec:
      serviceAccountName: basket
      securityContext: { runAsNonRoot: true, runAsUser: 10001 }
      containers:
        - name: basket
          image: example.com/tickets/basket:3.1
          ports: [{ containerPort: 7003 }]
          env:
            - { name: BASKET_STORE_ADDR, value: 'basket-store:6379' }
          resources: { requests: { cpu: 80m, memory: 48Mi }, limits: { memory: 96Mi } }
          readinessProbe: { grpc: { port: 7003 }, periodSeconds: 5 }
          livenessProbe: { grpc: { port: 7003 }, initialDelaySeconds: 15 }
          securityContext: { readOnlyRootFilesystem: true, capabilities: { drop: [ALL] } }
---
apiVersion: v1
kind: Service
metadata: { name: basket }
spec:
  selector: { app: basket }
  ports: [{ port: 7003 }]
---
apiVersion: v1
kind: ServiceAccount
metadata: { name: orders }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: orders }
spec:
  replicas: 1
  selector: { matchLabels: { app: orders } }
  template:
    metadata: { labels: { app: orders } }
    spec:
      serviceAccountName: orders
      securityContext: { runAsNonRoot: true, runAsUser: 10001 }
      containers:
        - name: orders
          image: example.com/tickets/orders:3.1
          ports: [{ containerPort: 7004 }]
          env:
            - { name: BASKET_ADDR, value: 'basket:7003' }
            - { name: SEATS_ADDR, value: 'seats:7002' }
            - { name: PRICES_ADDR, value: 'prices:7007' }
            - { name: PAYMENTS_ADDR, value: 'payments:7008' }
            - { name: MAILER_ADDR, value: 'mailer:7009' }
          resources: { requests: { cpu: 80m, memory: 48Mi }, limits: { memory: 96Mi } }
          readinessProbe: { grpc: { port: 7004 }, periodSeconds: 5 }
          livenessProbe: { grpc: { port: 7004 }, initialDelaySeconds: 15 }
          securityContext: { readOnlyRootFilesystem: true, capabilities: { drop: [ALL] } }
---
apiVersion: v1
kind: Service
metadata: { name: orders }
spec:
  selector: { app: orders }
  ports: [{ port: 7004 }]
---
apiVersion: v1
kind: ServiceAccount
metadata: { name: accounts }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: accounts }
spec:
  replicas: 1
  selector: { matchLabels: { app: accounts } }
  template:
    metadata: { labels: { app: accounts } }
    spec:
      serviceAccountName: accounts
      securityContext: { runAsNonRoot: true, runAsUser: 10001 }
      containers:
        - name: accounts
          image: example.com/tickets/accounts:3.1
          ports: [{ containerPort: 7005 }]
          resources: { requests: { cpu: 80m, memory: 48Mi }, limits: { memory: 96Mi } }
          readinessProbe: { grpc: { port: 7005 }, periodSeconds: 5 }
          livenessProbe: { grpc: { port: 7005 }, initialDelaySeconds: 15 }
          securityContext: { readOnlyRootFilesystem: true, capabilities: { drop: [ALL] } }
---
apiVersion: v1
kind: Service
metadata: { name: accounts }
spec:
  selector: { app: accounts }
  ports: [{ port: 7005 }]
---
apiVersion: v1
kind: ServiceAccount
metadata: { name: suggestions }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: suggestions }
spec:
  replicas: 1
  selector: { matchLabels: { app: suggestions } }
  template:
    metadata: { labels: { app: suggestions } }
    spec:
      serviceAccountName: suggestions
      securityContext: { runAsNonRoot: true, runAsUser: 10001 }
      containers:
        - name: suggestions
          image: example.com/tickets/suggestions:3.1
          ports: [{ containerPort: 7006 }]
          env:
            - { name: EVENTS_ADDR, value: 'events:7001' }
          resources: { requests: { cpu: 80m, memory: 48Mi }, limits: { memory: 96Mi } }
          readinessProbe: { grpc: { port: 7006 }, periodSeconds: 5 }
          livenessProbe: { grpc: { port: 7006 }, initialDelaySeconds: 15 }
          securityContext: { readOnlyRootFilesystem: true, capabilities: { drop: [ALL] } }
---
apiVersion: v1
kind: Service
metadata: { name: suggestions }
spec:
  selector: { app: suggestions }
  ports: [{ port: 7006 }]
---
apiVersion: v1
kind: ServiceAccount
metadata: { name: prices }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: prices }
spec:
  replicas: 1
  selector: { matchLabels: { app: prices } }
  template:
    metadata: { labels: { app: prices } }
    spec:
      serviceAccountName: prices
      securityContext: { runAsNonRoot: true, runAsUser: 10001 }
      containers:
        - name: prices
          image: example.com/tickets/prices:3.1
          ports: [{ containerPort: 7007 }]
          resources: { requests: { cpu: 80m, memory: 48Mi }, limits: { memory: 96Mi } }
          readinessProbe: { grpc: { port: 7007 }, periodSeconds: 5 }
          livenessProbe: { grpc: { port: 7007 }, initialDelaySeconds: 15 }
          securityContext: { readOnlyRootFilesystem: true, capabilities: { drop: [ALL] } }
---
apiVersion: v1
kind: Service
metadata: { name: prices }
spec:
  selector: { app: prices }
  ports: [{ port: 7007 }]
---
apiVersion: v1
kind: ServiceAccount
metadata: { name: payments }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: payments }
spec:
  replicas: 1
  selector: { matchLabels: { app: payments } }
  template:
    metadata: { labels: { app: payments } }
    spec:
      serviceAccountName: payments
      securityContext: { runAsNonRoot: true, runAsUser: 10001 }
      containers:
        - name: payments
          image: example.com/tickets/payments:3.1
          ports: [{ containerPort: 7008 }]
          resources: { requests: { cpu: 80m, memory: 48Mi }, limits: { memory: 96Mi } }
          readinessProbe: { grpc: { port: 7008 }, periodSeconds: 5 }
          livenessProbe: { grpc: { port: 7008 }, initialDelaySeconds: 15 }
          securityContext: { readOnlyRootFilesystem: true, capabilities: { drop: [ALL] } }
---
apiVersion: v1
kind: Service
metadata: { name: payments }
spec:
  selector: { app: payments }
  ports: [{ port: 7008 }]
---
apiVersion: v1
kind: ServiceAccount
metadata: { name: mailer }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: mailer }
spec:
  replicas: 1
  selector: { matchLabels: { app: mailer } }
  template:
    metadata: { labels: { app: mailer } }
    spec:
      serviceAccountName: mailer
      securityContext: { runAsNonRoot: true, runAsUser: 10001 }
      containers:
        - name: mailer
          image: example.com/tickets/mailer:3.1
          ports: [{ containerPort: 7009 }]
          resources: { requests: { cpu: 80m, memory: 48Mi }, limits: { memory: 96Mi } }
          readinessProbe: { grpc: { port: 7009 }, periodSeconds: 5 }
          livenessProbe: { grpc: { port: 7009 }, initialDelaySeconds: 15 }
          securityContext: { readOnlyRootFilesystem: true, capabilities: { drop: [ALL] } }
---
apiVersion: v1
kind: Service
metadata: { name: mailer }
spec:
  selector: { app: mailer }
  ports: [{ port: 7009 }]
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: basket-store }
spec:
  replicas: 1
  selector: { matchLabels: { app: basket-store } }
  template:
    metadata: { labels: { app: basket-store } }
    spec:
      volumes: [{ name: data, emptyDir: {} }]
      containers:
        - name: basket-store
          image: redis:7
          ports: [{ containerPort: 6379 }]
          readinessProbe: { tcpSocket: { port: 6379 }, periodSeconds: 5 }
          volumeMounts: [{ name: data, mountPath: /data }]
---
apiVersion: v1
kind: Service
metadata: { name: basket-store }
spec:
  selector: { app: basket-store }
  ports: [{ port: 6379 }]
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: customer }
spec:
  replicas: 1
  selector: { matchLabels: { app: customer } }
  template:
    metadata: { labels: { app: customer } }
    spec:
      initContainers:
        - name: wait
          image: busybox:1.37
          command: [sh, -c, 'until nc -z storefront 80; do sleep 2; done']
      containers:
        - name: customer
          image: busybox:1.37
          command: [sh, -c, 'while true; do wget -q -O /dev/null http://storefront; sleep 10; done']
