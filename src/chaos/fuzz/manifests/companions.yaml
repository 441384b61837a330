# The objects that are created along with a mutant, so that it's used. MUTANT stands for its name.
config: { apiVersion: v1, kind: ConfigMap, metadata: { name: cfg }, data: { k: v } }
secret: { apiVersion: v1, kind: Secret, metadata: { name: sec }, stringData: { k: v } }
account: { apiVersion: v1, kind: ServiceAccount, metadata: { name: bot } }
cake:
  { apiVersion: slot0.io/v1, kind: Cake, metadata: { name: cake }, spec: { size: 2, tags: [red] } }

web:
  apiVersion: apps/v1
  kind: Deployment
  metadata: { name: web }
  spec:
    selector: { matchLabels: { app: web } }
    template:
      metadata: { labels: { app: web } }
      spec:
        containers:
          - name: c
            image: nginx:1.27
            ports: [{ name: http, containerPort: 80 }]
            resources: { requests: { cpu: 10m } }

service:
  apiVersion: v1
  kind: Service
  metadata: { name: web }
  spec: { selector: { app: web }, ports: [{ name: http, port: 80 }] }

manual-service:
  apiVersion: v1
  kind: Service
  metadata: { name: db }
  spec: { ports: [{ name: sql, port: 80 }] }

client:
  apiVersion: v1
  kind: Pod
  metadata: { name: client, labels: { app: web } }
  spec:
    containers:
      - name: c
        image: busybox
        command: [sh, -c, 'while sleep 30; do wget -qO- -T 2 MUTANT; done']

ingress:
  apiVersion: networking.k8s.io/v1
  kind: Ingress
  metadata: { name: web }
  spec:
    ingressClassName: MUTANT
    defaultBackend: { service: { name: web, port: { number: 80 } } }

config-user:
  apiVersion: v1
  kind: Pod
  metadata: { name: user }
  spec:
    volumes: [{ name: v, configMap: { name: MUTANT } }]
    containers:
      - name: c
        image: nginx:1.27
        envFrom: [{ configMapRef: { name: MUTANT } }]
        volumeMounts: [{ name: v, mountPath: /v }]

secret-user:
  apiVersion: v1
  kind: Pod
  metadata: { name: user }
  spec:
    imagePullSecrets: [{ name: MUTANT }]
    volumes: [{ name: v, secret: { secretName: MUTANT } }]
    containers:
      - name: c
        image: nginx:1.27
        imagePullPolicy: Always
        envFrom: [{ secretRef: { name: MUTANT } }]
        volumeMounts: [{ name: v, mountPath: /v }]

volume:
  apiVersion: v1
  kind: PersistentVolume
  metadata: { name: disk-slot0, labels: { app: web } }
  spec:
    storageClassName: slow
    accessModes: [ReadWriteOnce]
    capacity: { storage: 1Gi }
    hostPath: { path: /mnt }
    claimRef: { namespace: slot0, name: data }

claim:
  apiVersion: v1
  kind: PersistentVolumeClaim
  metadata: { name: data }
  spec:
    storageClassName: slow
    accessModes: [ReadWriteOnce]
    resources: { requests: { storage: 1Gi } }

static-claim:
  apiVersion: v1
  kind: PersistentVolumeClaim
  metadata: { name: data }
  spec:
    volumeName: MUTANT
    storageClassName: static
    accessModes: [ReadWriteOnce]
    resources: { requests: { storage: 1Gi } }

dynamic-claim:
  apiVersion: v1
  kind: PersistentVolumeClaim
  metadata: { name: data }
  spec:
    storageClassName: MUTANT
    accessModes: [ReadWriteOnce]
    resources: { requests: { storage: 1Gi } }

claim-user:
  apiVersion: v1
  kind: Pod
  metadata: { name: user }
  spec:
    volumes: [{ name: v, persistentVolumeClaim: { claimName: data } }]
    containers: [{ name: c, image: 'nginx:1.27', volumeMounts: [{ name: v, mountPath: /v }] }]

role:
  apiVersion: rbac.authorization.k8s.io/v1
  kind: Role
  metadata: { name: reader }
  rules: [{ apiGroups: [''], resources: [pods], verbs: [get] }]

role-binding:
  apiVersion: rbac.authorization.k8s.io/v1
  kind: RoleBinding
  metadata: { name: bot }
  subjects: [{ kind: ServiceAccount, name: bot }]
  roleRef: { kind: Role, name: MUTANT }

cluster-role-binding:
  apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRoleBinding
  metadata: { name: bot-slot0 }
  subjects: [{ kind: ServiceAccount, name: bot, namespace: slot0 }]
  roleRef: { kind: ClusterRole, name: MUTANT }

bot:
  apiVersion: v1
  kind: Pod
  metadata: { name: bot }
  spec:
    serviceAccountName: bot
    containers:
      [{ name: c, image: bitnami/kubectl, command: [sh, -c, 'kubectl get pod a; sleep 999'] }]

urgent:
  apiVersion: v1
  kind: Pod
  metadata: { name: user }
  spec:
    priorityClassName: high
    containers:
      [{ name: c, image: 'nginx:1.27', resources: { limits: { cpu: 10m, memory: 64Mi } } }]

prioritized:
  apiVersion: v1
  kind: Pod
  metadata: { name: user }
  spec: { priorityClassName: MUTANT, containers: [{ name: c, image: 'nginx:1.27' }] }

pinned:
  apiVersion: v1
  kind: Pod
  metadata: { name: user }
  spec: { nodeName: MUTANT, containers: [{ name: c, image: 'nginx:1.27' }] }

tenant:
  apiVersion: apps/v1
  kind: ReplicaSet
  metadata: { name: user, namespace: MUTANT }
  spec:
    selector: { matchLabels: { app: user } }
    template:
      metadata: { labels: { app: user } }
      spec: { containers: [{ name: c, image: 'nginx:1.27' }] }
