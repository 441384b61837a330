// Compares every fact of the map's layers and open rows with what kubectl or the node says.
import { beforeAll, describe, expect, it } from 'vitest';
import { formatText } from '#text/formats.ts';
import type { Pod } from '#api/generated/core-v1.ts';
import { Workbench } from '../apps/testing/workbench.ts';
import type { MapDetails } from './details.ts';
import { controlPlaneId, rowId, type LayerName } from './focus.ts';
import type { Fact } from './layer.ts';

const deployment = (name: string, spec: string, replicas = 1) => `
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: ${name}}
spec:
  replicas: ${replicas}
  selector: {matchLabels: {app: ${name}}}
  template:
    metadata: {labels: {app: ${name}, tier: back}}
    spec: ${spec}`;

const web = `{containers: [{name: web, image: "nginx:1.27", envFrom: [{secretRef: {name: login}}],
      resources: {requests: {cpu: 250m, memory: 64Mi}, limits: {memory: 128Mi}}}],
      volumes: [{name: s, configMap: {name: settings}}, {name: t, emptyDir: {}}]}`;
const crashing = `{containers: [{name: app, image: "nginx:1.27"},
      {name: proxy, image: busybox, command: [sh, -c, exit 3]}, {name: typo, image: "nginx:1.99"}]}`;
const notes = `{nodeSelector: {kubernetes.io/hostname: w1-k8s}, volumes: [{name: d, hostPath: {path: /notes}}],
      containers: [{name: c, image: "nginx:1.27", volumeMounts: [{name: d, mountPath: /d}]}]}`;

const manifest = `
apiVersion: v1
kind: Service
metadata: {name: web}
spec: {type: NodePort, selector: {app: web}, ports: [{port: 8080, targetPort: 80}]}
---
apiVersion: v1
kind: Service
metadata: {name: lost}
spec: {selector: {app: notes, tier: front}, ports: [{port: 80}]}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: only-notes}
spec: {podSelector: {matchLabels: {app: web}}, ingress: [{from: [{podSelector: {matchLabels: {app: notes}}}]}]}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data}
spec: {storageClassName: local-path, accessModes: [ReadWriteOnce], resources: {requests: {storage: 2Gi}}}
${deployment('web', web, 3)}
${deployment('crashing', crashing)}
${deployment('notes', notes)}
${deployment('db', '{volumes: [{name: d, persistentVolumeClaim: {claimName: data}}], containers: [{name: c, image: "nginx:1.27"}]}')}
${deployment('large', '{containers: [{name: c, image: "nginx:1.27", resources: {requests: {cpu: "3900m"}}}]}')}
${deployment('picky', '{nodeSelector: {disk: ssd}, containers: [{name: c, image: "nginx:1.27"}]}')}
---
apiVersion: batch/v1
kind: CronJob
metadata: {name: report}
spec:
  schedule: "* * * * *"
  jobTemplate:
    spec:
      backoffLimit: 1
      template:
        spec: {restartPolicy: Never, containers: [{name: c, image: busybox, command: ["false"]}]}
`;

let bench: Workbench;

function output(line: string): string {
  const { live } = bench;
  const before = live.linesDone;
  live.terminals.take();
  live.perform({ do: 'run', machine: 'laptop', line });
  while (live.linesDone === before) bench.wait(0.02);

  const printed = live.terminals.take().filter(({ kind }) => kind === 'stdout');
  return printed
    .map(({ text }) => text)
    .join('')
    .trim();
}

const podsOf = (selector: string) =>
  (JSON.parse(output(`kubectl get pods -l ${selector} -o json`)) as { items: Pod[] }).items;
const words = (facts: readonly Fact[] = []) =>
  facts.map(({ text }) => formatText(text.text, text.params, 'en').replaceAll('\u00a0', ' '));
const row = (name: string) => rowId('Deployment', 'default', name);
const detailsOf = (layer: LayerName, subject: readonly string[] = []) =>
  bench.apps({ map: { layer, subject } }).map as MapDetails;
const factsOf = ({ pods }: MapDetails, pod: Pod | undefined) =>
  words(pods[`pod:${pod?.metadata.uid}`]);
const workers = ['w1-k8s', 'w2-k8s', 'w3-k8s'];

beforeAll(() => {
  bench = new Workbench();
  bench.install('storage');
  bench.install('metrics');
  bench.run(
    'kubectl create configmap settings; kubectl create secret generic login --from-literal=password=hunter2',
  );
  bench.apply(manifest);
  bench.run(
    'kubectl autoscale deployment web --min=3 --max=6 --cpu=50%; kubectl label node w2-k8s disk=hdd',
  );
  bench.wait(130);
});

describe('each fact equals what kubectl or the node says', () => {
  it('Status: each container', () => {
    const [pod] = podsOf('app=crashing');
    const { restartCount } =
      pod?.status?.containerStatuses?.find(({ name }) => name === 'proxy') ?? {};
    expect(factsOf(detailsOf('status', [row('crashing')]), pod).sort()).toEqual([
      'app: running',
      `proxy: exit 3, ${restartCount} restarts`,
      "typo: can't pull nginx:1.99",
    ]);
  });

  it("Status: a CronJob's Jobs, their attempts and the next run", () => {
    const id = rowId('CronJob', 'default', 'report');
    const [uid = '', created = '', reason] = output(
      `kubectl get jobs -o jsonpath='{.items[0].metadata.uid} {.items[0].metadata.creationTimestamp} {.items[0].status.conditions[0].reason}'`,
    ).split(' ');
    const attempts = podsOf(`controller-uid=${uid}`).toSorted((a, b) =>
      String(a.metadata.creationTimestamp).localeCompare(String(b.metadata.creationTimestamp)),
    );
    const second = Number(output('date +%S'));

    const details = detailsOf('status', [id]);
    const { jobs = {}, summary = [] } = details.rows[id]?.open ?? {};
    expect(words(jobs[uid])).toEqual([`Job ${created.slice(11, 16)}`, `Failed: ${reason}`]);
    expect(attempts.map((pod) => factsOf(details, pod)[0])).toEqual(['attempt 1', 'attempt 2']);
    expect(words(summary[0])).toEqual(['Schedule * * * * *', `next due in ${60 - second} s`]);
  });

  it("Status: the autoscaler's figure", () => {
    const [, value, target] = /cpu: (\d+%)\/(\d+%)/.exec(output('kubectl get hpa web')) ?? [];
    const [summary] = detailsOf('status', [row('web')]).rows[row('web')]?.open?.summary ?? [];
    expect(words(summary)).toEqual([
      'Autoscaler, 3 to 6 pods',
      `CPU is at ${value}, target ${target}`,
      'wants 3 pods',
    ]);
  });

  it('Network: addresses and policies', () => {
    const details = detailsOf('network');
    for (const name of workers) {
      const [address, range] = output(
        `kubectl get node ${name} -o jsonpath='{.status.addresses[0].address} {.spec.podCIDR}'`,
      ).split(' ');
      expect(words(details.nodes[name])).toEqual([`node ${address}`, `pods ${range}`]);
    }

    const endpoints = output('kubectl get endpoints web --no-headers').split(/ +/)[1]?.split(',');
    const facts = podsOf('app=web').map((pod) => factsOf(details, pod));
    expect(facts.map(([address]) => address).sort()).toEqual(endpoints?.sort());
    expect(facts.map(([, policy]) => policy)).toEqual(Array(3).fill('policy only-notes'));
    expect(factsOf(details, podsOf('app=notes')[0])).toHaveLength(1);
    expect(words(details.rows[row('web')]?.facts)).toEqual(['only from notes']);

    const [, , ip, , ports = ''] = output('kubectl get service web --no-headers').split(/ +/);
    expect(words(details.services['object:/services/default/web'])).toEqual([
      `${ip}:8080`,
      `NodePort ${/:(\d+)/.exec(ports)?.[1]}`,
    ]);
  });

  it('Resources: requests, and what a pending pod is short of', () => {
    const details = detailsOf('resources');
    for (const name of workers) {
      const described =
        output(`kubectl describe node ${name}`).split('Allocated resources')[1] ?? '';
      const [milli = 0, mebibytes] = [/cpu +(\d+)m/, /memory +(\d+)Mi/].map((each) =>
        Number(each.exec(described)?.[1] ?? 0),
      );
      const [cpu, memory] = details.nodes[name] ?? [];
      expect(words([cpu, memory] as Fact[])).toEqual([
        `CPU ${milli / 1000} of 4`,
        `Memory ${mebibytes}Mi of 7.9Gi`,
      ]);
      expect(cpu?.bar?.reduce((sum, { share }) => sum + share, 0)).toBeCloseTo(milli / 4000);
      expect(words(details.rows[row('large')]?.waiting?.cells[name])).toEqual([
        `needs 3.9 CPU, ${(4000 - milli) / 1000} free, ${(milli - 100) / 1000} short`,
      ]);
    }

    expect(words(details.rows[row('web')]?.facts)).toEqual([
      'requests 0.25 CPU, 64Mi',
      'limits 128Mi',
    ]);

    const [pod] = podsOf('app=web');
    const used = output(`kubectl top pod ${pod?.metadata.name} --no-headers`).split(/ +/)[2];
    expect(factsOf(details, pod)[0]).toMatch(new RegExp(`^uses [\\d.]+ CPU, ${used}$`));
  });

  it('Versions: the kubelet and the images', () => {
    const details = detailsOf('versions');
    const version = output('kubectl get node w1-k8s --no-headers').split(/ +/).at(-1);
    expect(words(details.nodes['w1-k8s'])).toEqual([`kubelet ${version}`]);
    expect(factsOf(details, podsOf('app=crashing')[0])).toEqual([
      'nginx:1.27',
      'busybox',
      'nginx:1.99',
    ]);
  });

  it('Labels: why a Service or a node selector does not match', () => {
    const details = detailsOf('labels');
    expect(factsOf(details, podsOf('app=notes')[0])).toEqual(['app=notes', 'tier=back, not front']);
    expect(words(details.services['object:/services/default/lost'])).toEqual([
      'selects app=notes, tier=front',
    ]);

    const { cells = {} } = details.rows[row('picky')]?.waiting ?? {};
    expect(['m-k8s', 'w1-k8s', 'w2-k8s'].map((name) => words(cells[name]))).toEqual([
      ['lacks disk=ssd', "doesn't tolerate control-plane:NoSchedule"],
      ['lacks disk=ssd'],
      ['disk=hdd, not ssd'],
    ]);
  });

  it("Storage: settings and claims, and never a Secret's value", () => {
    const details = detailsOf('storage');
    expect(factsOf(details, podsOf('app=web')[0])).toEqual([
      'Secret login',
      'ConfigMap settings',
      'emptyDir, deleted with the pod',
    ]);
    expect(JSON.stringify(details)).not.toMatch(/hunter2|aHVudGVyMg/);

    const home =
      workers.find((name) =>
        output(`ssh ${name} ls /opt/local-path-provisioner`).includes('_data'),
      ) ?? '';
    expect(factsOf(details, podsOf('app=db')[0])).toEqual([`data, 2Gi, on ${home.slice(0, 2)}`]);
    expect(words(details.nodes[home])).toEqual(['data, 2Gi']);
  });

  it('Storage: data that a pod left on another node', () => {
    bench.run(`kubectl exec deploy/notes -- sh -c 'echo kept > /d/a'`);
    bench.run(
      `kubectl patch deploy notes -p '{"spec":{"template":{"spec":{"nodeSelector":{"kubernetes.io/hostname":"w3-k8s"}}}}}'`,
    );
    bench.wait(30);

    const [line] = detailsOf('storage').rows[row('notes')]?.nodeLines ?? [];
    expect(
      ['w1-k8s', 'w3-k8s'].map((name) => [
        output(`ssh ${name} ls /notes`),
        ...words(line?.cells[name]),
      ]),
    ).toEqual([
      ['a', 'had data when unmounted'],
      ['', 'was empty when mounted'],
    ]);
  });
});

describe('the focus that is chosen', () => {
  const focusOf = (of: Parameters<typeof bench.live.scene.focusOf>[0]) =>
    bench.live.scene.focusOf(of, bench.live.nowMs);

  it.each([
    ['kubectl scale deployment db --replicas=2', [row('db')], 'status'],
    ['kubectl set image deployment/db c=nginx:1.28', [row('db')], 'status'],
    ['kubectl set resources deployment db --requests=cpu=10m', [row('db')], 'resources'],
    ['kubectl expose deployment db --port=80', [row('db')], 'network'],
    ['kubectl set selector service db app=notes', [row('notes')], 'labels'],
    [`kubectl patch configmap settings -p '{"data":{"a":"b"}}'`, [row('web')], 'storage'],
    ['kubectl delete networkpolicy only-notes', [], 'network'],
    ['kubectl taint node w2-k8s a=b:PreferNoSchedule', [], 'labels'],
    ['kubectl delete pod -l app=notes --wait=false', [row('notes')], 'status'],
    ['kubectl rollout restart deployment web crashing', [row('crashing')], 'status'],
    [
      'kubectl create secret generic other; kubectl create service clusterip other --tcp=80',
      [],
      'status',
    ],
  ])('%s', (line, subject, layer) => {
    bench.run(line);
    // The command's own root is the line that its shell read.
    expect(focusOf(bench.live.recentRoots.at(-1)?.id ?? 0)).toMatchObject({
      subject,
      layer,
      isFinal: true,
    });
  });

  it('is none for a read', () => {
    bench.run('kubectl get pods');
    expect(focusOf(bench.live.recentRoots.at(-1)?.id ?? 0)).toBeUndefined();
  });

  it.each([
    ['Deployment/default/large', [row('large')], 'resources'],
    ['Deployment/default/picky', [row('picky')], 'labels'],
    ['Service/default/lost', [], 'labels'],
  ])('for the problem of %s', (object, subject, layer) => {
    const problem = bench.apps().problems.find((each) => each.object === object);
    expect(problem && focusOf(problem)).toMatchObject({ subject, layer });
  });

  it.each([
    ['w3-k8s', undefined],
    ['m-k8s', [controlPlaneId]],
  ])('when %s loses power', (machine, subject) => {
    bench.wait(5);

    const { event } = bench.live.perform({ do: 'power', machine, on: false });
    expect(focusOf(event)?.subject).toEqual(subject);
  });
});
