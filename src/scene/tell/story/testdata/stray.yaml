apiVersion: v1
kind: Pod
metadata: { name: stray, labels: { role: front } }
spec: { containers: [{ name: main, image: httpd }] }
