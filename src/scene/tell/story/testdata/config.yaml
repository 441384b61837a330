apiVersion: v1
kind: ConfigMap
metadata: { name: look }
data: { COLOUR: green }
---
apiVersion: v1
kind: Secret
metadata: { name: login }
stringData: { word: example }
---
apiVersion: v1
kind: Pod
metadata: { name: reader }
spec:
  containers:
    - name: main
      image: nginx:1.27
      envFrom: [{ configMapRef: { name: look } }]
      volumeMounts: [{ name: login, mountPath: /login }]
  volumes: [{ name: login, secret: { secretName: login } }]
