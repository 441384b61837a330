apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: { name: notes }
spec:
  ingressClassName: traefik
  tls: [{ hosts: [notes.example], secretName: notes-tls }]
  rules:
    - host: notes.example
      http:
        paths:
          [{ path: /, pathType: Prefix, backend: { service: { name: web, port: { number: 80 } } } }]
