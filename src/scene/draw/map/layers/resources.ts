// The Resources layer: what pods request and use, against what the nodes have.
import { defineTexts } from '#text/text.ts';
import {
  amountOf,
  podTotal,
  requestedAmounts,
  type ResourceSpec,
} from '#api/core/pod-resources.ts';
import type { Node, Pod } from '#api/generated/core-v1.ts';
import { memoizeByIdentity } from '#lib/memoize.ts';
import { hasEnded, type Application } from '../../../model/application.ts';
import type { Entry } from '../../../model/catalog.ts';
import type { Fact, Layer, Segment } from '../layer.ts';
import { append } from '#lib/collections.ts';
import { sumOf } from '../../../record/request-counts.ts';

const texts = defineTexts('map.resources', {
  title: 'Resources',
  legend: 'How much of each node its pods request',
  cpu: 'CPU {{taken}} of {{all}}',
  memory: 'Memory {{taken}} of {{all}}',
  pods: 'Pods {{taken}} of {{all}}',
  requests: 'requests {{amounts}}',
  noRequests: 'no requests',
  limits: 'limits {{amounts}}',
  uses: 'uses {{amounts}}',
  lacks: 'needs {{needed}}, {{free}} free, {{missing}} short',
  full: 'no room for more pods',
  fits: 'has room for it',
});

type Amounts = Readonly<Record<string, number>>;

const mebibyte = 2 ** 20;
const gibibyte = 2 ** 30;
/** From this share of a node's pod limit, the limit is shown. */
const nearlyFull = 0.8;

/** A number in the resource's usual unit. `amount` is in the units of `amountOf`. */
function format(resource: string, amount: number): string {
  if (resource === 'cpu') return String(Math.round(amount) / 1000);
  if (!/memory|storage|hugepages/.test(resource)) return String(amount);
  if (amount >= gibibyte) return `${Number((amount / gibibyte).toFixed(1))}Gi`;
  return `${Math.round(amount / mebibyte)}Mi`;
}

/** Memory is known by its unit. The space doesn't break, so that a number stays with its name. */
function withName(resource: string, amount: number): string {
  const name = resource === 'cpu' ? 'CPU' : resource;
  return resource === 'memory'
    ? format(resource, amount)
    : `${format(resource, amount)}\u00a0${name}`;
}

const list = (amounts: Amounts): string =>
  Object.entries(amounts)
    .filter(([, amount]) => amount > 0)
    .map(([resource, amount]) => withName(resource, amount))
    .join(', ');

/** A pod that has ended no longer counts against its node. */
const podsByNode = memoizeByIdentity(({ catalog }: Application) => {
  const byNode = new Map<string, Entry<Pod>[]>();
  for (const pod of catalog.list('Pod'))
    if (!hasEnded(pod)) append(byNode, pod.object.spec?.nodeName ?? '', pod);
  return byNode;
});

const requestOf = ({ object }: Entry<Pod>, resource: string): number =>
  requestedAmounts(object.spec ?? {})[resource] ?? 0;

function capacityOf(app: Application, { name, object }: Entry<Node>, resource: string) {
  const pods = podsByNode(app).get(name) ?? [];
  const all = amountOf(resource, object.status?.allocatable?.[resource] ?? '0');
  const taken = sumOf(pods, (pod) => (resource === 'pods' ? 1 : requestOf(pod, resource)));

  return { pods, all, taken, free: Math.max(0, all - taken) };
}

function barOf(app: Application, node: Entry<Node>, resource: 'cpu' | 'memory'): Fact {
  const { pods, all, taken } = capacityOf(app, node, resource);
  const byWorkload = new Map<Entry, number>();
  for (const pod of pods) {
    const workload = app.workloadOf(pod) ?? pod;
    byWorkload.set(workload, (byWorkload.get(workload) ?? 0) + requestOf(pod, resource));
  }

  const bar = [...byWorkload]
    .filter(([, amount]) => amount > 0)
    .map(([{ namespace, name }, amount]) => ({ share: amount / all, of: { namespace, name } }));

  return {
    text: texts[resource]({ taken: format(resource, taken), all: format(resource, all) }),
    bar,
  };
}

/** The bar is as long as the request, or as the node if that is more. */
function shortageOf(resource: string, needed: number, free: number, all: number): Fact {
  const length = Math.max(needed, all);
  const bar: readonly Segment[] = [
    { share: free / length, of: 'free' },
    { share: (needed - free) / length, of: 'missing' },
  ];
  const text = texts.lacks({
    needed: withName(resource, needed),
    free: format(resource, free),
    missing: format(resource, needed - free),
  });

  return { text, tone: 'bad', bar };
}

/** What a pod requests, and its limits if it has any. */
function claimsOf(spec: ResourceSpec): readonly Fact[] {
  const limits = Object.entries(podTotal(spec, 'limits')).map(
    ([resource, quantity]) => [resource, amountOf(resource, quantity)] as const,
  );
  const [requested, limited] = [list(requestedAmounts(spec)), list(Object.fromEntries(limits))];

  return [
    { text: requested === '' ? texts.noRequests() : texts.requests({ amounts: requested }) },
    ...(limited === '' ? [] : [{ text: texts.limits({ amounts: limited }) }]),
  ];
}

export const resources: Layer = {
  title: texts.title(),
  legend: texts.legend(),
  fields: /^(ResourceQuota|LimitRange)\b|(containers\.\d+|template\.spec|^Pod spec)\.resources\b/,

  node(node, { app }) {
    const { all, taken } = capacityOf(app, node, 'pods');
    const count: readonly Fact[] =
      taken >= nearlyFull * all ? [{ text: texts.pods({ taken, all }), tone: 'warn' }] : [];

    return [barOf(app, node, 'cpu'), barOf(app, node, 'memory'), ...count];
  },

  /** The stored pod, not the template: a LimitRange or a limit may have supplied its requests. */
  row: ({ pods, spec }) => claimsOf(pods.at(-1)?.object.spec ?? spec),

  pod(pod, { app }) {
    const { uid, object } = pod;
    // A pod without an owner has no row of its own to say this.
    const facts = app.workloadOf(pod)?.kind === 'Pod' ? claimsOf(object.spec ?? {}) : [];

    const running = (object.status?.containerStatuses ?? []).filter(({ state }) => state?.running);
    const samples = running.flatMap(({ name }) => app.observed.usageOf(uid, name) ?? []);
    if (samples.length === 0) return facts;

    const isAssumed = running.some(({ name }) => app.observed.factsOf(uid, name)?.isMemoryAssumed);
    const cpu = sumOf(samples, ({ cpuMilli }) => cpuMilli);
    const memory = sumOf(samples, ({ memoryBytes }) => memoryBytes);
    const amounts = [withName('cpu', cpu), ...(isAssumed ? [] : [withName('memory', memory)])];
    return [...facts, { text: texts.uses({ amounts: amounts.join(', ') }) }];
  },

  waiting(pod, node, { app }) {
    const shortages = Object.entries(requestedAmounts(pod.object.spec ?? {})).flatMap(
      ([resource, needed]) => {
        const { free, all } = capacityOf(app, node, resource);
        return needed > free ? shortageOf(resource, needed, free, all) : [];
      },
    );

    if (shortages.length > 0) return shortages;
    return capacityOf(app, node, 'pods').free === 0
      ? [{ text: texts.full(), tone: 'bad' }]
      : [{ text: texts.fits() }];
  },
};
