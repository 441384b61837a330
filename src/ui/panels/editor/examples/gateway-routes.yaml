# Gateway API, step 2 (apply step 1 first): one request in five goes to the new version. Try it several times:
#   curl -H 'Host: shop.example' w1-k8s:30081
apiVersion: gateway.networking.k8s.io/v1
kind: GatewayClass
metadata: {name: traefik}
spec:
  controllerName: traefik.io/gateway-controller
---
apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata: {name: public}
spec:
  gatewayClassName: traefik
  listeners:
    - {name: http, protocol: HTTP, port: 80}
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: {name: shop}
spec:
  parentRefs:
    - name: public
  hostnames: [shop.example]
  rules:
    - backendRefs:
        - {name: shop-v1, port: 80, weight: 80}
        - {name: shop-v2, port: 80, weight: 20}
    # Testers always get the new version.
    - matches:
        - headers:
            - {name: X-Tester, value: "yes"}
      backendRefs:
        - {name: shop-v2, port: 80}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: shop-v1}
spec:
  selector:
    matchLabels: {app: shop-v1}
  template:
    metadata:
      labels: {app: shop-v1}
    spec:
      containers:
        - name: shop
          image: gcr.io/google-samples/hello-app:1.0
---
apiVersion: v1
kind: Service
metadata: {name: shop-v1}
spec:
  selector: {app: shop-v1}
  ports:
    - {port: 80, targetPort: 8080}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: shop-v2}
spec:
  selector:
    matchLabels: {app: shop-v2}
  template:
    metadata:
      labels: {app: shop-v2}
    spec:
      containers:
        - name: shop
          image: gcr.io/google-samples/hello-app:2.0
---
apiVersion: v1
kind: Service
metadata: {name: shop-v2}
spec:
  selector: {app: shop-v2}
  ports:
    - {port: 80, targetPort: 8080}
