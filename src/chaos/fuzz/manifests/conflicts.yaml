# Fields that may contradict their neighbors. `at` is a pattern for "<kind> <dotted path>", and each
# entry of `add` is one mutation there.
- at: (Probe|preStop|postStart)$
  add: [{ exec: { command: ['true'] } }, { tcpSocket: { port: 1 } }]

- at: Probe$
  add: [{ successThreshold: 2 }, { terminationGracePeriodSeconds: 5 }]

- at: env\.\d+$
  add:
    - { value: x }
    - { valueFrom: { fieldRef: { fieldPath: spec.nodeName } } }

- at: valueFrom$
  add: [{ secretKeyRef: { name: s, key: k } }]

- at: envFrom\.0$
  add: [{ secretRef: { name: s } }]

- at: volumes\.\d+$
  add: [{ emptyDir: {} }, { hostPath: { path: /x } }]

- at: volumeMounts\.\d+$
  add:
    - { subPathExpr: $(A) }
    - { mountPropagation: Bidirectional }
    - { recursiveReadOnly: Enabled }

- at: initContainers\.0$
  add:
    - { name: c }
    - { readinessProbe: { tcpSocket: { port: 1 } } }
    - { lifecycle: { preStop: { exec: { command: [x] } } } }

- at: (^Pod |template\.)spec$
  add:
    - { hostNetwork: true }
    - { hostPID: true }
    - { restartPolicy: Never }
    - { restartPolicy: Always }
    - { activeDeadlineSeconds: 5 }
    - { dnsPolicy: None }
    - { priority: 5 }
    - { nodeName: 'n', schedulingGates: [{ name: g }] }
    - { os: { name: windows } }
    - { ephemeralContainers: [{ name: e, image: nginx:1.27 }] }

- at: containers\.0\.securityContext$
  add: [{ privileged: true }]

- at: Profile$
  add: [{ localhostProfile: p }, { type: Localhost }]

- at: containers\.0\.resources$
  add: [{ requests: { cpu: '2' } }, { requests: { nvidia.com/gpu: '2' } }]

- at: (tolerations|matchExpressions)\.\d+$
  add: [{ operator: Exists }]

- at: tolerations\.\d+$
  add: [{ tolerationSeconds: 5 }, { value: v }]

- at: \.strategy$
  add: [{ type: Recreate }]

- at: updateStrategy$
  add: [{ type: OnDelete }]

- at: ^D.*rollingUpdate$
  add: [{ maxSurge: 0, maxUnavailable: 0 }, { maxSurge: 1, maxUnavailable: 1 }]

- at: ^Job spec$|jobTemplate\.spec$
  add:
    - { selector: { matchLabels: { app: web } } }
    - { manualSelector: true }
    - { completionMode: NonIndexed }
    - { completionMode: Indexed }
    - { backoffLimitPerIndex: 1 }

- at: ^CronJob spec$
  add: [{ schedule: TZ=UTC 0 * * * * }]

- at: ^Service spec$
  add:
    - { type: ClusterIP }
    - { type: NodePort }
    - { type: LoadBalancer }
    - { type: ExternalName }
    - { clusterIP: None }
    - { clusterIP: 1.2.3.4 }
    - { externalName: a.io }
    - { externalTrafficPolicy: Local }
    - { sessionAffinity: None }
    - { loadBalancerClass: a.io/lb }
    - { healthCheckNodePort: 30070 }
    - { ipFamilyPolicy: RequireDualStack }

- at: ^Service spec.ports.\d$
  add: [{ nodePort: 30081 }]

- at: ^ConfigMap binaryData$
  add: [{ k: dg== }]

- at: ^Secret $
  add:
    - { type: kubernetes.io/basic-auth }
    - { type: kubernetes.io/service-account-token }

- at: ^PersistentVolume spec$
  add: [{ hostPath: { path: /x } }]

- at: ^PersistentVolume(Claim)? spec$
  add: [{ accessModes: [ReadWriteOnce, ReadWriteOncePod] }]

- at: service\.port$
  add: [{ name: http, number: 80 }]

- at: ackend$
  add: [{ resource: { kind: Bucket, name: b } }]

- at: ^Ingress metadata$
  add: [{ annotations: { kubernetes.io/ingress.class: other } }]

- at: \.to\.0$
  add: [{ podSelector: {} }]

- at: ingress.0.ports.0$
  add: [{ endPort: 90 }]

- at: \.target$
  add: [{ averageValue: '1', averageUtilization: 5 }, { type: Value }]

- at: metrics\.\d$
  add: [{ type: External }]

- at: ^Horizontal\w+ spec$
  add: [{ minReplicas: 9 }]

- at: ^PodDisruptionBudget spec$
  add: [{ maxUnavailable: 1 }]

- at: Role rules\.0$
  add: [{ nonResourceURLs: [/x], resources: [pods] }]

- at: subjects\.0$
  add: [{ apiGroup: rbac.authorization.k8s.io }]

- at: roleRef$
  add: [{ kind: Role }, { kind: ClusterRole }]

- at: ^ResourceQuota spec$
  add:
    - { scopes: [BestEffort] }
    - { scopes: [Terminating, NotTerminating] }

- at: limits\.0$
  add: [{ type: Pod }, { min: { cpu: '2' } }]
