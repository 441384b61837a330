apiVersion: v1
kind: ServiceAccount
metadata: { name: viewer }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: { name: see-pods }
rules: [{ apiGroups: [''], resources: [pods], verbs: [get, list] }]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: { name: viewer-sees }
subjects: [{ kind: ServiceAccount, name: viewer, namespace: default }]
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: see-pods }
