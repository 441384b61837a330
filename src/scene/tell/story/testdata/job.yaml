apiVersion: batch/v1
kind: Job
metadata: { name: count }
spec:
  completions: 3
  parallelism: 2
  template:
    spec:
      restartPolicy: Never
      containers:
        - { name: main, image: 'busybox:1.36', command: [sh, -c, 'echo counting; sleep 5'] }
