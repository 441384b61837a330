apiVersion: v1
kind: Pod
metadata:
  name: legacy
spec:
  restartPolicy: OnFailure
  containers:
    - name: legacy
      image: busybox:1.37
      command: [wget, -qO-, 'http://frontend']
