apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
spec:
  template:
    spec:
      containers:
        - name: nginx
          lifecycle:
            preStop:
              sleep:
                seconds: 5
