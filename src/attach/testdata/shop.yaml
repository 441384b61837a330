# A namespace as a cloud's API server would list it. The password hunter2 is wherever people put passwords.
- kind: Node
  metadata:
    {
      name: ip-10-0-1-7.ec2.internal,
      uid: n1,
      labels: { pool: big },
      annotations: { note: hunter2 },
    }
  spec: { taints: [{ key: big, effect: NoSchedule }] }
  status: { allocatable: { cpu: 31850m, memory: 120Gi } }
- kind: Node
  metadata: { name: laptop, uid: n2 }
  status: { allocatable: { cpu: '4', memory: 8Gi, nvidia.com/gpu: '1' } }
- kind: Namespace
  metadata: { name: shop, annotations: { note: hunter2 } }
- kind: Secret
  metadata: { name: db, namespace: shop }
  stringData: { password: hunter2 }
- kind: ConfigMap
  metadata: { name: settings, namespace: shop }
  data: { url: hunter2 }
- kind: Service
  metadata: { name: web, namespace: shop }
  spec:
    {
      clusterIP: 172.20.0.9,
      clusterIPs: [172.20.0.9],
      selector: { app: web },
      ports: [{ port: 80, targetPort: 3000 }],
    }
- kind: Service
  metadata: { name: db, namespace: shop }
  spec: { selector: { app: db }, ports: [{ port: 5432, targetPort: 5432 }] }
- kind: Deployment
  metadata:
    {
      name: web,
      namespace: shop,
      annotations: { kubectl.kubernetes.io/last-applied-configuration: hunter2 },
    }
  status: { conditions: [{ message: hunter2 }] }
  spec:
    replicas: 2
    selector: { matchLabels: { app: web } }
    template:
      metadata:
        labels: { app: web }
        annotations:
          {
            checks: hunter2,
            stand-in.terrarium/cpu: hunter2,
            stand-in.terrarium/deep-checks: /deep,
          }
      spec:
        nodeSelector: { pool: big }
        tolerations: [{ key: big }]
        initContainers:
          [
            {
              name: migrate,
              image: 'registry.corp:5000/private-tools:latest',
              command: [login, hunter2],
            },
          ]
        containers:
          - name: web
            image: 1234.dkr.ecr.us-east-1.amazonaws.com/web:9f3c@sha256:abc
            args: [hunter2]
            resources: { requests: { cpu: '12' } }
            env:
              [
                { name: A, value: 'postgres://me:hunter2@db:5432/x' },
                { name: B, valueFrom: { secretKeyRef: { name: db, key: password } } },
              ]
            envFrom: [{ configMapRef: { name: settings } }]
            readinessProbe:
              {
                periodSeconds: 3,
                httpGet: { port: 3000, httpHeaders: [{ name: Authorization, value: hunter2 }] },
              }
            livenessProbe:
              {
                failureThreshold: 30,
                httpGet: { port: 3000, path: /deep, httpHeaders: [{ name: Key, value: hunter2 }] },
              }
            lifecycle: { preStop: { exec: { command: [sh, -c, 'logout hunter2; sleep 7'] } } }
            volumeMounts:
              [
                { name: tls, mountPath: /tls },
                { name: conf, mountPath: /etc/app.conf, subPath: app.conf },
              ]
        volumes:
          - { name: tls, secret: { secretName: tls, items: [{ key: tls.key, path: key }] } }
          - { name: conf, configMap: { name: settings } }
          - { name: vault, csi: { driver: vault, volumeAttributes: { token: hunter2 } } }
- kind: Pod
  metadata:
    { name: web-old, namespace: shop, ownerReferences: [{ kind: ReplicaSet, controller: true }] }
  spec: { containers: [{ name: web, image: web }] }
- kind: StatefulSet
  metadata:
    {
      name: db,
      namespace: shop,
      ownerReferences: [{ kind: Postgres, name: db, uid: x, controller: true }],
    }
  spec:
    selector: { matchLabels: { app: db } }
    template:
      metadata: { labels: { app: db } }
      spec:
        {
          containers:
            [{ name: db, image: 'postgres:99', volumeMounts: [{ name: data, mountPath: /data }] }],
        }
    volumeClaimTemplates:
      - metadata: { name: data, annotations: { note: hunter2 } }
        spec:
          {
            storageClassName: gp3,
            accessModes: [ReadWriteOnce],
            resources: { requests: { storage: 1Gi } },
          }
- kind: Job
  metadata: { name: report, namespace: shop }
  spec:
    selector: { matchLabels: { batch.kubernetes.io/controller-uid: old } }
    template:
      metadata: { labels: { batch.kubernetes.io/controller-uid: old } }
      spec:
        restartPolicy: Never
        containers:
          [
            {
              name: report,
              image: report,
              args: [hunter2],
              resources: { limits: { nvidia.com/gpu: 1 } },
            },
          ]
- kind: HorizontalPodAutoscaler
  metadata: { name: web, namespace: shop }
  spec:
    minReplicas: 2
    maxReplicas: 4
    scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: web }
    metrics:
      [
        {
          type: Resource,
          resource: { name: cpu, target: { type: AverageValue, averageValue: 2m } },
        },
      ]
