// Helm on the laptop of a running cluster: the life of a release, hooks, repositories, and a
// release that the real Helm has stored.
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { expect, it } from 'vitest';
import { createCluster } from '#cluster/create-cluster.ts';
import { laptopOf } from '../testing/laptop.ts';

const { world, sh, ask, pass } = laptopOf(createCluster('default', { seed: 1, nodes: 1 }).world);
const testdata = 'src/programs/tools/helm/testdata';
for (const path of readdirSync(testdata, { recursive: true, encoding: 'utf8' }))
  if (statSync(`${testdata}/${path}`).isFile())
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
  expect(sh('helm install w b/wiki --version 6.1.0 --set replicaCount=2 --wait')).toContain(
    'A web server stands in',
  );
  expect(sh('helm list; kubectl get deployment w-wiki; helm uninstall w')).toMatch(
    /wiki-6\.1\.0[^]*2\/2/,
  );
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
