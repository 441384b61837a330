apiVersion: apps/v1
kind: Deployment
metadata:
  name: operator
spec:
  replicas: 1
  selector:
    matchLabels:
      app: operator
  template:
    metadata:
      labels:
        app: operator
    spec:
      serviceAccountName: operator
      containers:
        - name: operator
          image: alpine/kubectl:1.36.1
          command:
            - sh
            - -c
            - |
              while true; do
                for site in $(kubectl get websites -o jsonpath={..metadata.name}); do
                  copies=$(kubectl get website $site -o jsonpath={.spec.copies})
                  kubectl scale deployment $site --replicas=$copies ||
                    kubectl create deployment $site --image=nginx:1.27 --replicas=$copies
                  uid=$(kubectl get website $site -o jsonpath={.metadata.uid})
                  owner="{apiVersion: example.com/v1, kind: Website, name: '$site', uid: $uid}"
                  kubectl patch deployment $site -p "metadata: {ownerReferences: [$owner]}"
                done
                sleep 5
              done
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: operator
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: operator
rules:
  - {apiGroups: [example.com], resources: [websites], verbs: [get, list]}
  - {apiGroups: [apps], resources: [deployments, deployments/scale], verbs: [get, create, patch, update]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: operator
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: operator}
subjects:
  - {kind: ServiceAccount, name: operator, namespace: default}
