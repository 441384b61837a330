apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: peers
spec:
  podSelector:
    matchLabels:
      app: pay
  ingress:
    - from:
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: default
        - podSelector:
            matchLabels:
              app: shop
