// Tests that visitors come in by an app's entrance, and that what the page adds makes the app run.
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { gatewayApi } from '#api/add-ons/gateway.ts';
import { manifestsToAdd } from '#api/add-ons/to-add.ts';
import { Workbench } from '#scene/draw/apps/testing/workbench.ts';
import { say } from '#scene/tell/story/testing/words.ts';
import { entriesOf } from '#scene/draw/timeline/testing/check-timeline.ts';
import { newRun } from '#session/run/opening.ts';

const site =
  'kubectl create deployment site --image=nginx; kubectl expose deployment site --port=80';
const ingress = "kubectl create ingress site --rule='site.example/*=site:80'";
const patch = (kind: string, spec: object) =>
  `kubectl patch ${kind} site -p '${JSON.stringify({ spec })}'`;

class App extends Workbench {
  /** Runs the lines, and then adds what the page offers. */
  setUp(...lines: readonly string[]): this {
    for (const line of lines) this.run(line);
    this.wait(3);

    const { addOns, placeholders } = this.apps().additions;
    const { text, kinds } = manifestsToAdd(addOns, placeholders, false);
    if (kinds !== undefined) this.run('kubectl apply -f - && sleep 2', kinds);
    if (text !== '') this.apply(text);

    this.wait(30);
    return this;
  }

  sendVisitors(): this {
    const [{ target = '', entrance } = {}] = this.apps().sites;
    if (entrance === undefined) throw new Error('the app has no entrance');

    this.live.perform({ do: 'traffic', name: 'client', target, entrance, ratePerSecond: 6 });
    return this;
  }

  answered() {
    this.wait(15);
    return this.apps().health.answered;
  }

  problems() {
    return this.apps().problems.filter(({ level }) => level !== 'note');
  }

  /** Whether the latest input is charged with failed requests, and with all of them. */
  ownsItsCost() {
    const { costs = [] } = entriesOf(this.live).at(-1) ?? {};
    return costs.length > 0 && costs.every(({ failed, isMeanwhile }) => failed > 0 && !isMeanwhile);
  }

  titles() {
    return this.problems().map(({ title }) => say('en', title));
  }
}

it('loses the visitors with the ingress controller’s node, and names the controller', () => {
  const app = new App().setUp(site, 'kubectl scale deployment site --replicas=3', ingress);
  app.setUp('kubectl -n ingress-nginx scale deployment ingress-nginx-controller --replicas=1');
  expect(app.sendVisitors().answered()).toBe('all');
  expect(app.apps().spaces[0]?.wires).toContainEqual(
    expect.objectContaining({ from: 'Visitors/default/client', to: 'Ingress/default/site' }),
  );

  const [pod] = app.live.scene.applicationAt(app.live.nowMs).catalog.list('Pod', 'ingress-nginx');
  const machine = pod?.object.spec.nodeName ?? '';
  app.live.perform({ do: 'power', machine, on: false });
  expect(app.answered()).toBe('none');
  expect(app.titles()).toContain('Requests stop at ingress-nginx-controller');

  app.wait(60);
  expect(app.ownsItsCost()).toBe(true);

  app.live.perform({ do: 'power', machine, on: true });
  app.wait(40);
  expect([app.answered(), app.titles()]).toEqual(['all', []]);
});

it('follows a redirect to HTTPS, and doesn’t take the controller’s 404 for an answer', () => {
  const app = new App().setUp(site, ingress).sendVisitors();
  app.run(patch('ingress', { tls: [{ hosts: ['site.example'], secretName: 'tls' }] }));
  expect(app.answered()).toBe('all');

  app.run('kubectl delete ingress site');
  expect(app.answered()).toBe('none');

  expect(app.ownsItsCost()).toBe(true);
  expect(app.titles()).toEqual(['Requests stop at ingress-nginx-controller']);
});

it('with the policy Local, a NodePort drops visitors on nodes without a pod, and a LoadBalancer skips those', () => {
  const app = new App().setUp(
    site,
    patch('service', { type: 'NodePort', externalTrafficPolicy: 'Local' }),
  );
  expect(app.sendVisitors().answered()).toBe('some');

  expect(app.problems()).toMatchObject([
    { settings: [{ field: ['spec', 'externalTrafficPolicy'] }] },
  ]);

  app.setUp(patch('service', { type: 'LoadBalancer' }));
  expect([app.answered(), app.titles()]).toEqual(['all', []]);

  app.run('kubectl scale deployment site --replicas=0');
  expect([app.answered(), app.ownsItsCost()]).toEqual(['none', true]);
});

it('comes in through a Gateway', () => {
  const app = new App();
  const routes = readFileSync('src/ui/panels/editor/examples/gateway-routes.yaml', 'utf8');
  for (const manifest of [gatewayApi, routes]) {
    app.apply(manifest);
    app.wait(3);
  }

  expect(app.setUp().apps().sites[0]?.object).toMatch(/^HTTPRoute/);
  expect(app.sendVisitors().answered()).toBe('all');
});

it('comes in through a cloud’s own Ingress', () => {
  const app = new App(newRun('gke')).setUp(site, ingress);
  app.wait(120);
  expect(app.sendVisitors().answered()).toBe('all');
});

it('fills in a Secret and two classes, and leaves the user’s node port alone', () => {
  const app = new App();
  app.apply(`
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data}
spec: {storageClassName: gp3, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
apiVersion: v1
kind: Pod
metadata: {name: db}
spec:
  volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
  containers: [{name: db, image: 'postgres:17', envFrom: [{secretRef: {name: login}}]}]
`);
  app.setUp(
    site,
    patch('service', { type: 'NodePort', ports: [{ port: 80, nodePort: 30080 }] }),
    `${ingress} --class=traefik`,
  );

  app.run('kubectl wait --for=condition=Ready pod/db');
  expect([app.sendVisitors().answered(), app.titles()]).toEqual(['all', []]);
  expect(
    app.apps().problems.flatMap(({ rule, object }) => (rule === 'placeholder' ? object : [])),
  ).toEqual(['Secret/default/login', 'StorageClass//gp3', 'IngressClass//traefik']);
});

it('has one problem for all the objects of a missing namespace, and offers to add it', () => {
  const app = new App();
  const maps = ['a', 'b', 'c'].map(
    (name) => `apiVersion: v1\nkind: ConfigMap\nmetadata: {name: ${name}}\n`,
  );
  app.attemptApply(maps.join('---\n'), 'team');

  expect(app.problems()).toHaveLength(1);
  expect(app.apps().additions.placeholders).toMatchObject([
    { kind: 'Namespace', metadata: { name: 'team' } },
  ]);
});

const custom = (apiVersion: string, kind: string, spec: object) =>
  JSON.stringify({ apiVersion, kind, metadata: { name: 'edge' }, spec });
const ofGateway = (kind: string, spec: object) =>
  custom('gateway.networking.k8s.io/v1', kind, spec);

it.each([
  ['another controller’s class', [ofGateway('GatewayClass', { controllerName: 'example.com/a' })]],
  ['no class', []],
])('offers the Gateway API for a Gateway with %s', (_, classes) => {
  const listeners = [{ name: 'http', port: 80, protocol: 'HTTP' }];
  const rules = [{ backendRefs: [{ name: 'site', port: 80 }] }];
  const manifest = [
    ...classes,
    ofGateway('Gateway', { gatewayClassName: 'edge', listeners }),
    ofGateway('HTTPRoute', { parentRefs: [{ name: 'edge' }], rules }),
  ].join('\n');

  const app = new App();
  app.run(site);
  app.attemptApply(manifest);
  expect(app.apps().additions).toMatchObject({ addOns: ['gateway'] });
  expect(app.apps().additions.unblocked).toContain('Gateway/default/edge');

  app.setUp().apply(manifest);
  app.wait(15);
  expect(app.setUp().apps().sites[0]?.object).toBe('HTTPRoute/default/edge');
  expect([app.sendVisitors().answered(), app.titles()]).toEqual(['all', []]);
  expect(app.apps().problems.map(({ title }) => say('en', title))).toContain(
    'Traefik serves GatewayClass edge',
  );
});

it('only notes a missing CRD if other objects came with it, unless it looks like a mistake', () => {
  const app = new App();
  const settings = JSON.stringify({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'a' } });
  const levelsAfter = (...objects: readonly string[]) => {
    const root = app.attemptApply(objects.join('\n'));
    app.wait(5);

    const { hasFailed } = app.live.scene.story(root) ?? {};
    return [app.apps().problems.map(({ level }) => level), hasFailed];
  };

  const monitor = custom('monitoring.coreos.com/v1', 'ServiceMonitor', {});
  expect(levelsAfter(settings, monitor)).toEqual([['note'], false]);
  expect(levelsAfter(settings, monitor), 'unchanged').toEqual([['note'], false]);
  expect(levelsAfter(monitor)).toEqual([['broken'], true]);

  const removed = custom('networking.k8s.io/v1beta1', 'Ingress', {});
  expect(levelsAfter(settings, monitor, removed)).toEqual([['broken', 'note'], true]);
});

it('offers to treat an image as loaded, if it must never be pulled', () => {
  const app = new App().setUp('kubectl run site --image=site:dev --image-pull-policy=Never');
  const [{ remedy } = {}] = app.problems();
  if (remedy === undefined) throw new Error('nothing is offered');

  app.live.perform(remedy.command);
  app.wait(40);
  expect(app.titles()).toEqual([]);
  app.run('kubectl wait --for=condition=Ready pod/site --timeout=1s');
});
