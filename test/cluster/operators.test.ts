// Tests that manifests for operators and monitoring stacks, whose images are unknown here, start up
// without breaking the cluster.
import { beforeAll, expect, it } from 'vitest';
import { createCluster } from '#cluster/create-cluster.ts';
import { laptopOf } from '../testing/laptop.ts';

const { sh, ask, pass, apply, until } = laptopOf(createCluster('default', { seed: 1 }).world);

const object = (
  apiVersion: string,
  kind: string,
  name: string,
  rest: object,
  metadata: object = {},
): string => JSON.stringify({ apiVersion, kind, metadata: { name, ...metadata }, ...rest });
const pod = (name: string, container: object, spec: object = {}): string =>
  object(
    'v1',
    'Pod',
    name,
    { spec: { containers: [{ name: 'c', image: `acme/${name}`, ...container }], ...spec } },
    { labels: { app: name } },
  );
const service = (name: string): string =>
  object('v1', 'Service', name, {
    spec: { selector: { app: name }, ports: [{ port: 443, targetPort: 9443 }] },
  });
const mounting = (name: string, secretName: string, serviceAccountName = 'default'): string =>
  pod(
    name,
    { volumeMounts: [{ name: 'v', mountPath: '/certs' }] },
    { serviceAccountName, volumes: [{ name: 'v', secret: { secretName } }] },
  );
const definition = (kind: string, group: string): string =>
  object('apiextensions.k8s.io/v1', 'CustomResourceDefinition', `${kind.toLowerCase()}s.${group}`, {
    spec: {
      group,
      scope: 'Namespaced',
      names: { kind, plural: `${kind.toLowerCase()}s` },
      versions: [
        {
          name: 'v1',
          served: true,
          storage: true,
          subresources: { status: {} },
          schema: {
            openAPIV3Schema: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true },
          },
          additionalPrinterColumns: [
            { name: 'State', type: 'string', jsonPath: '.status.conditions[-1:].type' },
          ],
        },
      ],
    },
  });

/** A webhook for the ConfigMaps with the label `hook: NAME`. It has no caBundle. */
const webhook = (name: string, namespace: string, annotations: object = {}): string => {
  const hook = {
    name: `${name}.acme.io`,
    admissionReviewVersions: ['v1'],
    sideEffects: 'None',
    clientConfig: { service: { name, namespace } },
    objectSelector: { matchLabels: { hook: name } },
    rules: [
      { apiGroups: [''], apiVersions: ['v1'], operations: ['CREATE'], resources: ['configmaps'] },
    ],
  };

  return object(
    'admissionregistration.k8s.io/v1',
    'ValidatingWebhookConfiguration',
    name,
    { webhooks: [hook] },
    { annotations },
  );
};

const callWebhook = (name: string): string =>
  apply(object('v1', 'ConfigMap', name, {}, { labels: { hook: name } }));
const install = (namespace: string, ...objects: readonly string[]): void =>
  expect(apply(objects.join('\n---\n'), `-n ${namespace}`)).not.toMatch(/error/i);
const probing = (path: string, port: number) => ({ readinessProbe: { httpGet: { path, port } } });

beforeAll(() => {
  pass(40);
  sh('kubectl create ns op && kubectl create ns app && kubectl -n op create sa op');

  const rules = [
    {
      apiGroups: [
        '',
        'acme.io',
        'cert-manager.io',
        'admissionregistration.k8s.io',
        'apiregistration.k8s.io',
      ],
      resources: ['*'],
      verbs: ['*'],
    },
  ];
  install('op', object('rbac.authorization.k8s.io/v1', 'ClusterRole', 'op', { rules }));
  sh('kubectl create clusterrolebinding op --clusterrole op --serviceaccount op:op');

  const account = { serviceAccountName: 'op' };
  const api = {
    group: 'api.acme.io',
    version: 'v1',
    groupPriorityMinimum: 100,
    versionPriority: 1,
    service: { name: 'hook', namespace: 'op' },
  };
  install(
    'op',
    definition('Widget', 'acme.io'),
    definition('Certificate', 'cert-manager.io'),
    pod('manager', {}, account),
    pod('cert-manager-controller', {}, account),
    pod('cert-manager-cainjector', {}, account),
    mounting('hook', 'hook-certs', 'op'),
    mounting('forgetful', 'database-password', 'op'),
    service('hook'),
    webhook('hook', 'op'),
    object('apiregistration.k8s.io/v1', 'APIService', 'v1.api.acme.io', { spec: api }),
    pod(
      'with-init',
      {},
      {
        ...account,
        initContainers: [
          { name: 'i', image: 'acme/setup', args: ['--secret', 'made', '--port=8080'] },
        ],
      },
    ),
  );

  const shared = { volumeMounts: [{ name: 'v', mountPath: '/shared' }] };
  const exporter = {
    name: 'exporter',
    image: 'prom/node-exporter',
    args: ['--web.listen-address=127.0.0.1:9100'],
  };
  const ip = { name: 'IP', valueFrom: { fieldRef: { fieldPath: 'status.podIP' } } };
  const proxy = {
    name: 'proxy',
    image: 'acme/proxy',
    env: [ip],
    args: ['--listen-address=[$(IP)]:9100'],
    ...probing('/', 9100),
  };
  install(
    'app',
    object('acme.io/v1', 'Widget', 'one', {}),
    object('cert-manager.io/v1', 'Certificate', 'one', {
      spec: { secretName: 'issued', dnsNames: ['certified.app.svc'] },
    }),
    ...[
      mounting('certified', 'issued'),
      service('certified'),
      webhook('certified', 'app', { 'cert-manager.io/inject-ca-from': 'app/one' }),
    ],
    ...[pod('alone', {}), service('alone'), webhook('alone', 'app')],
    pod('exporter', {}, { containers: [exporter, proxy] }),
    pod('configured', {
      image: 'prom/prometheus',
      args: ['--config.file=/etc/p.yml'],
      ...probing('/prefix/-/ready', 9091),
    }),
    pod(
      'entering',
      {},
      {
        initContainers: [
          {
            name: 'i',
            image: 'acme/cni',
            command: ['nsenter', '--mount=/hostproc/1/ns/mnt', '/bin/prepare'],
          },
        ],
      },
    ),
    pod('misprobed', { image: 'prom/prometheus', ...probing('/-/ready', 9091) }),
    ...Object.entries({
      copied: ['/shared/agent'],
      scripted: ['sh', '-c', 'exec /shared/agent'],
    }).map(([name, command]) =>
      pod(
        name,
        { image: 'alpine', command, ...shared },
        {
          volumes: [{ name: 'v', emptyDir: {} }],
          initContainers: [
            { name: 'i', image: 'acme/agent', command: ['cp', '/agent', '/shared'], ...shared },
          ],
        },
      ),
    ),
  );
  pass(150);
});

it.each([
  ['op', 'hook', '1/1 Running 0'],
  ['op', 'forgetful', '0/1 ContainerCreating 0'],
  ['op', 'with-init', '1/1 Running 0'],
  ['app', 'certified', '1/1 Running 0'],
  ['app', 'exporter', '2/2 Running 0'],
  ['app', 'configured', '1/1 Running 0'],
  ['app', 'misprobed', '0/1 Running 0'],
  ['app', 'entering', '1/1 Running 0'],
  ['app', 'copied', '1/1 Running 0'],
  ['app', 'scripted', '1/1 Running 0'],
])('pod %s/%s is %s', (namespace, name, status) =>
  expect(
    sh(`kubectl -n ${namespace} get pod ${name} --no-headers`).split(/\s+/).slice(1, 4).join(' '),
  ).toBe(status),
);

it.each([
  ['hook', 'created'],
  ['certified', 'created'],
  ['alone', 'x509: certificate signed by unknown authority'],
])('the webhook %s answers: %s', (name, answer) => expect(callWebhook(name)).toContain(answer));

it('an init container creates the Secret that its flag names', () =>
  expect(sh('kubectl -n op get secret made')).toContain('kubernetes.io/tls'));

it('the user learns that nothing acts on a custom resource', () => {
  expect(sh('kubectl -n app describe widget one')).toMatch(
    /StandIn .* stores this Widget but does not act on it/,
  );
  expect(sh('kubectl -n op logs manager')).toMatch(
    /does not do the operator's work for widgets.acme.io/,
  );
  expect(sh('kubectl -n app get certificate one')).toMatch(/one +Ready/);
});

it('an aggregated API is available, so a namespace can be deleted', () => {
  expect(sh('kubectl get apiservice v1.api.acme.io')).toContain('True');
  ask('kubectl create ns short && kubectl delete ns short --wait=false');
  until('kubectl get ns short', /NotFound/, 30);
});

it('odd certificates neither crash the stand-in nor make it try for ever', () => {
  const certificate = (name: string, spec: object): string =>
    object('cert-manager.io/v1', 'Certificate', name, { spec });
  install(
    'app',
    certificate('text', { secretName: 'text', dnsNames: 'a.b' }),
    certificate('bad', { secretName: 'NO NAME' }),
  );
  pass(12);
  expect(sh('kubectl -n app get secret text')).toContain('kubernetes.io/tls');
  expect(
    sh('kubectl -n op logs cert-manager-controller').match(
      /gave up on certificates app\/bad: .*invalid/g,
    ),
  ).toHaveLength(1);
});

it("Istio's gateways start in any namespace: they get the root certificate, and an image for `auto`", () => {
  const hook = webhook('istiod', 'op')
    .replace('Validating', 'Mutating')
    .replace('configmaps', 'pods');
  const istiod = pod(
    'istiod',
    { image: 'docker.io/istio/pilot:1.26.2', args: ['discovery'] },
    { serviceAccountName: 'op' },
  );
  install('op', service('istiod'), istiod, hook);
  pass(30);
  sh('kubectl create ns edge && sleep 2');

  const containers = [
    { name: 'c', image: 'auto', volumeMounts: [{ name: 'v', mountPath: '/root-cert' }] },
  ];
  const spec = { containers, volumes: [{ name: 'v', configMap: { name: 'istio-ca-root-cert' } }] };
  install('edge', object('v1', 'Pod', 'gateway', { spec }, { labels: { hook: 'istiod' } }));
  until('kubectl -n edge get pod gateway', /Running/, 60);
  expect(sh('kubectl -n edge get pod gateway -o jsonpath={.spec.containers[0].image}')).toBe(
    'docker.io/istio/proxyv2:1.26.2',
  );
  expect(sh('kubectl -n op logs istiod')).toContain('with its image filled in');
});

it('an init container hands its tools to the next container', () => {
  const volumeMounts = [{ name: 'v', mountPath: '/tools' }];
  const copy = {
    name: 'i',
    image: 'bitnami/kubectl',
    command: ['sh', '-c', 'cp `which sh` `which seq` `which kubectl` /tools'],
    volumeMounts,
  };
  const spec = {
    restartPolicy: 'Never',
    initContainers: [copy],
    volumes: [{ name: 'v', emptyDir: {} }],
  };
  install(
    'app',
    pod('handed', { command: ['/tools/sh', '-c', '/tools/seq 2'], volumeMounts }, spec),
  );
  until('kubectl -n app logs handed -c c', /^1\n2\n$/, 60);
});
