apiVersion: apps/v1
kind: Deployment
metadata: { name: web }
spec:
  replicas: 1
  selector: { matchLabels: { app: web } }
  template:
    metadata: { labels: { app: web } }
    spec:
      containers:
        - { name: main, image: 'nginx:1.27', ports: [{ containerPort: 80 }] }
---
apiVersion: v1
kind: Service
metadata: { name: web }
spec: { selector: { app: web }, ports: [{ port: 80 }] }
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: { name: web }
spec:
  {
    ingressClassName: nginx,
    rules:
      [
        {
          host: shop.test,
          http:
            {
              paths:
                [
                  {
                    path: /,
                    pathType: Prefix,
                    backend: { service: { name: web, port: { number: 80 } } },
                  },
                ],
            },
        },
      ],
  }
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: only-ingress }
spec:
  {
    podSelector: {},
    ingress: [{ from: [{ namespaceSelector: { matchLabels: { name: ingress-nginx } } }] }],
  }
