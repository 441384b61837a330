// Applications that once got a false all-clear or the wrong cause, plus similar cases.
import { readFileSync } from 'node:fs';

export interface OwnApp {
  /** Also used as its namespace. */
  readonly name: string;
  /** The rule of its first problem. */
  readonly rule: string;
  readonly manifest?: string;
  /** A shell command to run once the manifest has settled. The manifest is in `app.yaml`. */
  readonly trigger?: string;
  /** A shell command that resolves the problem. Defaults to the problem's suggested fix. */
  readonly fix?: string;
}

export const readInput = (name: string): string =>
  readFileSync(`src/scene/judge/diagnosis/testdata/${name}.yaml`, 'utf8');

const fromFile = (name: string) => ({ name, manifest: readInput(name) });
export const web =
  'kubectl create deployment web --image=nginx; kubectl expose deployment web --port=80';
export const poll = (url: string) =>
  `kubectl run client --image=busybox -- sh -c 'trap exit TERM; while true; do wget -T 2 -qO- ${url}; sleep 4; done'`;
/**
 * Exposes `web` with an Ingress rule, and repeatedly requests a host and path through the
 * controller.
 */
const route = (rule: string, host: string, path: string) =>
  `${web}; kubectl create ingress web --class=nginx --rule=${rule}; ${poll(`--header Host:${host} ingress-nginx-controller.ingress-nginx${path}`)}`;
const nginxPrefix = 'nginx.ingress.kubernetes.io';
const editIngress = (script: string) =>
  `kubectl get ingress web -o yaml | sed ${script} | kubectl replace -f -`;
export const stopClient = 'kubectl delete pod client --now';
export const patch = (object: string, spec: object) =>
  `kubectl patch ${object} --type=merge -p '${JSON.stringify({ spec })}'`;
export const runWith = (spec: object) =>
  `kubectl run web --image=nginx --overrides='${JSON.stringify({ spec })}'`;
const allow = (rule: string) =>
  `{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: web}, spec: {podSelector: {matchLabels: {app: web}}, ingress: [${rule}]}}`;
/** Volumes and classes are cluster-wide, so each case needs its own names. */
const withOwnVolume = (input: string, name: string) =>
  readInput(input).replace(/\b(disk|manual)\b|(?<=\/mnt\/)d/g, name);

export const ownApps: readonly OwnApp[] = [
  {
    ...fromFile('namespace-label'),
    rule: 'call-dropped',
    fix: 'kubectl label namespace ingress-nginx name=ingress-nginx',
  },
  {
    name: 'policy-pods',
    rule: 'call-dropped',
    manifest: allow('{from: [{podSelector: {matchLabels: {role: front}}}]}'),
    trigger: `${web}; ${poll('web')}`,
    fix: 'kubectl label pod client role=front',
  },
  {
    name: 'policy-port',
    rule: 'call-dropped',
    manifest: allow('{ports: [{port: 443}]}'),
    trigger: `${web}; ${poll('http://web')}`,
    fix: 'kubectl delete networkpolicy web',
  },
  {
    name: 'policy-dns-label',
    rule: 'call-dropped',
    manifest: `{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: out}, spec: {
      podSelector: {}, policyTypes: [Egress], egress: [{to: [{podSelector: {}}]},
        {to: [{namespaceSelector: {}, podSelector: {matchLabels: {name: dns}}}], ports: [{port: 53, protocol: UDP}]}]}}`,
    trigger: `${web}; ${poll('web')}`,
    fix: 'kubectl delete networkpolicy out',
  },
  { ...fromFile('wide-selector'), rule: 'selector-too-wide' },
  {
    name: 'early-service',
    rule: 'selector-finds-nothing',
    trigger: 'kubectl create service clusterip later --tcp=80',
    fix: 'kubectl create deployment later --image=nginx',
  },
  {
    name: 'called-service',
    rule: 'selector-finds-nothing',
    trigger: `kubectl create service clusterip absent --tcp=80; ${poll('absent')}`,
    fix: 'kubectl create deployment absent --image=nginx',
  },
  {
    name: 'scaled-to-zero',
    rule: 'no-endpoints',
    trigger: `${web}; kubectl scale deployment web --replicas=0; ${poll('web')}`,
    fix: 'kubectl scale deployment web --replicas=1',
  },
  {
    name: 'server-error',
    rule: 'calls-fail',
    manifest: readInput('probe-401')
      .replace(/auth_basic .*html;/, 'return 500;')
      .replace('httpGet', 'tcpSocket')
      .replace('path: /, ', ''),
    trigger: `kubectl expose deployment web --port=80; ${poll('web')}`,
    fix: stopClient,
  },
  {
    name: 'missing-page',
    rule: 'http-error',
    trigger: `${web}; ${poll('web/cart')}`,
    fix: stopClient,
  },
  {
    name: 'ingress-host',
    rule: 'http-error',
    trigger: route('sotre.test/=web:80', 'store.test', '/'),
    fix: editIngress('s/sotre/store/'),
  },
  {
    name: 'ingress-path',
    rule: 'http-error',
    trigger: route('exact.test/=web:80', 'exact.test', '/index.html'),
    fix: editIngress('s/Exact/Prefix/'),
  },
  {
    name: 'ingress-prefix',
    rule: 'http-error',
    trigger: route('prefix.test/app=web:80', 'prefix.test', '/app'),
    fix: `kubectl annotate ingress web ${nginxPrefix}/rewrite-target=/`,
  },
  {
    name: 'ingress-allowlist',
    rule: 'http-error',
    trigger: route(
      `closed.test/=web:80 --annotation=${nginxPrefix}/allowlist-source-range=192.0.2.0/24`,
      'closed.test',
      '/',
    ),
    fix: `kubectl annotate ingress web ${nginxPrefix}/allowlist-source-range-`,
  },
  {
    name: 'dns-suffix',
    rule: 'lookup-fails',
    trigger: `${web}; ${poll('web.svc.cluster.local')}`,
    fix: stopClient,
  },
  {
    name: 'dns-no-service',
    rule: 'lookup-fails',
    trigger: `kubectl create deployment orders --image=nginx; ${poll('orders')}`,
    fix: 'kubectl expose deployment orders --port=80',
  },
  {
    name: 'other-namespace',
    rule: 'unknown-host',
    trigger:
      'kubectl create deployment api --image=example.com/api; kubectl set env deployment/api URL=https://kubernetes',
    fix: 'kubectl set env deployment/api URL=https://kubernetes.default',
  },
  {
    ...fromFile('released-volume'),
    rule: 'claim-unbound',
    trigger: 'kubectl delete deploy/web pvc/data; kubectl apply -f app.yaml',
    fix: patch('pv disk', { claimRef: null }),
  },
  {
    name: 'small-volume',
    rule: 'claim-unbound',
    manifest: withOwnVolume('released-volume', 'small').replace('1Gi', '500Mi'),
    fix: patch('pv small', { capacity: { storage: '1Gi' } }),
  },
  {
    ...fromFile('late-class'),
    rule: 'claim-unbound',
    fix: "kubectl delete -f app.yaml; sed 's/storageClassName: quick/storageClassName: local-path/' app.yaml | kubectl apply -f -",
  },
  {
    name: 'scheduling-gate',
    rule: 'pod-stuck',
    trigger: runWith({ schedulingGates: [{ name: 'approval' }] }),
    fix: patch('pod web', { schedulingGates: null }),
  },
  {
    name: 'other-scheduler',
    rule: 'pod-stuck',
    trigger: runWith({ schedulerName: 'batch' }),
    fix: 'kubectl delete pod web',
  },
  {
    name: 'unscalable',
    rule: 'autoscaler-without-target',
    manifest:
      '{apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, metadata: {name: web}, spec: {maxReplicas: 2, scaleTargetRef: {apiVersion: extensions/v1beta1, kind: Deployment, name: web}}}',
    trigger: `${web}; kubectl set resources deployment web --requests=cpu=10m`,
  },
  { ...fromFile('postgres-other-mount'), rule: 'data-not-persisted' },
  { ...fromFile('postgres-parent-mount'), rule: 'data-not-persisted' },
  { ...fromFile('mysql-no-volume'), rule: 'data-not-persisted', fix: 'kubectl delete -f app.yaml' },
  { ...fromFile('two-mysql-one-claim'), rule: 'data-shared' },
  {
    name: 'mysql-deadlock',
    rule: 'data-shared',
    manifest: withOwnVolume('mysql-rollout', 'locked').replace(
      'name: main,',
      'name: main, readinessProbe: {tcpSocket: {port: 3306}},',
    ),
    trigger: 'kubectl rollout restart deployment db',
  },
  { ...fromFile('probe-401'), rule: 'settings-ignored', fix: 'kubectl delete -f app.yaml' },
  {
    name: 'redis-flags',
    rule: 'settings-ignored',
    trigger: 'kubectl run cache --image=redis:7 -- --maxmemory 1mb --requirepass secret',
    fix: 'kubectl delete pod cache',
  },
  {
    name: 'redis-loopback',
    rule: 'wrong-target-port',
    trigger: 'kubectl run cache --image=redis:7 --port=6379 --expose -- --bind 127.0.0.1',
    fix: 'kubectl delete pod cache; kubectl run cache --image=redis:7 -- --bind 0.0.0.0',
  },
  {
    name: 'nginx-daemon',
    rule: 'crash-loop',
    trigger: 'kubectl run web --image=nginx --command -- nginx',
    fix: "kubectl delete pod web; kubectl run web --image=nginx --command -- nginx -g 'daemon off;'",
  },
  {
    name: 'distroless',
    rule: 'cannot-start',
    trigger:
      "kubectl run app --image=gcr.io/distroless/static-debian12 --command -- sh -c 'sleep 999'",
    fix: 'kubectl set image pod/app app=gcr.io/distroless/static-debian12:debug',
  },
];
