# The probe passes until the second container deletes the page.
apiVersion: v1
kind: Pod
metadata: { name: site }
spec:
  terminationGracePeriodSeconds: 1
  volumes: [{ name: pages, emptyDir: {} }]
  containers:
    - name: server
      image: nginx:1.27
      volumeMounts: [{ name: pages, mountPath: /usr/share/nginx/html }]
      livenessProbe:
        { httpGet: { path: /news.html, port: 80 }, initialDelaySeconds: 8, periodSeconds: 4 }
    - name: editor
      image: alpine:3.20
      volumeMounts: [{ name: pages, mountPath: /pages }]
      command: [sh, -c, 'echo news > /pages/news.html; sleep 40; rm /pages/news.html; sleep 86400']
