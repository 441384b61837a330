// Tests Helm on the laptop of a running cluster: a release's lifecycle, hooks, repositories, and a
// release stored by the real Helm.
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { createCluster } from '#cluster/create-cluster.ts';
import { laptopOf } from '../testing/laptop.ts';
import { filesBelow } from '#test/testing/files.ts';

const { world, sh, ask, pass, apply, until } = laptopOf(
  createCluster('default', { seed: 1, nodes: 1 }).world,
);
const testdata = 'src/programs/tools/helm/testdata';
for (const path of filesBelow(testdata))
  world
    .machine('laptop')
    .writeFile(
      `/charts/${path.replaceAll('\\', '/')}`,
      readFileSync(`${testdata}/${path}`, 'utf8'),
    );
pass(30);

const states = (name: string): string =>
  sh(`helm history ${name} -o json | jq -r '.[].status'`).trim().replaceAll('\n', ' ');
const replicas = (name: string): string =>
  sh(`kubectl get deployment ${name} -o jsonpath={.status.readyReplicas}`);

it('installs, tests, upgrades, rolls back and uninstalls the chart of helm create', () => {
  expect(sh('helm create a; helm install a ./a --wait')).toContain(
    'STATUS: deployed\nREVISION: 1\n',
  );
  expect(replicas('a')).toBe('1');
  expect(ask('helm install a ./a')).toContain('cannot reuse a name that is still in use');
  expect(ask('helm install b ./a --set fullnameOverride=a')).toContain(
    'must equal "b": current value is "a"',
  );
  expect(sh('helm test a --logs')).toMatch(
    /Phase: +Succeeded\n\nPOD LOGS: a-test-connection\nConnecting to a/,
  );
  expect(sh('helm status a')).toMatch(
    /==> v1\/Pod\(related\)\nNAME +READY.*\na-\S+ +1\/1 +Running/,
  );

  sh('helm upgrade a ./a --set replicaCount=2,ingress.enabled=true --wait');
  expect(replicas('a')).toBe('2');
  sh('helm upgrade a ./a --reuse-values --set podLabels.x=z');
  expect(sh('helm get values a')).toBe(
    'USER-SUPPLIED VALUES:\ningress:\n  enabled: true\npodLabels:\n  x: z\nreplicaCount: 2\n',
  );
  sh('kubectl get ingress a; helm rollback a 1 --wait');
  expect([replicas('a'), ask('kubectl get ingress -o name')]).toEqual(['1', '']);

  const failure = ask(
    'helm upgrade a ./a --set image.repository=ngnix --rollback-on-failure --timeout 20s',
  );
  expect(failure).toContain(
    'has been rolled back due to rollback-on-failure being set: resource Deployment/default/a not ready',
  );
  expect(states('a')).toBe('superseded superseded superseded superseded failed deployed');
  expect(ask('kubectl scale deployment a --replicas 0; helm upgrade a ./a')).toContain(
    'conflict occurred while applying object default/a',
  );
  sh('helm upgrade a ./a --force-conflicts --history-max 2');
  expect(states('a')).toBe('superseded deployed');

  sh('helm uninstall a --wait');
  expect(ask('helm list -q; kubectl get deployments,secrets -o name')).toBe('');
});

it('records an interrupted installation as failed', () => {
  ask('helm create slow; timeout 3 helm install slow ./slow --set image.repository=ngnix --wait');
  pass(1);
  expect(sh('helm history slow')).toContain('Release "slow" failed: context canceled');
  sh('helm uninstall slow');
});

it('installs definitions first, runs hooks by weight, and keeps what the policy says', () => {
  sh('helm install s /charts/shop');
  expect(ask('kubectl get jobs,coupons -o name')).toBe('coupon.shop.example/s-shop\n');
  expect(ask('helm upgrade s /charts/shop --set migration="exit 1",greeting=new')).toContain(
    'pre-upgrade hooks failed: resource Job/default/s-migrate',
  );
  expect(
    sh('kubectl get jobs -o name; kubectl get configmap s-shop -o jsonpath={.data.greeting}'),
  ).toBe('job.batch/s-migrate\nHello from s');
  expect(sh('helm uninstall s')).toContain('kept due to the resource policy:\n[Coupon] s-shop');
  expect(ask('kubectl get coupons,configmaps -o name')).toBe(
    'coupon.shop.example/s-shop\nconfigmap/kube-root-ca.crt\n',
  );
});

it('offers its own charts at any address, and says so', () => {
  expect(sh('helm repo add b https://charts.example.com/b')).toContain(
    'does not simulate the repository https://charts.example.com/b',
  );
  expect(sh('helm repo update; helm search repo b/ngi -l')).toMatch(
    /b\/nginx\t1\.1\.0.*\nb\/nginx\t1\.0\.0/,
  );
  expect(ask('helm install w terrarium/wiki')).toContain(
    'FAILED: Terrarium does not simulate the chart wiki',
  );
  expect(ask('helm install w b/postgresql; helm list -q')).toMatch(
    /^Error: .*does not simulate the chart postgresql of \S+ .*helm pull.*drop the archive here\.\n$/,
  );
  sh('helm install w b/nginx --version 18.2.0; helm install own terrarium/nginx');
  for (const line of ['helm list', 'helm status w'])
    expect(sh(line).match(/Terrarium.*/g)).toEqual([
      'Terrarium does not simulate the chart nginx of https://charts.example.com/b. Its own stands in for it in the release w.',
    ]);
  sh('helm uninstall w own');
  expect(sh('helm pull b/nginx --version 18.2.0; helm show chart nginx-18.2.0.tgz')).toContain(
    'version: 18.2.0',
  );
  for (const name of ['apache', 'nginx', 'node', 'redis'])
    sh(`helm upgrade --install my-${name} b/${name} -n shop --create-namespace --wait`);
  const password = 'kubectl get secret my-redis -n shop -o jsonpath={.data}';
  const before = sh(password);
  sh('helm upgrade my-redis b/redis -n shop');
  expect([sh(password), sh('kubectl exec -n shop my-redis-0 -- redis-cli ping')]).toEqual([
    before,
    'PONG\n',
  ]);
  expect(
    sh('helm pull b/nginx --version 1.0.0; tar xzf nginx-1.0.0.tgz; helm show chart ./nginx'),
  ).toContain('appVersion: "1.27"');
  sh(
    'helm create top; echo "dependencies: [{name: redis, version: ^1, repository: \'@b\'}]" >> top/Chart.yaml; helm dependency update top',
  );
  expect(sh('helm template top')).toContain(
    '# Source: top/charts/redis/templates/statefulset.yaml',
  );
});

it('reads and rolls back a release that the real Helm has stored', () => {
  expect(sh('kubectl create -f /charts/recorded/release-secret.json; helm list')).toMatch(
    /\nr +\tdefault +\t1 .*\tdeployed\tm-1\.0\.0\t2/,
  );
  expect(sh('helm rollback r 1; kubectl get configmap r -o jsonpath={.data.x}')).toBe(
    'Rollback was a success! Happy Helming!\n1',
  );
});

it('tells its own gaps from mistakes', () => {
  expect(ask('helm plugin list')).toBe('Error: Terrarium does not simulate helm plugin.\n');
  expect(ask('helm install a ./a --post-renderer x')).toBe(
    'Error: Terrarium does not simulate the flag --post-renderer of helm install.\n',
  );
  expect(ask('helm list --nonsense')).toBe('Error: unknown flag: --nonsense\n');
});

function writeChart(name: string, template: string): void {
  const laptop = world.machine('laptop');
  laptop.writeFile(`/charts/${name}/Chart.yaml`, `{apiVersion: v2, name: ${name}, version: 1.0.0}`);
  laptop.writeFile(`/charts/${name}/templates/all.yaml`, template);
}

it('makes certificates that a server can use and a client can verify', () => {
  writeChart(
    'tls',
    `{{- $ca := genCA "own-ca" 365 }}
{{- $ca = buildCustomCert (b64enc $ca.Cert) (b64enc $ca.Key) }}
{{- $own := genSignedCert "shop" nil (list "shop.example") 365 $ca }}
apiVersion: v1
kind: Secret
metadata: {name: shop-tls}
type: kubernetes.io/tls
data: {tls.crt: {{ b64enc $own.Cert }}, tls.key: {{ b64enc $own.Key }}, ca: {{ b64enc $ca.Cert }} }`,
  );
  sh(`helm install tls /charts/tls; minikube addons enable ingress
    kubectl create ingress shop --rule='shop.example/*=shop:80,tls=shop-tls'
    kubectl get secret shop-tls -o jsonpath={.data.ca} | base64 -d > /tmp/ca.crt`);

  const curl = 'curl -sS --resolve shop.example:443:$(minikube ip) https://shop.example';
  until(`${curl} --cacert /tmp/ca.crt`, /503 Service Temporarily Unavailable/);
  expect(ask(curl)).toContain('curl: (60)');
});

it.each([
  ['true', 'STATUS: deployed'],
  ['false', 'Job Failed'],
])('sees the end of a hook that runs %s and is deleted at once', (command, expected) => {
  writeChart(
    'brief',
    `apiVersion: batch/v1
kind: Job
metadata: {name: brief, annotations: {helm.sh/hook: pre-install}}
spec:
  ttlSecondsAfterFinished: 0
  backoffLimit: 0
  template: {spec: {restartPolicy: Never, containers: [{name: c, image: busybox, command: ['${command}']}]}}`,
  );
  expect(ask(`helm install brief-${command} /charts/brief --timeout 1m`)).toContain(expected);
});

it('keeps the failure policy of a webhook if certgen gets an empty one', () => {
  const certgen = (name: string, args: string): string =>
    sh(
      `kubectl run ${name} --attach --restart=Never --image=registry.k8s.io/ingress-nginx/kube-webhook-certgen:v1.6.0 -- ${name} --secret-name=hook ${args}`,
    );
  apply(`{apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingWebhookConfiguration, metadata: {name: hook},
    webhooks: [{name: a.b.example, failurePolicy: Ignore, sideEffects: None, admissionReviewVersions: [v1], clientConfig: {url: 'https://a'}}]}`);
  sh(
    'kubectl create clusterrolebinding certgen --clusterrole=cluster-admin --serviceaccount=default:default',
  );
  certgen('create', '--host=a');
  certgen('patch', '--webhook-name=hook --patch-mutating=false --patch-failure-policy=');
  expect(sh('kubectl get validatingwebhookconfiguration hook -o yaml')).toMatch(
    /caBundle: [^]*failurePolicy: Ignore/,
  );
});
