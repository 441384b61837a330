apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
spec:
  selector: {matchLabels: {app: web}}
  template:
    spec:
      containers:
        - name: nginx
          lifecycle:
            preStop:
              sleep:
                seconds: 5
