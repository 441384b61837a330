// Checks the names and numbers in a close-up against the objects in etcd and the injected faults.
import type { ElectionModel } from '../../../model/closeups/control-plane/election.ts';
import type { Service } from '#api/generated/core-v1.ts';
import { isActive, isReady, isTerminal } from '#api/core/pod-state.ts';
import { milliValue } from '#api/meta/quantity.ts';
import type { Catalog } from '../../../model/catalog.ts';
import type { CloseUp } from '../../../model/closeups/close-up.ts';
import type { PodTile } from '../../../model/closeups/pod-tile.ts';
import { shortMachine, shortPod } from '../../../record/names.ts';
import type { KeyStore } from '../../../record/key-store.ts';
import { valueAt } from '#lib/value-at.ts';

export interface Truth {
  /** The stored objects at the step, and a moment later, when its own write has been committed. */
  readonly now: Catalog;
  readonly soon: Catalog;
  readonly keys: KeyStore;
  /** The users that the command may have run as. */
  readonly users: readonly string[];
  /**
   * The state one millisecond earlier. `now` also includes writes that follow the step within the
   * same millisecond.
   */
  readonly before: Catalog;
  readonly off: readonly string[];
  readonly cut: readonly string[];
}

/** The displayed value, and every value that would be correct. */
type Claim = readonly [what: string, drawn: unknown, ...truths: unknown[]];

const podOf = (catalog: Catalog, key: string) => {
  const [namespace = '', name = ''] = key.split('/');
  return catalog.get('Pod', namespace, name)?.object;
};

/** Every pod that a model draws, no matter where it's nested. */
function* tilesIn(value: unknown): Iterable<PodTile> {
  if (typeof value !== 'object' || value === null) return;
  if ('key' in value && 'status' in value && 'owner' in value) yield value as PodTile;
  else for (const part of Object.values(value)) yield* tilesIn(part);
}

const endpointsOf = (catalog: Catalog, service: string) =>
  catalog
    .list('EndpointSlice')
    .filter(({ object }) => object.metadata.labels?.['kubernetes.io/service-name'] === service)
    .flatMap(({ object }) => object.endpoints ?? []);

/** Raft has at most one leader per term. */
const leaderTerms = ({ members }: ElectionModel) =>
  members.flatMap(({ role, term }) => (role === 'leader' ? term : []));

const sum = (numbers: readonly number[]): number => numbers.reduce((all, each) => all + each, 0);

function* claimsOf(
  model: CloseUp,
  { before, now, soon, off, cut, keys, users }: Truth,
): Iterable<Claim> {
  const both = <T>(read: (catalog: Catalog) => T) => [read(now), read(soon)];
  const stored = (catalog: Catalog, kind: string, name: string) =>
    catalog.list(kind).find((each) => each.name === name)?.object;

  for (const { key, name, node, state } of tilesIn(model)) {
    const pods = both((catalog) => podOf(catalog, key));
    yield [`name of ${key}`, name, ...pods.map((pod) => pod && shortPod(pod.metadata.name ?? ''))];
    yield [
      `node of ${key}`,
      node,
      '',
      ...pods.map((pod) => shortMachine(pod?.spec?.nodeName ?? '')),
    ];
    if (state === 'down') yield [`${key} is dead`, off.map(shortMachine).includes(node), true];
    if (state === 'ready')
      yield [`${key} is ready`, true, ...pods.map((pod) => pod && isReady(pod))];
  }

  switch (model.name) {
    case 'request':
      if (model.user !== undefined && model.client === 'kubectl')
        yield ['user', model.user.name, ...users];
      if (
        model.refusal !== undefined &&
        model.refusal.code < 500 &&
        model.refusal.code !== 409 &&
        model.verb === 'create'
      )
        yield ['a refused object', stored(soon, model.kind, model.objectName), undefined];
      if (model.refusal !== undefined || model.verb !== 'create') return;
      for (const { path, field, text } of model.lines) {
        const steps = path.split(/[.[\]]+/).filter(Boolean);
        const value = valueAt(stored(soon, model.kind, model.objectName), steps);
        const drawn = text.replace(/^- /, '').replace(`${field}: `, '');
        if (drawn.endsWith('…')) continue;
        if (typeof value === 'number' || typeof value === 'string')
          yield [path, drawn, String(value), JSON.stringify(value)];
      }

      return;
    case 'loop': {
      const owner = model.owners.find(({ kind }) => kind === model.controller);
      if (model.controller === 'Deployment' && model.unit === 'replicas') {
        const replicas = (catalog: Catalog) =>
          catalog.list('Deployment').find(({ name }) => name === owner?.name)?.object.spec.replicas;
        yield ['wanted', model.wanted, ...both(replicas)];
      }

      if (model.controller !== 'ReplicaSet' || owner === undefined) return;

      const set = (catalog: Catalog) =>
        catalog.list('ReplicaSet').find(({ name }) => name === owner.name);
      const pods = (catalog: Catalog) =>
        catalog
          .list('Pod')
          .filter(
            ({ object }) =>
              isActive(object) && object.metadata.ownerReferences?.[0]?.name === owner.name,
          );
      yield ['wanted', model.wanted, ...both((catalog) => set(catalog)?.object.spec.replicas)];
      yield ['there', model.there, ...both((catalog) => pods(catalog).length)];
      return;
    }
    case 'choice': {
      const refused = sum(model.refused.map(({ nodes }) => nodes.shown.length + nodes.more));
      const rows = refused + model.feasible.length + sum(Object.values(model.unlisted));
      yield ['nodes', rows, now.list('Node').length];

      const asked = podOf(soon, model.pod.key)?.spec?.containers.map(({ resources }) =>
        milliValue(resources?.requests?.['cpu'] ?? '0'),
      );
      yield ['request', model.request.cpuMilli, sum(asked ?? [])];

      const totals = model.feasible.map(({ scores }) => sum(scores));
      const winner = totals[model.feasible.findIndex(({ isChosen }) => isChosen)];
      if (winner !== undefined) {
        yield ["the winner's score", winner, Math.max(...totals)];
        yield ['a tie', model.isTie, totals.filter((total) => total === winner).length > 1];
      }

      for (const { name, room, isChosen } of model.feasible) {
        const node = now.list('Node').find((each) => shortMachine(each.name) === name);
        const cpu = node?.object.status?.allocatable?.['cpu'] ?? '0';
        if (room?.resource === 'cpuMilli')
          yield [`CPU of ${name}`, room.allocatable, milliValue(cpu)];
        if (room?.resource === 'cpuMilli' && model.isFiltering) {
          const others = (catalog: Catalog) =>
            catalog
              .list('Pod')
              .filter(({ namespace, name: pod }) => `${namespace}/${pod}` !== model.pod.key)
              .filter(({ object }) => object.spec?.nodeName === node?.name && !isTerminal(object))
              .flatMap(({ object }) => object.spec?.containers ?? [])
              .reduce(
                (sum, { resources }) => sum + milliValue(resources?.requests?.['cpu'] ?? '0'),
                0,
              );
          // The scheduler also counts pods that it has placed but whose binding is still in flight.
          const isBetween =
            room.requested <= Math.max(...both(others)) &&
            room.requested >= Math.min(...both(others));
          yield [`${room.requested}m taken on ${name}`, isBetween, true];
        }

        if (isChosen) yield ['winner', node?.name, podOf(soon, model.pod.key)?.spec?.nodeName];
      }

      return;
    }
    case 'start': {
      const { spec, status } = podOf(soon, model.pod.key) ?? {};
      const images = [...(spec?.initContainers ?? []), ...(spec?.containers ?? [])];
      yield [
        'images',
        model.containers.map(({ image }) => image).join(),
        images.map(({ image }) => image).join(),
      ];
      yield ['node', model.pod.node, shortMachine(spec?.nodeName ?? '')];
      if (model.address && status?.podIP) yield ['address', model.address, status.podIP];
      return;
    }
    case 'service': {
      const service = now.list('Service').find(({ name }) => name === model.service);
      yield [
        'cluster IP',
        model.clusterIP ?? 'None',
        (service?.object as Service | undefined)?.spec?.clusterIP,
      ];

      const { ports: declared = [], selector = {}, clusterIP } = service?.object.spec ?? {};
      // A headless Service translates no ports, so none may be drawn.
      const ports = clusterIP === 'None' ? [] : declared;
      yield [
        'ports',
        model.ports.map(({ port, targetPort }) => `${port}>${targetPort}`).join(),
        ports.map(({ port, targetPort }) => `${port}>${targetPort}`).join(),
      ];
      yield [
        'selector',
        model.selector.join(),
        Object.entries(selector)
          .map((pair) => pair.join('='))
          .join(),
      ];
      if (model.focus === 'rules' && off.length + cut.length === 0)
        yield ['nodes', model.rules.ofNodes, now.list('Node').length];
      for (const { pod, endpoint } of model.selected.shown) {
        if (endpoint === undefined) continue;
        yield [pod.key, endpoint.address, podOf(now, pod.key)?.status?.podIP];

        const isListed = (catalog: Catalog) =>
          endpointsOf(catalog, model.service).find(
            ({ addresses }) => addresses[0] === endpoint.address,
          )?.conditions?.ready;
        yield [`endpoint of ${pod.key} is ready`, endpoint.isReady, ...both(isListed)];
      }

      return;
    }
    case 'election':
    case 'write':
      yield ['majority', model.needed, Math.floor(model.members.length / 2) + 1];
      for (const { machine, state } of model.members)
        yield [`${machine} is off`, state === 'off', off.includes(machine)];
      if (
        model.name === 'write' &&
        model.revision !== undefined &&
        model.entry?.kind === 'Deployment'
      ) {
        const { kind, name, key } = model.entry;
        yield [
          `revision of ${name}`,
          model.revision,
          ...keys.versions(key).map(({ revision }) => revision),
        ];
        yield [
          'key',
          key,
          `/registry/deployments/${stored(soon, kind, name)?.metadata.namespace}/${name}`,
        ];
      }

      if (model.name === 'write' && model.isCommitted) {
        const copies = model.members.filter(({ hasEntry }) => hasEntry).length;
        yield [`committed with ${copies} copies`, copies >= model.needed, true];
      }

      if (model.name === 'write') return;
      for (const pair of model.cuts)
        yield [pair.join(' | '), true, pair.some((each) => cut.includes(each))];
      yield ['leaders', leaderTerms(model).length, new Set(leaderTerms(model)).size];
      if (model.leader !== undefined)
        yield ['the leader is off', off.includes(model.leader), false];
      return;
    case 'lease':
      for (const { machine, state } of model.candidates)
        yield [`${machine} is off`, state === 'off', off.includes(machine)];
      return;
    case 'clocks': {
      const isNodeReady = (catalog: Catalog) =>
        catalog
          .list('Node')
          .find(({ name }) => shortMachine(name) === model.node)
          ?.object.status?.conditions?.some(
            ({ type, status }) => type === 'Ready' && status === 'True',
          );
      yield ['is off', model.isOff, off.map(shortMachine).includes(model.node)];
      yield ['grace period', model.grace.durationMs, 50_000];
      if (model.toleration) yield ['toleration', model.toleration.durationMs, 300_000];
      yield ['is Ready', model.readiness.at(-1)?.value, ...both(isNodeReady)];

      const nodeOf = (name: string) => (catalog: Catalog) => {
        const pod = catalog.list('Pod').find((each) => shortPod(each.name) === name);
        return pod && shortMachine(pod.object.spec?.nodeName ?? '');
      };

      const { pod, replacement, service } = model;
      if (pod) yield [`node of ${pod.name}`, model.node, ...both(nodeOf(pod.name))];
      if (replacement) yield ['the new node', replacement.node, ...both(nodeOf(replacement.name))];
      if (service) {
        const count = (catalog: Catalog) =>
          endpointsOf(catalog, service.name).filter(({ conditions }) => conditions?.ready).length;
        yield ['pods of the Service', service.ready.at(-1)?.value, count(before), count(now)];
      }

      return;
    }
    default:
  }
}

/** Yields one line for each incorrect value in the close-up. */
export function* findFalseValues(model: CloseUp, truth: Truth): Iterable<string> {
  const odd = /NaN|undefined|\[object/.exec(
    JSON.stringify(model, (_, value: unknown) => (Number.isNaN(value) ? 'NaN' : value)),
  );
  if (odd !== null) yield `${model.name} holds ${odd[0]}`;
  for (const [what, drawn, ...truths] of claimsOf(model, truth))
    if (!truths.includes(drawn))
      yield `${model.name}: ${what} is drawn as ${String(drawn)}, and is ${truths.join(' or ')}`;
}
