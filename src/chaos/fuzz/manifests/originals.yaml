# The valid objects that get mutated. `with` names the entries of companions.yaml that use the
# object, or that it needs. After a change to an object, record the verdicts again (test/README.md).
- with: [config, secret]
  object:
    apiVersion: v1
    kind: Pod
    metadata: { name: app, labels: { app: web }, annotations: { note: hi } }
    spec:
      restartPolicy: Always
      terminationGracePeriodSeconds: 20
      serviceAccountName: default
      imagePullSecrets: [{ name: pull }]
      initContainers:
        - { name: init, image: busybox, command: ['true'] }
        - name: side
          image: registry.k8s.io/pause:3.10
          restartPolicy: Always
      containers:
        - name: c
          image: nginx:1.27
          imagePullPolicy: IfNotPresent
          args: [nginx, -g, daemon off;]
          workingDir: /srv
          terminationMessagePolicy: File
          ports:
            - name: http
              containerPort: 80
              protocol: TCP
              hostPort: 8080
          env:
            - { name: A, value: one }
            - name: B
              valueFrom:
                configMapKeyRef: { name: cfg, key: k, optional: true }
            - name: C
              valueFrom: { secretKeyRef: { name: sec, key: k } }
            - name: D
              valueFrom: { fieldRef: { fieldPath: metadata.name } }
            - name: E
              valueFrom:
                resourceFieldRef: { resource: limits.cpu, divisor: 1m }
          envFrom:
            - { prefix: P_, configMapRef: { name: cfg } }
            - { secretRef: { name: sec } }
          resources:
            requests: { cpu: 100m, memory: 64Mi }
            limits: { cpu: 500m, memory: 128Mi }
          livenessProbe:
            httpGet:
              path: /
              port: http
              scheme: HTTP
              httpHeaders: [{ name: X-A, value: b }]
            initialDelaySeconds: 3
            periodSeconds: 5
            successThreshold: 1
          readinessProbe:
            tcpSocket: { port: 80 }
            timeoutSeconds: 2
            failureThreshold: 2
          startupProbe: { exec: { command: ['true'] } }
          lifecycle:
            preStop: { sleep: { seconds: 5 } }
            postStart: { exec: { command: ['true'] } }

- with: [config, secret, claim]
  object:
    apiVersion: v1
    kind: Pod
    metadata: { name: volumes }
    spec:
      containers:
        - name: c
          image: nginx:1.27
          volumeMounts:
            - { name: tmp, mountPath: /tmp, mountPropagation: None }
            - name: cfg
              mountPath: /cfg
              subPath: a
              readOnly: true
      volumes:
        - { name: tmp, emptyDir: { medium: Memory, sizeLimit: 1Gi } }
        - name: cfg
          configMap:
            name: cfg
            defaultMode: 420
            items: [{ key: k, path: a, mode: 256 }]
        - { name: sec, secret: { secretName: sec } }
        - name: host
          hostPath: { path: /data, type: DirectoryOrCreate }
        - { name: pvc, persistentVolumeClaim: { claimName: data } }
        - name: down
          downwardAPI:
            items: [{ path: l, fieldRef: { fieldPath: metadata.labels } }]
        - name: all
          projected:
            sources:
              - secret: { name: sec, items: [{ key: k, path: s }] }
              - serviceAccountToken: { path: t, expirationSeconds: 3600 }
        - name: eph
          ephemeral:
            volumeClaimTemplate:
              spec:
                accessModes: [ReadWriteOnce]
                storageClassName: slow
                volumeMode: Filesystem
                resources: { requests: { storage: 1Gi } }

- object:
    apiVersion: v1
    kind: Pod
    metadata: { name: nfs }
    spec:
      containers:
        - name: c
          image: nginx:1.27
          volumeMounts: [{ name: nfs, mountPath: /share }]
      volumes: [{ name: nfs, nfs: { server: nfs.local, path: /share } }]

- object:
    apiVersion: v1
    kind: Pod
    metadata: { name: place }
    spec:
      containers: [{ name: c, image: nginx:1.27 }]
      nodeSelector: { disk: ssd }
      schedulerName: default-scheduler
      tolerations:
        - key: gpu
          operator: Equal
          value: 'yes'
          effect: NoSchedule
        - key: down
          operator: Exists
          effect: NoExecute
          tolerationSeconds: 30
      affinity:
        nodeAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            nodeSelectorTerms:
              - matchExpressions: [{ key: disk, operator: In, values: [ssd] }]
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 5
              preference:
                matchExpressions: [{ key: disk, operator: In, values: [ssd] }]
        podAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - labelSelector:
                matchLabels: { app: web }
                matchExpressions: [{ key: tier, operator: NotIn, values: [db] }]
              topologyKey: zone
              namespaces: [shop]
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 50
              podAffinityTerm:
                labelSelector: { matchLabels: { app: web } }
                topologyKey: kubernetes.io/hostname
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: zone
          whenUnsatisfiable: DoNotSchedule
          labelSelector: { matchLabels: { app: web } }
          minDomains: 2
          nodeTaintsPolicy: Honor

- object:
    apiVersion: v1
    kind: Pod
    metadata: { name: secure }
    spec:
      hostname: h
      subdomain: sub
      dnsPolicy: None
      dnsConfig:
        nameservers: [1.1.1.1]
        searches: [a.local]
        options: [{ name: ndots, value: '2' }]
      hostAliases: [{ ip: 10.0.0.1, hostnames: [db.local] }]
      activeDeadlineSeconds: 9000
      shareProcessNamespace: true
      readinessGates: [{ conditionType: a.io/ok }]
      os: { name: linux }
      securityContext:
        runAsUser: 1000
        runAsGroup: 1000
        fsGroup: 2000
        fsGroupChangePolicy: Always
        supplementalGroups: [5]
        seccompProfile: { type: RuntimeDefault }
        sysctls: [{ name: net.ipv4.tcp_syncookies, value: '1' }]
      containers:
        - name: c
          image: nginx:1.27
          resizePolicy: [{ resourceName: cpu, restartPolicy: NotRequired }]
          resources: { limits: { nvidia.com/gpu: '1', ephemeral-storage: 1Gi } }
          readinessProbe: { grpc: { port: 9000 } }
          securityContext:
            runAsUser: 1001
            runAsNonRoot: true
            privileged: false
            allowPrivilegeEscalation: false
            capabilities: { add: [NET_ADMIN], drop: [ALL] }
            appArmorProfile: { type: RuntimeDefault }

- object:
    apiVersion: apps/v1
    kind: Deployment
    metadata: { name: web, labels: { app: web } }
    spec:
      replicas: 2
      minReadySeconds: 5
      revisionHistoryLimit: 3
      progressDeadlineSeconds: 60
      paused: false
      selector:
        matchLabels: { app: web }
        matchExpressions: [{ key: tier, operator: NotIn, values: [db] }]
      strategy:
        type: RollingUpdate
        rollingUpdate: { maxSurge: 25%, maxUnavailable: 0 }
      template:
        metadata: { labels: { app: web } }
        spec: { containers: [{ name: c, image: nginx:1.27 }] }

- with: [config, secret, claim]
  object:
    apiVersion: apps/v1
    kind: Deployment
    metadata: { name: rich }
    spec:
      selector: { matchLabels: { app: web } }
      template:
        metadata: { labels: { app: web } }
        spec:
          containers:
            - name: c
              image: nginx:1.27
              imagePullPolicy: IfNotPresent
              args: [nginx, -g, daemon off;]
              workingDir: /srv
              terminationMessagePolicy: File
              ports:
                - name: http
                  containerPort: 80
                  protocol: TCP
                  hostPort: 8080
              env:
                - { name: A, value: one }
                - name: B
                  valueFrom:
                    configMapKeyRef: { name: cfg, key: k, optional: true }
                - name: C
                  valueFrom: { secretKeyRef: { name: sec, key: k } }
                - name: D
                  valueFrom: { fieldRef: { fieldPath: metadata.name } }
                - name: E
                  valueFrom:
                    resourceFieldRef: { resource: limits.cpu, divisor: 1m }
              envFrom:
                - { prefix: P_, configMapRef: { name: cfg } }
                - { secretRef: { name: sec } }
              resources:
                requests: { cpu: 100m, memory: 64Mi }
                limits: { cpu: 500m, memory: 128Mi }
              livenessProbe:
                httpGet:
                  path: /
                  port: http
                  scheme: HTTP
                  httpHeaders: [{ name: X-A, value: b }]
                initialDelaySeconds: 3
                periodSeconds: 5
                successThreshold: 1
              readinessProbe:
                tcpSocket: { port: 80 }
                timeoutSeconds: 2
                failureThreshold: 2
              startupProbe: { exec: { command: ['true'] } }
              lifecycle:
                preStop: { sleep: { seconds: 5 } }
                postStart: { exec: { command: ['true'] } }
              volumeMounts:
                - name: tmp
                  mountPath: /tmp
                  mountPropagation: None
                - name: cfg
                  mountPath: /cfg
                  subPath: a
                  readOnly: true
          nodeSelector: { disk: ssd }
          schedulerName: default-scheduler
          tolerations:
            - key: gpu
              operator: Equal
              value: 'yes'
              effect: NoSchedule
            - key: down
              operator: Exists
              effect: NoExecute
              tolerationSeconds: 30
          affinity:
            nodeAffinity:
              requiredDuringSchedulingIgnoredDuringExecution:
                nodeSelectorTerms:
                  - matchExpressions:
                      - { key: disk, operator: In, values: [ssd] }
              preferredDuringSchedulingIgnoredDuringExecution:
                - weight: 5
                  preference:
                    matchExpressions:
                      - { key: disk, operator: In, values: [ssd] }
            podAffinity:
              requiredDuringSchedulingIgnoredDuringExecution:
                - labelSelector:
                    matchLabels: { app: web }
                    matchExpressions:
                      - key: tier
                        operator: NotIn
                        values: [db]
                  topologyKey: zone
                  namespaces: [shop]
            podAntiAffinity:
              preferredDuringSchedulingIgnoredDuringExecution:
                - weight: 50
                  podAffinityTerm:
                    labelSelector: { matchLabels: { app: web } }
                    topologyKey: kubernetes.io/hostname
          topologySpreadConstraints:
            - maxSkew: 1
              topologyKey: zone
              whenUnsatisfiable: DoNotSchedule
              labelSelector: { matchLabels: { app: web } }
              minDomains: 2
              nodeTaintsPolicy: Honor
          volumes:
            - name: tmp
              emptyDir: { medium: Memory, sizeLimit: 1Gi }
            - name: cfg
              configMap:
                name: cfg
                defaultMode: 420
                items: [{ key: k, path: a, mode: 256 }]
            - { name: sec, secret: { secretName: sec } }
            - name: host
              hostPath: { path: /data, type: DirectoryOrCreate }
            - { name: pvc, persistentVolumeClaim: { claimName: data } }
            - name: down
              downwardAPI:
                items:
                  - path: l
                    fieldRef: { fieldPath: metadata.labels }
            - name: all
              projected:
                sources:
                  - secret: { name: sec, items: [{ key: k, path: s }] }
                  - serviceAccountToken: { path: t, expirationSeconds: 3600 }
            - name: eph
              ephemeral:
                volumeClaimTemplate:
                  spec:
                    accessModes: [ReadWriteOnce]
                    storageClassName: slow
                    volumeMode: Filesystem
                    resources: { requests: { storage: 1Gi } }
          restartPolicy: Always
          terminationGracePeriodSeconds: 20
          serviceAccountName: default
          imagePullSecrets: [{ name: pull }]
          initContainers:
            - { name: init, image: busybox, command: ['true'] }
            - name: side
              image: registry.k8s.io/pause:3.10
              restartPolicy: Always

- object:
    apiVersion: apps/v1
    kind: ReplicaSet
    metadata: { name: web }
    spec:
      replicas: 2
      minReadySeconds: 1
      selector: { matchLabels: { app: web } }
      template:
        metadata: { labels: { app: web } }
        spec: { containers: [{ name: c, image: nginx:1.27 }] }

- object:
    apiVersion: apps/v1
    kind: StatefulSet
    metadata: { name: web }
    spec:
      replicas: 2
      serviceName: web
      podManagementPolicy: OrderedReady
      revisionHistoryLimit: 3
      ordinals: { start: 1 }
      updateStrategy: { type: RollingUpdate, rollingUpdate: { partition: 1 } }
      persistentVolumeClaimRetentionPolicy: { whenDeleted: Delete, whenScaled: Retain }
      selector: { matchLabels: { app: web } }
      template:
        metadata: { labels: { app: web } }
        spec:
          containers:
            - name: c
              image: nginx:1.27
              volumeMounts: [{ name: data, mountPath: /data }]
      volumeClaimTemplates:
        - metadata: { name: data }
          spec:
            accessModes: [ReadWriteOnce]
            storageClassName: slow
            volumeMode: Filesystem
            resources: { requests: { storage: 1Gi } }

- object:
    apiVersion: apps/v1
    kind: DaemonSet
    metadata: { name: web }
    spec:
      minReadySeconds: 1
      revisionHistoryLimit: 2
      updateStrategy:
        type: RollingUpdate
        rollingUpdate: { maxUnavailable: 1, maxSurge: 0 }
      selector: { matchLabels: { app: web } }
      template:
        metadata: { labels: { app: web } }
        spec: { containers: [{ name: c, image: nginx:1.27 }] }

- object:
    apiVersion: batch/v1
    kind: Job
    metadata: { name: plain }
    spec:
      completions: 3
      parallelism: 2
      backoffLimit: 2
      activeDeadlineSeconds: 900
      ttlSecondsAfterFinished: 60
      suspend: false
      template:
        metadata: { labels: { app: web } }
        spec:
          containers: [{ name: c, image: nginx:1.27 }]
          restartPolicy: OnFailure

- object:
    apiVersion: batch/v1
    kind: Job
    metadata: { name: indexed }
    spec:
      completions: 4
      completionMode: Indexed
      backoffLimitPerIndex: 1
      maxFailedIndexes: 2
      podReplacementPolicy: Failed
      successPolicy: { rules: [{ succeededIndexes: 0-1, succeededCount: 1 }] }
      podFailurePolicy:
        rules:
          - action: FailJob
            onExitCodes: { containerName: c, operator: In, values: [42] }
          - action: Ignore
            onPodConditions: [{ type: DisruptionTarget, status: 'True' }]
      template:
        metadata: { labels: { app: web } }
        spec:
          containers: [{ name: c, image: nginx:1.27 }]
          restartPolicy: Never

- object:
    apiVersion: batch/v1
    kind: CronJob
    metadata: { name: cron }
    spec:
      schedule: '* * * * *'
      timeZone: Asia/Seoul
      concurrencyPolicy: Forbid
      startingDeadlineSeconds: 30
      successfulJobsHistoryLimit: 2
      failedJobsHistoryLimit: 2
      jobTemplate:
        spec:
          backoffLimit: 1
          template:
            metadata: { labels: { app: web } }
            spec:
              containers: [{ name: c, image: nginx:1.27 }]
              restartPolicy: Never

- with: [web, client]
  object:
    apiVersion: v1
    kind: Service
    metadata: { name: inner }
    spec:
      type: ClusterIP
      selector: { app: web }
      sessionAffinity: ClientIP
      sessionAffinityConfig: { clientIP: { timeoutSeconds: 60 } }
      internalTrafficPolicy: Cluster
      ipFamilyPolicy: SingleStack
      ipFamilies: [IPv4]
      ports:
        - name: http
          port: 80
          targetPort: http
          protocol: TCP
          appProtocol: http
        - { name: dns, port: 53, targetPort: 5353, protocol: UDP }

- with: [web, client]
  object:
    apiVersion: v1
    kind: Service
    metadata: { name: outer }
    spec:
      type: LoadBalancer
      selector: { app: web }
      externalTrafficPolicy: Local
      loadBalancerSourceRanges: [10.0.0.0/8]
      ports: [{ port: 80, nodePort: 30080 }]

- with: [web, client]
  object:
    apiVersion: v1
    kind: Service
    metadata: { name: headless }
    spec:
      clusterIP: None
      selector: { app: web }
      publishNotReadyAddresses: true
      ports: [{ port: 80 }]

- with: [web, client]
  object:
    apiVersion: v1
    kind: Service
    metadata: { name: alias }
    spec: { type: ExternalName, externalName: db.example.com }

- with: [config-user]
  object:
    apiVersion: v1
    kind: ConfigMap
    metadata:
      name: cfg
      labels: { app: web }
      annotations: { note: hi }
      finalizers: [a.io/keep]
    data: { k: v, app.conf: x }
    binaryData: { bin: AAEC }
    immutable: true

- with: [secret-user]
  object:
    apiVersion: v1
    kind: Secret
    metadata: { name: sec }
    type: Opaque
    data: { k: dg== }
    stringData: { p: word }

- with: [secret-user]
  object:
    apiVersion: v1
    kind: Secret
    metadata: { name: pull }
    type: kubernetes.io/dockerconfigjson
    data: { .dockerconfigjson: e30= }

- with: [secret-user]
  object:
    apiVersion: v1
    kind: Secret
    metadata: { name: tls }
    type: kubernetes.io/tls
    data: { tls.crt: dg==, tls.key: dg== }

- with: [volume, claim-user]
  object:
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: { name: data }
    spec:
      accessModes: [ReadWriteOnce]
      storageClassName: slow
      volumeMode: Filesystem
      resources: { requests: { storage: 1Gi } }
      selector: { matchLabels: { app: web } }
      volumeName: disk-slot0
      dataSource: { kind: PersistentVolumeClaim, name: old }

- with: [static-claim, claim-user]
  object:
    apiVersion: v1
    kind: PersistentVolume
    metadata: { name: local-slot0 }
    spec:
      capacity: { storage: 1Gi }
      accessModes: [ReadWriteOnce]
      persistentVolumeReclaimPolicy: Retain
      storageClassName: static
      volumeMode: Filesystem
      local: { path: /mnt }
      nodeAffinity:
        required:
          nodeSelectorTerms:
            - matchExpressions: [{ key: disk, operator: In, values: [ssd] }]

- with: [static-claim, claim-user]
  object:
    apiVersion: v1
    kind: PersistentVolume
    metadata: { name: nfs-slot0 }
    spec:
      capacity: { storage: 1Gi }
      storageClassName: static
      accessModes: [ReadWriteOnce]
      mountOptions: [hard]
      nfs: { server: nfs.local, path: /share }

- with: [dynamic-claim, claim-user]
  object:
    apiVersion: storage.k8s.io/v1
    kind: StorageClass
    metadata: { name: slow-slot0 }
    provisioner: rancher.io/local-path
    parameters: { type: hdd }
    reclaimPolicy: Delete
    volumeBindingMode: WaitForFirstConsumer
    allowVolumeExpansion: true
    allowedTopologies: [{ matchLabelExpressions: [{ key: zone, values: [a] }] }]

- with: [web, service]
  object:
    apiVersion: networking.k8s.io/v1
    kind: Ingress
    metadata: { name: web }
    spec:
      ingressClassName: nginx
      defaultBackend: { service: { name: web, port: { name: http } } }
      tls: [{ hosts: [slot0.example.com], secretName: tls }]
      rules:
        - host: slot0.example.com
          http:
            paths:
              - path: /api
                pathType: Prefix
                backend: { service: { name: web, port: { number: 80 } } }

- with: [web, service, ingress]
  object:
    apiVersion: networking.k8s.io/v1
    kind: IngressClass
    metadata: { name: edge-slot0 }
    spec:
      controller: a.io/edge
      parameters: { apiGroup: a.io, kind: Params, name: p, scope: Cluster }

- with: [web, service, client]
  object:
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: { name: web }
    spec:
      podSelector: { matchLabels: { app: web } }
      policyTypes: [Ingress, Egress]
      ingress:
        - from:
            - podSelector:
                matchLabels: { app: web }
                matchExpressions: [{ key: tier, operator: NotIn, values: [db] }]
            - { namespaceSelector: { matchLabels: { app: web } } }
          ports: [{ port: http, protocol: TCP }]
      egress:
        - to: [{ ipBlock: { cidr: 10.0.0.0/8, except: [10.1.0.0/16] } }]
          ports: [{ port: 100, endPort: 200 }]

- with: [web]
  object:
    apiVersion: autoscaling/v2
    kind: HorizontalPodAutoscaler
    metadata: { name: web }
    spec:
      scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: web }
      minReplicas: 2
      maxReplicas: 5
      metrics:
        - type: Resource
          resource:
            name: cpu
            target: { type: Utilization, averageUtilization: 50 }
        - type: Pods
          pods:
            metric: { name: rps }
            target: { type: AverageValue, averageValue: 100m }
      behavior:
        scaleDown:
          stabilizationWindowSeconds: 60
          selectPolicy: Max
          policies: [{ type: Percent, value: 50, periodSeconds: 30 }]

- with: [web]
  object:
    apiVersion: policy/v1
    kind: PodDisruptionBudget
    metadata: { name: web }
    spec:
      minAvailable: 50%
      selector:
        matchLabels: { app: web }
        matchExpressions: [{ key: tier, operator: NotIn, values: [db] }]
      unhealthyPodEvictionPolicy: AlwaysAllow

- with: [bot]
  object:
    apiVersion: v1
    kind: ServiceAccount
    metadata: { name: bot }
    automountServiceAccountToken: false
    imagePullSecrets: [{ name: pull }]
    secrets: [{ name: sec }]

- with: [account, role-binding, bot]
  object:
    apiVersion: rbac.authorization.k8s.io/v1
    kind: Role
    metadata: { name: reader }
    rules:
      - apiGroups: ['']
        resources: [pods]
        resourceNames: [a]
        verbs: [get]

- with: [account, cluster-role-binding, bot]
  object:
    apiVersion: rbac.authorization.k8s.io/v1
    kind: ClusterRole
    metadata: { name: reader-slot0 }
    rules: [{ nonResourceURLs: [/healthz], verbs: [get] }]
    aggregationRule: { clusterRoleSelectors: [{ matchLabels: { app: web } }] }

- with: [account, role, bot]
  object:
    apiVersion: rbac.authorization.k8s.io/v1
    kind: RoleBinding
    metadata: { name: reader }
    subjects:
      - { kind: ServiceAccount, name: bot, namespace: slot0 }
      - kind: User
        name: jane
        apiGroup: rbac.authorization.k8s.io
    roleRef:
      apiGroup: rbac.authorization.k8s.io
      kind: Role
      name: reader

- with: [account, bot]
  object:
    apiVersion: rbac.authorization.k8s.io/v1
    kind: ClusterRoleBinding
    metadata: { name: reader-slot0 }
    subjects:
      - { kind: ServiceAccount, name: bot, namespace: slot0 }
      - kind: User
        name: jane
        apiGroup: rbac.authorization.k8s.io
    roleRef:
      apiGroup: rbac.authorization.k8s.io
      kind: ClusterRole
      name: reader

- with: [urgent]
  object:
    apiVersion: v1
    kind: ResourceQuota
    metadata: { name: quota }
    spec:
      hard: { pods: '10', requests.cpu: 500m, limits.memory: 4Gi }
      scopes: [NotTerminating]
      scopeSelector:
        matchExpressions:
          - scopeName: PriorityClass
            operator: In
            values: [high]

- with: [claim, claim-user]
  object:
    apiVersion: v1
    kind: LimitRange
    metadata: { name: limits }
    spec:
      limits:
        - type: Container
          min: { cpu: 50m }
          max: { cpu: 900m }
          default: { cpu: 500m }
          defaultRequest: { cpu: 200m }
          maxLimitRequestRatio: { cpu: '4' }
        - { type: PersistentVolumeClaim, max: { storage: 5Gi } }

- with: [tenant]
  object:
    apiVersion: v1
    kind: Namespace
    metadata:
      name: shop-slot0
      labels: { pod-security.kubernetes.io/enforce: baseline }
    spec: { finalizers: [kubernetes] }

- with: [prioritized]
  object:
    apiVersion: scheduling.k8s.io/v1
    kind: PriorityClass
    metadata: { name: high-slot0 }
    value: 1000
    globalDefault: false
    preemptionPolicy: Never
    description: urgent

- with: [manual-service, client]
  object:
    apiVersion: discovery.k8s.io/v1
    kind: EndpointSlice
    metadata: { name: db, labels: { kubernetes.io/service-name: db } }
    addressType: IPv4
    ports: [{ name: sql, port: 5432, protocol: TCP }]
    endpoints:
      - addresses: [10.1.2.3]
        hostname: db
        nodeName: n1
        conditions: { ready: true }

- with: [pinned]
  object:
    apiVersion: v1
    kind: Node
    metadata: { name: spare-slot0 }
    spec:
      unschedulable: true
      podCIDR: 10.9.0.0/24
      taints: [{ key: gpu, value: 'yes', effect: NoSchedule }]

- with: [cake]
  object:
    apiVersion: apiextensions.k8s.io/v1
    kind: CustomResourceDefinition
    metadata: { name: cakes.slot0.io }
    spec:
      group: slot0.io
      scope: Namespaced
      names:
        plural: cakes
        singular: cake
        kind: Cake
        shortNames: [ck]
      versions:
        - name: v1
          served: true
          storage: true
          additionalPrinterColumns: [{ name: size, type: integer, jsonPath: .spec.size }]
          schema:
            openAPIV3Schema:
              type: object
              properties:
                spec:
                  type: object
                  required: [size]
                  properties:
                    size: { type: integer, minimum: 1, maximum: 9 }
                    taste:
                      type: string
                      enum: [Sweet, Sour]
                      default: Sweet
                    tags:
                      type: array
                      items: { type: string, pattern: '^[a-z]+$' }

- object:
    apiVersion: a.io/v1
    kind: Cake
    metadata: { name: cake }
    spec: { size: 2, taste: Sour, tags: [red] }
