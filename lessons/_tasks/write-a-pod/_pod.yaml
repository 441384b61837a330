apiVersion: v1
kind: Pod
metadata:
  name: <app>
spec:
  containers:
    - name: web
      image: <image>
      env:
        - name: <env.name>
          value: <env.value>
