# Each part of the ticket shop accepts connections only from those that call it.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: closed }
spec:
  podSelector: {}
  policyTypes: [Ingress]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: storefront }
spec:
  podSelector: { matchLabels: { app: storefront } }
  ingress: [{ ports: [{ port: 8080 }] }]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: events }
spec:
  podSelector: { matchLabels: { app: events } }
  ingress:
    - from:
        - podSelector:
            { matchExpressions: [{ key: app, operator: In, values: [storefront, suggestions] }] }
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: seats }
spec:
  podSelector: { matchLabels: { app: seats } }
  ingress:
    - from:
        - podSelector:
            { matchExpressions: [{ key: app, operator: In, values: [storefront, orders] }] }
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: basket }
spec:
  podSelector: { matchLabels: { app: basket } }
  ingress:
    - from:
        - podSelector:
            { matchExpressions: [{ key: app, operator: In, values: [storefront, orders] }] }
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: orders }
spec:
  podSelector: { matchLabels: { app: orders } }
  ingress:
    - from:
        - podSelector: { matchExpressions: [{ key: app, operator: In, values: [storefront] }] }
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: accounts }
spec:
  podSelector: { matchLabels: { app: accounts } }
  ingress:
    - from:
        - podSelector: { matchExpressions: [{ key: app, operator: In, values: [storefront] }] }
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: suggestions }
spec:
  podSelector: { matchLabels: { app: suggestions } }
  ingress:
    - from:
        - podSelector: { matchExpressions: [{ key: app, operator: In, values: [storefront] }] }
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: prices }
spec:
  podSelector: { matchLabels: { app: prices } }
  ingress:
    - from:
        - podSelector: { matchExpressions: [{ key: app, operator: In, values: [events, orders] }] }
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: payments }
spec:
  podSelector: { matchLabels: { app: payments } }
  ingress:
    - from:
        - podSelector: { matchExpressions: [{ key: app, operator: In, values: [orders] }] }
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: mailer }
spec:
  podSelector: { matchLabels: { app: mailer } }
  ingress:
    - from:
        - podSelector: { matchExpressions: [{ key: app, operator: In, values: [orders] }] }
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: basket-store }
spec:
  podSelector: { matchLabels: { app: basket-store } }
  ingress:
    - from:
        - podSelector: { matchExpressions: [{ key: app, operator: In, values: [basket] }] }
