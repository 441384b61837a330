apiVersion: v1
kind: ConfigMap
metadata: { name: conf }
data:
  {
    default.conf: 'server { listen 80; location / { auth_basic staff; auth_basic_user_file /etc/nginx/conf.d/users; root /usr/share/nginx/html; } }',
    users: 'kim:{PLAIN}x',
  }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: web }
spec:
  replicas: 1
  selector: { matchLabels: { app: web } }
  template:
    metadata: { labels: { app: web } }
    spec:
      volumes: [{ name: d, configMap: { name: conf } }]
      containers:
        - {
            name: main,
            image: 'nginx:1.27',
            livenessProbe: { httpGet: { path: /, port: 80 } },
            volumeMounts: [{ name: d, mountPath: /etc/nginx/conf.d }],
          }
