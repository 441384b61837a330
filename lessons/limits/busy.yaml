apiVersion: v1
kind: Pod
metadata:
  name: busy
  labels:
    app: busy
spec:
  containers:
    - name: busy
      image: polinux/stress
      command: [stress, --cpu, "2"]
      resources:
        limits:
          cpu: 200m
