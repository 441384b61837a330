// Mistakes that bug reports often describe, a few from each family. The manifests are ours.
import { patch, poll, runWith, stopClient, web, type OwnApp } from './own-apps.ts';

const deployment = (container: string, pod = '') =>
  `{apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {selector: {matchLabels: {app: web}},
    template: {metadata: {labels: {app: web}}, spec: {${pod} containers: [{name: main, ${container}}]}}}}\n---\n`;
const service = (spec: string) =>
  `{apiVersion: v1, kind: Service, metadata: {name: web}, spec: {selector: {app: web}, ${spec}}}\n---\n`;
const claim = `{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data},
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}\n---\n`;
const withClaim = 'volumes: [{name: data, persistentVolumeClaim: {claimName: data}}],';
const config = `{apiVersion: v1, kind: ConfigMap, metadata: {name: site}, data: {site.conf: ''}}\n---\n`;
const withConfig = 'volumes: [{name: site, configMap: {name: site}}],';
const set = (kind: string, image: string, pod = '') =>
  `{apiVersion: apps/v1, kind: ${kind}, metadata: {name: web}, spec: {selector: {matchLabels: {app: web}},
    template: {metadata: {labels: {app: web}}, spec: {${pod} containers: [{name: main, image: ${image}}]}}}}\n---\n`;
const ingress = (metadata: string, spec: string) =>
  `{apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: web, ${metadata}}, spec: {${spec}}}`;
const backend = 'backend: {service: {name: web, port: {number: 80}}}';
const rule = (host: string) =>
  `rules: [{host: ${host}, http: {paths: [{path: /, pathType: Prefix, ${backend}}]}}]`;

/** Edits the manifest and applies it again. */
const edit = (script: string) => `sed -E '${script}' app.yaml | kubectl apply -f -`;
/** Starts a pod that makes one request. */
const tryOnce = (spec: object, url: string) =>
  `kubectl run client --image=busybox --overrides='${JSON.stringify({ spec })}' -- sh -c 'wget -T 2 -qO- ${url}; sleep 9999'`;
const asApp = (command: string) =>
  `kubectl create sa app; kubectl run tool --image=bitnami/kubectl --overrides='{"spec":{"serviceAccountName":"app"}}' --command -- sh -c 'kubectl ${command}; sleep 9999'`;
const role = (group: string) =>
  `{apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: reader},
    rules: [{apiGroups: ['${group}'], resources: [deployments], verbs: [list]}]}`;
const bind = (account: string) =>
  `kubectl create rolebinding reader --role=reader --serviceaccount=${account}`;
const nginx = deployment('image: nginx');

export const commonMistakes: readonly OwnApp[] = [
  {
    name: 'rbac-group',
    rule: 'forbidden',
    manifest: role('extensions'),
    trigger: `${bind('rbac-group:app')}; ${asApp('get deployments')}`,
    fix: edit('s/extensions/apps/'),
  },
  {
    name: 'rbac-scope',
    rule: 'forbidden',
    manifest: role('apps'),
    trigger: `${bind('rbac-scope:app')}; ${asApp('get deployments -A')}`,
    fix: 'kubectl create clusterrolebinding rbac-scope --clusterrole=view --serviceaccount=rbac-scope:app',
  },
  {
    name: 'rbac-subject',
    rule: 'forbidden',
    manifest: role('apps'),
    trigger: `${bind('rbac-subject:default')}; ${asApp('get deployments')}`,
    fix: 'kubectl set subject rolebinding reader --serviceaccount=rbac-subject:app',
  },
  {
    name: 'no-token',
    rule: 'crash-loop',
    manifest: deployment(
      "image: bitnami/kubectl, command: [sh, -c, 'kubectl get --raw /version && sleep 9999']",
      'automountServiceAccountToken: false,',
    ),
    fix: edit('s/false/true/'),
  },
  {
    name: 'read-only-root',
    rule: 'crash-loop',
    manifest: deployment('image: nginx, securityContext: {readOnlyRootFilesystem: true}'),
    fix: edit('s/true/false/'),
  },
  {
    name: 'hidden-files',
    rule: 'crash-loop',
    manifest:
      config +
      deployment('image: nginx, volumeMounts: [{name: site, mountPath: /etc/nginx}]', withConfig),
    fix: edit('s,/etc/nginx,/site,'),
  },
  {
    name: 'shared-port',
    rule: 'crash-loop',
    manifest: deployment('image: nginx}, {name: cache, image: nginx'),
    fix: edit('s/, .name: cache, image: nginx.//'),
  },
  {
    name: 'failing-hook',
    rule: 'crash-loop',
    manifest: deployment("image: nginx, lifecycle: {postStart: {exec: {command: ['false']}}}"),
    fix: edit('s/false/true/'),
  },
  {
    name: 'crash-on-lookup',
    rule: 'crash-loop',
    manifest: deployment("image: busybox, command: [sh, -c, 'wget -qO- ledger && sleep 9999']"),
    fix: 'kubectl delete deployment web',
  },
  {
    name: 'init-lookup',
    rule: 'init-waits',
    manifest: deployment(
      'image: nginx',
      "initContainers: [{name: wait, image: busybox, command: [sh, -c, 'until nslookup queue; do sleep 5; done']}],",
    ),
    fix: 'kubectl create service externalname queue --external-name=kubernetes.default.svc.cluster.local',
  },
  {
    name: 'probe-port-name',
    rule: 'probe-cannot-pass',
    manifest: deployment('image: nginx, readinessProbe: {httpGet: {port: http}}'),
    fix: edit('s/port: http/port: 80/'),
  },
  {
    name: 'startup-path',
    rule: 'probe-cannot-pass',
    manifest: deployment(
      'image: nginx, startupProbe: {httpGet: {port: 80, path: /healthz}, failureThreshold: 60}',
    ),
  },
  {
    name: 'sub-path',
    rule: 'missing-key',
    manifest:
      config +
      deployment(
        'image: nginx, volumeMounts: [{name: site, mountPath: /site.conf, subPath: nginx.conf}]',
        withConfig,
      ),
    fix: edit('s/nginx.conf/site.conf/'),
  },
  {
    name: 'secret-newline',
    rule: 'surprising-value',
    manifest: `${deployment('image: nginx, envFrom: [{secretRef: {name: login}}]')}{apiVersion: v1, kind: Secret, metadata: {name: login}, data: {PASSWORD: YQo=}}`,
    fix: `${edit('s/YQo=/YQ==/')}; kubectl rollout restart deployment web`,
  },
  {
    name: 'stale-variable',
    rule: 'surprising-value',
    manifest: config + deployment('image: nginx, envFrom: [{configMapRef: {name: site}}]'),
    trigger: `kubectl patch configmap site -p '{"data":{"MODE":"live"}}'`,
    fix: 'kubectl rollout restart deployment web',
  },
  {
    name: 'host-network-dns',
    rule: 'lookup-fails',
    manifest: nginx + service('ports: [{port: 80}]'),
    trigger: tryOnce({ hostNetwork: true }, 'web'),
    fix: stopClient,
  },
  {
    name: 'headless-port',
    rule: 'calls-fail',
    manifest: nginx + service('clusterIP: None, ports: [{port: 8080, targetPort: 80}]'),
    trigger: poll('web:8080'),
    fix: `${edit('s/8080/80/')}; ${stopClient}`,
  },
  {
    name: 'local-traffic',
    rule: 'calls-fail',
    manifest:
      deployment('image: nginx', 'nodeName: w1-k8s,') +
      service('type: NodePort, externalTrafficPolicy: Local, ports: [{port: 80, nodePort: 30007}]'),
    trigger: 'curl -m 1 w2-k8s:30007 || true',
    fix: patch('service web', { externalTrafficPolicy: 'Cluster' }),
  },
  {
    name: 'dns-namespace-label',
    rule: 'call-dropped',
    manifest: `{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: out}, spec: {podSelector: {}, policyTypes: [Egress],
      egress: [{to: [{podSelector: {}}]}, {to: [{namespaceSelector: {matchLabels: {role: kube-system}}}], ports: [{port: 53, protocol: UDP}]}]}}`,
    trigger: `${web}; ${poll('web')}`,
    fix: edit('s,role:,kubernetes.io/metadata.name:,'),
  },
  {
    name: 'class-annotation',
    rule: 'ingress-without-controller',
    manifest: ingress('annotations: {kubernetes.io/ingress.class: traefik}', rule('class.test')),
    trigger: web,
    fix: edit('s/traefik/nginx/'),
  },
  {
    name: 'tls-host',
    rule: 'tls-misses-host',
    manifest: ingress(
      '',
      `ingressClassName: nginx, tls: [{hosts: [tsl.test]}], ${rule('tls.test')}`,
    ),
    trigger: web,
    fix: edit('s/tsl/tls/'),
  },
  {
    name: 'job-sidecar',
    rule: 'job-stalled',
    manifest: `{apiVersion: batch/v1, kind: Job, metadata: {name: migrate}, spec: {template: {spec: {restartPolicy: Never,
      containers: [{name: main, image: busybox, command: [echo]}, {name: proxy, image: nginx}]}}}}`,
    fix: 'kubectl delete job migrate',
  },
  {
    name: 'cron-forbid',
    rule: 'job-stalled',
    manifest: `{apiVersion: batch/v1, kind: CronJob, metadata: {name: report}, spec: {schedule: '* * * * *', concurrencyPolicy: Forbid,
      jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [{name: main, image: nginx}]}}}}}}`,
    fix: patch('cronjob report', { concurrencyPolicy: 'Replace' }),
  },
  {
    name: 'daemon-without-nodes',
    rule: 'controller-waits',
    manifest: set('DaemonSet', 'nginx', 'nodeSelector: {disk: ssd},'),
    fix: edit('s/disk: ssd//'),
  },
  {
    name: 'stuck-statefulset',
    rule: 'controller-waits',
    manifest: set('StatefulSet', 'nginx', 'nodeSelector: {disk: ssd},'),
    trigger: edit('s/disk: ssd//'),
    fix: 'kubectl delete pod web-0',
  },
  {
    name: 'unsafe-sysctl',
    rule: 'evicted',
    trigger: runWith({
      nodeName: 'w1-k8s',
      securityContext: { sysctls: [{ name: 'net.core.somaxconn', value: '1024' }] },
    }),
    fix: 'kubectl delete pod web',
  },
  {
    name: 'claim-and-node-name',
    rule: 'claim-unbound',
    manifest: claim + deployment('image: nginx', `nodeName: w1-k8s, ${withClaim}`),
    fix: edit('s/nodeName: w1-k8s,//'),
  },
  {
    name: 'claim-grows',
    rule: 'claim-degraded',
    manifest: `${claim.replace('spec: {', 'spec: {storageClassName: growing, ')}${deployment('image: nginx', withClaim)}
      {apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: growing}, provisioner: rancher.io/local-path,
        volumeBindingMode: WaitForFirstConsumer, allowVolumeExpansion: true}`,
    trigger: patch('pvc data', { resources: { requests: { storage: '2Gi' } } }),
    fix: 'kubectl delete deployment/web pvc/data',
  },
  {
    name: 'two-budgets',
    rule: 'budget-allows-nothing',
    manifest: nginx,
    trigger: 'for n in a b; do kubectl create pdb $n --selector=app=web --max-unavailable=1; done',
    fix: 'kubectl delete pdb b',
  },
  {
    name: 'removed-api',
    rule: 'refused',
    trigger: `echo '${nginx.replace('apps/v1', 'extensions/v1beta1')}' > app.yaml; ! kubectl apply -f app.yaml`,
    fix: "sed 's,extensions/v1beta1,apps/v1,' app.yaml | kubectl apply -f -",
  },
  {
    name: 'pod-name-lookup',
    rule: 'lookup-fails',
    manifest: `${service('clusterIP: None')}{apiVersion: v1, kind: Pod, metadata: {name: one, labels: {app: web}},
      spec: {subdomain: web, containers: [{name: main, image: nginx}]}}`,
    trigger: tryOnce({}, 'one'),
    fix: `kubectl delete pod one --now; ${edit('s/subdomain:/hostname: one, &/')}; sleep 15; kubectl exec client -- wget -qO- one.web`,
  },
  {
    name: 'lookup-once',
    rule: 'lookup-fails',
    manifest: nginx + service('ports: [{port: 80}]'),
    trigger: tryOnce({}, 'webb'),
    fix: stopClient,
  },
  {
    name: 'empty-host-path',
    rule: 'http-error',
    manifest: deployment(
      'image: nginx, volumeMounts: [{name: site, mountPath: /usr/share/nginx/html}]',
      'nodeName: w1-k8s, volumes: [{name: site, hostPath: {path: /mnt/site}}],',
    ),
    trigger: 'kubectl exec deploy/web -- curl -s localhost',
    fix: "kubectl exec deploy/web -- sh -c 'echo hi > /usr/share/nginx/html/index.html; curl -s localhost'",
  },
  {
    name: 'autoscaler-of-role',
    rule: 'condition-false',
    manifest: `${role('apps')}\n---\n{apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, metadata: {name: web},
      spec: {maxReplicas: 1, scaleTargetRef: {apiVersion: rbac.authorization.k8s.io/v1, kind: Role, name: reader}}}`,
    fix: 'kubectl delete hpa web',
  },
  {
    name: 'certificate-elsewhere',
    rule: 'missing-reference',
    manifest:
      nginx +
      service('ports: [{port: 80}]') +
      ingress(
        '',
        `ingressClassName: nginx, tls: [{hosts: [far.test], secretName: far}], ${rule('far.test')}`,
      ),
    trigger: 'kubectl create secret generic far -n default',
    fix: 'kubectl create secret generic far',
  },
  {
    name: 'unready-peer',
    rule: 'never-ready',
    manifest:
      service('clusterIP: None, ports: [{port: 80}]') +
      deployment(
        `image: busybox, readinessProbe: {tcpSocket: {port: 80}},
          command: [sh, -c, 'until nslookup web.unready-peer.svc.cluster.local | grep Name:; do sleep 5; done; httpd -f']`,
      ),
    fix: patch('service web', { publishNotReadyAddresses: true }),
  },
  {
    name: 'service-link',
    rule: 'crash-loop',
    manifest: deployment(
      "image: bitnami/kubectl, command: [sh, -c, 'kubectl version && sleep 9999']",
    ),
    trigger:
      'kubectl create service clusterip kubernetes-service --tcp=6443; kubectl set selector service kubernetes-service app=web; kubectl delete pod -l app=web --now',
    fix: 'kubectl delete service kubernetes-service; kubectl delete pod -l app=web --now',
  },
  {
    name: 'node-dns',
    rule: 'unresolvable-call',
    manifest: deployment(
      "image: example.com/app, env: [{name: API_URL, value: 'https://kubernetes.default.svc'}]",
      'dnsPolicy: Default,',
    ),
    fix: edit('s/dnsPolicy: Default/dnsPolicy: ClusterFirst/'),
  },
  {
    name: 'address-in-secret',
    rule: 'no-endpoints',
    manifest: `${deployment('image: nginx, envFrom: [{secretRef: {name: db}}]')}
      {apiVersion: v1, kind: Secret, metadata: {name: db}, stringData: {URL: 'redis://me:hush@db:6379'}}`,
    trigger:
      'kubectl create deployment db --image=redis --replicas=0; kubectl expose deployment db --port=6379',
    fix: 'kubectl delete -f app.yaml',
  },
  {
    name: 'https-probe',
    rule: 'never-ready',
    manifest: deployment('image: nginx, readinessProbe: {httpGet: {port: 80, scheme: HTTPS}}'),
  },
  {
    name: 'idle-memory',
    rule: 'autoscaler-at-limit',
    manifest: `${deployment('image: nginx, resources: {requests: {memory: 1Mi}}')}
      {apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, metadata: {name: web}, spec: {
        scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}, maxReplicas: 1,
        metrics: [{type: Resource, resource: {name: memory, target: {type: Utilization, averageUtilization: 80}}}]}}`,
    fix: 'kubectl delete hpa web',
  },
  {
    name: 'no-command',
    rule: 'crash-loop',
    manifest: deployment('image: busybox'),
    fix: edit('s/busybox/nginx/'),
  },
  {
    name: 'data-on-empty-dir',
    rule: 'data-not-persisted',
    manifest: deployment(
      'image: mongo, volumeMounts: [{name: data, mountPath: /data/db}]',
      'volumes: [{name: data, emptyDir: {}}],',
    ),
    fix: 'kubectl delete -f app.yaml',
  },
];
