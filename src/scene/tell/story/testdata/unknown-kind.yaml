apiVersion: v1
kind: ConfigMap
metadata: { name: settings }
---
apiVersion: example.com/v1
kind: Backup
metadata: { name: nightly }
