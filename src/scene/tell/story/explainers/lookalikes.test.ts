// Cases that resemble the usual one, but in which an explainer's usual sentence would be false.
import { describe, expect, it } from 'vitest';
import { verbatim } from '#text/text.ts';
import { LiteralHistory, ownedBy } from '../../../model/closeups/testing/literal-history.ts';
import type { Effect } from '../../../judge/effects/effect.ts';
import type { Explainer, Group, StoryContext } from '../explainer.ts';
import { say } from '../testing/words.ts';
import { unstoredWrite } from './api-read.ts';
import { apiWrite } from './api-write.ts';
import { clientOutput, clientWarning, clientWork } from './client.ts';
import { configChange, configInjection } from './configuration.ts';
import { termination } from './container-life.ts';
import { containerOutput } from './container-output.ts';
import { pressureEviction } from './evictions.ts';
import { fault } from './faults.ts';
import { helmRefusal } from './helm.ts';

const effect = (data: object, fields: object = {}) =>
  ({ event: 1, atMs: 0, actor: 'user', place: { machine: 'laptop' }, data, ...fields }) as Effect;
const on = (machine: string) => ({ place: { machine } });

/** Everything that the explainer says about those effects that it accepts. They all happen at time 0. */
function tell(
  explainer: Explainer,
  effects: readonly Effect[],
  now = new LiteralHistory(),
  earlier = now,
): string {
  const story = {
    effects,
    command: effects,
    followed: { pod: 'Pod/shop/new' },
    at: ({ atMs }) => (atMs < 0 ? earlier : now).snapshot(),
  } as StoryContext;
  const [first, ...others] = effects.filter(
    (each) => explainer.on.includes(each.data.type) && (explainer.matches?.(each, story) ?? true),
  );
  if (first === undefined) return '';

  const group: Group = [first, ...others];
  return [...explainer.explain(group, story)]
    .flatMap(({ sentence, about, answer }) => [sentence, about, answer])
    .flatMap((each) => (each ? say('en', each) : []))
    .join('\n');
}

const started = (line: string, machine = 'laptop') =>
  effect({ type: 'command.started', words: line.split(' '), unset: [] }, on(machine));
const kubectl = (command: string, output = '') => [
  started(`kubectl ${command}`),
  effect({ type: 'kubectl.parsed', command, usage: '', flags: [], output, dryRun: '' }),
];
const printed = (text: string, stream = 'stdout') => effect({ type: 'printed', stream, text });
const exit = (exitCode = 0) => effect({ type: 'exit', exitCode, isLast: true });
const saved = effect({ type: 'output.redirected', path: 'out', text: 'a' });

describe('a command', () => {
  it("isn't described as its parent command", () => {
    expect(tell(clientWork, kubectl('cluster-info'))).toContain('address');
    expect(tell(clientWork, kubectl('cluster-info dump'))).toBe('');
    expect(tell(clientWork, kubectl('top pod'))).toContain('Metrics API');
  });

  it('prints a whole object only if it has one', () => {
    const yamlOf = (name: string) => [...kubectl(name, 'yaml'), printed('a: 1\n'), exit()];
    expect(tell(clientOutput, yamlOf('get'))).toContain('the details');
    expect(tell(clientOutput, yamlOf('version'))).not.toContain('the details');
  });

  it("doesn't quote the name of a file as a template", () => {
    const told = (output: string) =>
      tell(clientOutput, [...kubectl('get', output), printed('a'), exit()]);
    expect(told('jsonpath={.kind}')).toContain('selects: `{.kind}`');
    expect(told('jsonpath-file=path.txt')).not.toContain('selects');
  });

  it('stores a variable only if it has a value for it', () => {
    const told = (line: string) => tell(clientOutput, [started(line), printed('a'), exit()]);
    expect(told('export A=1')).toContain('stores the value in `$A`');
    expect(told('export -p')).not.toContain('stores');
    expect(told('sudo A=1 etcdctl')).not.toContain('stores');
  });

  it('prints a count even if grep finds nothing', () => {
    const grep = [...kubectl('get'), started('grep -c a')];
    expect(tell(clientOutput, [...grep, exit(1)])).toContain('prints nothing');
    expect(tell(clientOutput, [...grep, printed('0\n'), exit(1)])).toContain('prints `0`');
  });

  it.each([
    ['laptop', true],
    ['w1', false],
  ])('on %s is on your machine: %s', (machine, expected) => {
    const piped = [...kubectl('get'), started('wc', machine), printed('1\n'), exit()];
    const written = [started('echo a', machine), saved, exit()];
    for (const effects of [piped, written])
      expect(tell(clientOutput, effects).includes('your machine')).toBe(expected);
  });

  it("has a warning of kubectl's only if kubectl ran", () => {
    const warning = printed('Warning: old', 'stderr');
    expect(tell(clientWarning, [...kubectl('get'), warning])).toContain('kubectl warns');
    expect(tell(clientWarning, [started('curl'), warning])).toBe('');
  });

  it("isn't rejected by Helm without an error", () => {
    const error = printed('Error: unknown command', 'stderr');
    expect(tell(helmRefusal, [started('helm init'), error, exit(1)])).toContain('rejects');
    expect(tell(helmRefusal, [started('helm --help'), started('grep a'), exit(1)])).toBe('');
  });
});

describe("a container's output", () => {
  function tellStream(subresource: string, command: string, ...later: readonly Effect[]) {
    const request = { subresource, query: command === '' ? [] : [['command', command]] };
    const stream = effect({ type: 'answer', request }, { object: 'Pod/shop/web' });
    const effects = [...kubectl(subresource), stream, ...later];
    return tell(containerOutput, effects, new LiteralHistory().pod('web'));
  }

  it("isn't empty just because it went to a pipe or a file", () => {
    expect(tellStream('log', '', exit())).toContain('no log lines');
    expect(tellStream('log', '', started('grep a'), exit(1))).toContain('streams the logs');
    expect(tellStream('log', '', saved, exit())).toContain('streams the logs');
    expect(tellStream('attach', '', started('grep a'), exit())).toContain('attaches to');
  });

  it("isn't what the end of a pipeline prints", () => {
    const end = [printed('3\n'), exit()];
    expect(tellStream('exec', 'ls', ...end)).toContain('In web, the command printed `3`');
    expect(tellStream('exec', 'ls', started('wc'), ...end)).toContain('The command prints `3`');
  });

  it("doesn't credit the kubelet with a file that may be missing", () => {
    expect(tellStream('exec', 'cat /etc/hosts', exit())).toContain('provides');
    expect(tellStream('exec', 'cat /etc/hosts', exit(1))).not.toContain('provides');
  });
});

describe('a shutdown', () => {
  const metadata = { name: 'web', deletionTimestamp: 'noon', deletionGracePeriodSeconds: 30 };
  const containers = [{ name: 'app' }, { name: 'hooked', lifecycle: { preStop: {} } }];
  const fields = { object: 'Pod/shop/web', pod: { metadata, spec: { containers } } };
  const killing = (container: string) =>
    effect({ type: 'kubelet.container-killing', container }, fields);

  it('runs no hook of a container that it leaves alone', () => {
    expect(tell(termination, [killing('app'), killing('hooked')])).toContain('runs the preStop');
    expect(tell(termination, [killing('app')])).toContain('within 30 seconds');
  });

  it('runs out of time only at the end of the grace period', () => {
    const died = (atMs: number) =>
      effect({ type: 'kubelet.container-died', exitCode: 137 }, { ...fields, atMs });

    expect(tell(termination, [died(30_000), killing('app')])).toContain('time is up');
    expect(tell(termination, [died(5000), killing('app')])).toBe('');
  });
});

describe('a write', () => {
  const update = (before: object, object: { readonly kind: string }, fields: object = {}) =>
    effect(
      { type: 'write', action: 'update', before, object },
      { object: `${object.kind}/shop/web`, ...fields },
    );

  it('adds no restart timestamp when it rolls a restart back', () => {
    const deployment = (annotations: object) => ({
      kind: 'Deployment',
      metadata: { name: 'web' },
      spec: { template: { metadata: { annotations } } },
    });
    const plain = deployment({});
    const restarted = deployment({ 'kubectl.kubernetes.io/restartedAt': 'noon' });

    expect(tell(apiWrite, [update(plain, restarted)])).toContain('is added');
    expect(tell(apiWrite, [update(restarted, plain)])).not.toContain('is added');
  });

  it("to a Lease isn't said to have changed nothing", () => {
    const patch = (resource: string) =>
      effect({ type: 'answer', request: { verb: 'patch', resource, query: [] } });

    expect(tell(unstoredWrite, [patch('pods')])).toContain('nothing is written');
    expect(tell(unstoredWrite, [patch('leases')])).toContain('accepts your request');
  });

  it('names only the pods that one kubelet has evicted', () => {
    const evicted = (name: string, node: string) => {
      const pod = { kind: 'Pod', metadata: { name }, spec: {}, status: { reason: 'Evicted' } };
      return update({}, pod, { object: `Pod/shop/${name}`, pod, actor: 'kubelet', ...on(node) });
    };

    expect(tell(pressureEviction, [evicted('a', 'w1'), evicted('b', 'w2')])).toContain(
      'The kubelet on w1 evicts a to',
    );
    expect(tell(pressureEviction, [{ ...evicted('a', 'laptop'), actor: 'user' }])).toBe('');
  });

  const env = ['a', 'b'].map((key) => ({
    name: key.toUpperCase(),
    valueFrom: { configMapKeyRef: { name: 'web', key, optional: true } },
  }));
  const spec = { containers: [{ name: 'app', image: 'nginx:1.27', env }] };
  const configured = () => new LiteralHistory().put('ConfigMap', 'web', { data: { a: '1' } });

  it("to a ConfigMap says nothing of a pod that hasn't read it", () => {
    const config = { kind: 'ConfigMap', metadata: { name: 'web' } };
    const tellWith = (waiting?: string) => {
      const history = configured().pod('new', { spec, ...(waiting && { waiting }) });
      history.at(1).put('ConfigMap', 'web', { data: { a: '2' } });
      return tell(configChange, [update(config, config)], history);
    };

    expect(tellWith()).toContain("doesn't have the latest values");
    expect(tellWith('ContainerCreating')).toBe('');
  });

  it('of a pod gives it no variable for a missing key', () => {
    const pod = { kind: 'Pod', metadata: { name: 'new', namespace: 'shop' }, spec };
    const start = effect(
      { type: 'kubelet.container-started', container: 'app' },
      { object: 'Pod/shop/new', pod },
    );

    expect(tell(configInjection, [start], configured().pod('new', { spec }))).toContain(
      'fills in `A` from',
    );
  });
});

describe('a loss of power', () => {
  const off = (machine: string) =>
    effect(
      { type: 'fault', what: { type: 'machine.off' }, sentence: verbatim('Off'), isRepair: false },
      on(machine),
    );

  it("can't lose a quorum that is already lost", () => {
    function withMembers(running: number): LiteralHistory {
      const history = new LiteralHistory();
      for (const [at, name] of ['m1', 'm2', 'm3'].entries())
        history
          .machine(name, 'master', at < running)
          .process(name, 'etcd', { state: at < running ? 'running' : 'exited' });
      return history;
    }

    expect(tell(fault, [off('m2')], withMembers(1), withMembers(2))).toContain('loses its quorum');
    expect(tell(fault, [off('m1')], withMembers(0), withMembers(1))).toBe('Off');
  });

  it("counts the replicas in all of a Deployment's ReplicaSets", () => {
    function tellWithOldPodOn(nodeName: string): string {
      const now = new LiteralHistory().powerOff('w1').machine('w2');
      now.put('Deployment', 'web', { spec: { template: { spec: { containers: [] } } } });
      for (const [name, node] of Object.entries({ new: 'w1', old: nodeName }))
        now
          .put('ReplicaSet', name, { metadata: ownedBy('Deployment', 'web'), spec: {} })
          .pod(`${name}-1`, { metadata: ownedBy('ReplicaSet', name), spec: { nodeName: node } });
      return tell(fault, [off('w1')], now, new LiteralHistory().machine('w1'));
    }

    expect(tellWithOldPodOn('w1')).toContain('web has no **replica**');
    expect(tellWithOldPodOn('w2')).toBe('Off');
  });
});
