apiVersion: v1
kind: Pod
metadata: { name: staged }
spec:
  initContainers:
    - {
        name: prepare,
        image: 'busybox:1.36',
        command: [sh, -c, 'sleep 8; echo hi > /w/index.html'],
        volumeMounts: [{ name: w, mountPath: /w }],
      }
    - { name: sidecar, image: 'alpine:3.20', restartPolicy: Always, command: [sleep, '86400'] }
  containers:
    - {
        name: main,
        image: 'nginx:1.27',
        volumeMounts: [{ name: w, mountPath: /usr/share/nginx/html }],
      }
  volumes: [{ name: w, emptyDir: {} }]
