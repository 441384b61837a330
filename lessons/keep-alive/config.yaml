apiVersion: v1
kind: ConfigMap
metadata:
  name: proxy
data:
  default.conf: |
    upstream backend {
      server api:80;
      keepalive 4;
      keepalive_requests 1000000;
    }
    server {
      location / {
        proxy_pass http://backend;
        proxy_http_version 1.1;
        proxy_set_header Connection "";
      }
    }
