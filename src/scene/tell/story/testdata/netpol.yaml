apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: shut, namespace: shop }
spec:
  podSelector: {}
  policyTypes: [Ingress]
