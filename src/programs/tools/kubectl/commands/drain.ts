// kubectl cordon | uncordon | drain.
import { isTerminal } from '#api/core/pod-state.ts';
import type { ListOf } from '#api/meta/object.ts';
import { ascending } from '#lib/order.ts';
import type { Pod, Node } from '#api/generated/core-v1.ts';
import { definedFields } from '#lib/defined-fields.ts';
import { controllerOf } from '#api/meta/owners.ts';
import { mirrorAnnotation } from '#api/meta/well-known.ts';
import type { Task } from '#kernel/task.ts';
import { ApiError } from '#client/api-error.ts';
import { parseSelector } from '#api/meta/labels.ts';
import { formatDuration } from '#lib/time.ts';
import { dryRunFlag, selectorFlag, type Command } from '../command.ts';
import { itemsOf, missingResource, type Info } from '../builder.ts';
import {
  catchError,
  CommandError,
  isNetworkError,
  ManyErrors,
  messageOf,
  SilentExit,
  throwAll,
  usageError,
} from '../errors.ts';
import { flag } from '#client/pflag.ts';
import { quote } from '#lang/go/go-text.ts';
import type { Kubectl } from '../kubectl.ts';
import { mappings } from '../mappings.ts';
import { dryRunOf, dryRunSuffix } from '../write-flags.ts';
import { fetchTargets } from './targets.ts';
import { patchObject } from './patching.ts';

type DryRun = 'none' | 'client' | 'server';

function* nodesOf(k: Kubectl, name: string): Task<{ infos: Info<Node>[]; errors: unknown[] }> {
  const { flags } = k;
  if (flags.args.length === 0 && flags.changed('selector') && flags.string('selector') === '')
    throw new CommandError(missingResource);
  if (flags.args.length === 0 && flags.string('selector') === '')
    throw usageError(`kubectl ${name}`, `USAGE: ${name} NODE [flags]`);
  if (
    flags.has('pod-selector') &&
    parseSelector(flags.string('pod-selector')).selector === undefined
  )
    throw new CommandError('--pod-selector=<pod_selector> must be a valid label selector');
  if (flags.args.length > 0 && flags.string('selector') !== '')
    throw usageError(
      `kubectl ${name}`,
      'error: cannot specify both a node name and a --selector option',
    );
  return yield* fetchTargets<Node>(
    k,
    ['node', ...flags.args.map((arg) => arg.replace(/^(node|nodes|no)\//, ''))],
    { keepGoing: true },
  );
}

function* setUnschedulable(
  k: Kubectl,
  info: Info<Node>,
  wanted: boolean,
  dryRun: DryRun,
): Task<void> {
  const word = wanted ? 'cordoned' : 'uncordoned';
  if ((info.object.spec?.unschedulable === true) === wanted) {
    k.report(`node/${info.name}`, `already ${word}${dryRunSuffix(dryRun)}`);
    return;
  }

  if (dryRun !== 'client')
    yield* patchObject(
      k,
      info,
      'strategic',
      { spec: { unschedulable: wanted ? true : null } },
      { manager: 'kubectl-drain', dryRun },
    );
  k.report(`node/${info.name}`, `${word}${dryRunSuffix(dryRun)}`);
}

function cordonLike(name: 'cordon' | 'uncordon', short: string): Command {
  return {
    name,
    use: `${name} NODE [options]`,
    short,
    flags: [dryRunFlag, selectorFlag],
    *run(k) {
      const { infos, errors } = yield* nodesOf(k, name);
      if (errors.length > 0) throw errors.length === 1 ? errors[0] : new ManyErrors(errors);
      for (const info of infos) {
        try {
          yield* setUnschedulable(k, info, name === 'cordon', dryRunOf(k));
        } catch (error) {
          k.err(`error: unable to ${name} node ${quote(info.name)}: ${messageOf(error)}`);
        }
      }
    },
  };
}

export const cordonCommand = cordonLike('cordon', 'Keep new pods off a node');
export const uncordonCommand = cordonLike('uncordon', 'Make a node schedulable again');

export const drainCommand: Command = {
  name: 'drain',
  use: 'drain NODE [options]',
  short: 'Move the pods off a node and keep new ones away',
  long:
    'Empty a node: the node is marked unschedulable, then its pods are evicted, as far as their\n' +
    'PodDisruptionBudgets allow. Pods of DaemonSets stay (--ignore-daemonsets must say so), mirror pods cannot be evicted.',
  examples: '  # Empty a node\n  kubectl drain w1-k8s --ignore-daemonsets --delete-emptydir-data',
  flags: [
    dryRunFlag,
    selectorFlag,
    flag.int('chunk-size', 'How many objects to fetch with one request; 0 is all.', {
      value: '500',
    }),
    flag.bool('delete-emptydir-data', 'Also evict pods with an emptyDir, whose data is then lost.'),
    flag.bool(
      'disable-eviction',
      'Delete the pods instead of evicting them, which ignores PodDisruptionBudgets.',
    ),
    flag.bool('force', 'Also evict pods that no controller will replace.'),
    flag.int('grace-period', 'Seconds that each pod gets to shut down; -1 uses its own setting.', {
      value: '-1',
    }),
    flag.bool('ignore-daemonsets', 'Leave the pods of DaemonSets where they are.'),
    flag.string('pod-selector', 'Only pods with these labels.'),
    flag.int(
      'skip-wait-for-delete-timeout',
      'Do not wait for pods that have been terminating for more than this many seconds.',
      {
        value: '0',
      },
    ),
    flag.duration('timeout', 'How long to wait; 0 is forever.', { value: '0s' }),
  ],
  *run(k) {
    const dryRun = dryRunOf(k);
    const { infos, errors } = yield* nodesOf(k, 'drain');
    if (errors.length > 0) throw errors.length === 1 ? errors[0] : new ManyErrors(errors);
    for (const info of infos) yield* setUnschedulable(k, info, true, dryRun);
    const failed = new Map<string, unknown>();
    for (const info of infos) {
      try {
        yield* drainNode(k, info.name, dryRun);
        k.report(`node/${info.name}`, `drained${dryRunSuffix(dryRun)}`);
      } catch (error) {
        if (isNetworkError(error)) throw error;
        k.err(
          `error: unable to drain node ${quote(info.name)} due to error: ${aggregate(error)}, continuing command...`,
        );
        failed.set(info.name, error);
      }
    }

    if (failed.size === 0) return;
    k.err(['There are pending nodes to be drained:', ...failed.keys()].join('\n '));
    for (const error of failed.values())
      for (const each of error instanceof ManyErrors ? error.errors : [error])
        k.err(messageOf(each));
    throw new SilentExit(1);
  },
};

/** Formats multiple errors in brackets, as Go does. */
const aggregate = (error: unknown): string =>
  error instanceof ManyErrors ? `[${error.message}]` : messageOf(error);

interface PodsToEvict {
  readonly evict: readonly Pod[];
  readonly warnings: readonly string[];
}

function* selectPodsToEvict(k: Kubectl, node: string): Task<PodsToEvict> {
  const { flags } = k;
  const list: ListOf<Pod> = yield* k.call('GET', '/api/v1/pods', {
    query: {
      fieldSelector: `spec.nodeName=${node}`,
      labelSelector: flags.string('pod-selector') || undefined,
      limit: String(flags.int('chunk-size')),
    },
  });
  const evict: Pod[] = [];
  const problems = new Map<string, string[]>();
  const warnings = new Map<string, string[]>();
  const note = (map: Map<string, string[]>, text: string, pod: Pod): void => {
    map.set(text, [...(map.get(text) ?? []), `${pod.metadata.namespace}/${pod.metadata.name}`]);
  };

  for (const pod of itemsOf(list, mappings.pods)) {
    if (pod.metadata.annotations?.[mirrorAnnotation] !== undefined) continue;

    const verdict = yield* checkPod(k, pod);
    if (verdict.problem !== undefined) note(problems, verdict.problem, pod);
    if (verdict.warning !== undefined) note(warnings, verdict.warning, pod);
    if (verdict.evict === true) evict.push(pod);
  }

  const lines = (map: Map<string, string[]>): string[] =>
    [...map]
      .sort((a, b) => ascending(a[0], b[0]))
      .map(([text, pods]) => `${text}: ${pods.join(', ')}`);
  throwAll(lines(problems).map((text) => new CommandError(text)));
  return { evict, warnings: lines(warnings) };
}

/** Decides whether to evict a pod. A `problem` stops the whole drain. */
function* checkPod(
  k: Kubectl,
  pod: Pod,
): Task<{ evict?: true; warning?: string; problem?: string }> {
  const { flags } = k;
  if (isTerminal(pod)) return { evict: true };

  const controller = controllerOf(pod);
  if (controller?.kind === 'DaemonSet') {
    try {
      yield* k.call(
        'GET',
        k.path(mappings.daemonSets, pod.metadata.namespace ?? '', controller.name),
      );
      if (flags.bool('ignore-daemonsets')) return { warning: 'ignoring DaemonSet-managed Pods' };
      return {
        problem: 'cannot delete DaemonSet-managed Pods (use --ignore-daemonsets to ignore)',
      };
    } catch (error) {
      if (!(error instanceof ApiError)) throw error;
      // With --force, the pod of a deleted DaemonSet is treated like any other.
      if (error.reason !== 'NotFound' || !flags.bool('force'))
        return { problem: `cannot delete ${error.message}` };
    }
  }

  if (
    pod.spec.volumes?.some(({ emptyDir }) => emptyDir !== undefined) &&
    !flags.bool('delete-emptydir-data')
  )
    return {
      problem: 'cannot delete Pods with local storage (use --delete-emptydir-data to override)',
    };
  if (controller !== undefined) return { evict: true };
  if (flags.bool('force'))
    return { evict: true, warning: 'deleting Pods that declare no controller' };
  return { problem: 'cannot delete Pods that declare no controller (use --force to override)' };
}

function* drainNode(k: Kubectl, node: string, dryRun: DryRun): Task<void> {
  const { flags } = k;
  const { evict, warnings } = yield* selectPodsToEvict(k, node);
  if (warnings.length > 0) k.warn(warnings.join('; '));
  if (evict.length === 0) return;
  if (dryRun === 'client') {
    for (const pod of evict)
      k.line(`evicting pod ${pod.metadata.namespace}/${pod.metadata.name}${dryRunSuffix(dryRun)}`);
    return;
  }

  const deadlineMs =
    flags.duration('timeout') === 0 ? Infinity : k.host.clock.nowMs() + flags.duration('timeout');

  try {
    if (flags.bool('disable-eviction')) yield* deletePods(k, evict, deadlineMs, dryRun);
    else yield* evictPods(k, evict, deadlineMs, dryRun);
  } catch (error) {
    const pending = (yield* selectPodsToEvict(k, node)).evict;
    if (pending.length > 0)
      k.err(
        [
          `There are pending pods in node ${quote(node)} when an error occurred: ${aggregate(error)}`,
          ...pending.map((pod) => `pod/${pod.metadata.name}`),
        ].join('\n'),
      );
    throw error;
  }
}

function* evictPods(
  k: Kubectl,
  pods: readonly Pod[],
  deadlineMs: number,
  dryRun: DryRun,
): Task<void> {
  // client-go checks v1 discovery to see whether eviction is supported.
  yield* k.call('GET', '/api/v1');

  const handles = pods.map((pod, index) =>
    k.host.tasks.spawn(`evict-${index}`, catchError(evictPod(k, pod, deadlineMs, dryRun))),
  );
  const errors: unknown[] = [];
  for (const handle of handles) {
    const failure = yield* handle.join();
    if (failure !== undefined && failure !== null) errors.push(failure);
  }

  throwAll(errors);
}

function deleteOptions(k: Kubectl, dryRun: DryRun): object {
  const grace = k.flags.int('grace-period');
  return definedFields({
    gracePeriodSeconds: grace >= 0 ? grace : undefined,
    dryRun: dryRun === 'server' ? ['All'] : undefined,
  });
}

/** Retries every five seconds while a disruption budget blocks the eviction. */
function* evictPod(k: Kubectl, pod: Pod, deadlineMs: number, dryRun: DryRun): Task<void> {
  const { namespace = '', name } = pod.metadata;
  const problem = `error when evicting pods/${quote(name)} -n ${quote(namespace)}`;
  for (;;) {
    k.line(`evicting pod ${namespace}/${name}${dryRunSuffix(dryRun)}`);
    if (k.host.clock.nowMs() >= deadlineMs)
      throw new CommandError(
        `${problem}: global timeout reached: ${formatDuration(k.flags.duration('timeout'))}`,
      );
    try {
      yield* k.call('POST', k.path(mappings.pods, namespace, name, 'eviction'), {
        body: {
          apiVersion: 'policy/v1',
          kind: 'Eviction',
          metadata: { name, namespace },
          deleteOptions: deleteOptions(k, dryRun),
        },
      });
      break;
    } catch (error) {
      if (!(error instanceof ApiError)) throw error;
      if (error.status.reason === 'NotFound') return;
      if (error.code !== 429) throw new CommandError(`${problem}: ${error.message}`);
      k.err(`${problem} (will retry after 5s): ${error.message}`);
      yield* k.host.clock.sleep(5000);
    }
  }

  if (dryRun === 'server') return;
  try {
    yield* waitUntilGone(k, [pod], deadlineMs, 'evicted');
  } catch (error) {
    throw new CommandError(
      `error when waiting for pod ${quote(name)} in namespace ${quote(namespace)} to terminate: ${messageOf(error)}`,
    );
  }
}

function* deletePods(
  k: Kubectl,
  pods: readonly Pod[],
  deadlineMs: number,
  dryRun: DryRun,
): Task<void> {
  for (const { metadata } of pods) {
    try {
      yield* k.call('DELETE', k.path(mappings.pods, metadata.namespace, metadata.name), {
        body: { kind: 'DeleteOptions', apiVersion: 'v1', ...deleteOptions(k, dryRun) },
      });
    } catch (error) {
      if (!(error instanceof ApiError) || error.status.reason !== 'NotFound') throw error;
    }
  }

  yield* waitUntilGone(k, pods, deadlineMs, 'deleted');
}

function* waitUntilGone(
  k: Kubectl,
  pods: readonly Pod[],
  deadlineMs: number,
  word: string,
): Task<void> {
  let pending = pods;
  for (;;) {
    const left: Pod[] = [];
    for (const pod of pending) {
      const { namespace = '', name, uid } = pod.metadata;
      try {
        const now: Pod = yield* k.call('GET', k.path(mappings.pods, namespace, name));
        if (now.metadata.uid === uid) {
          left.push(pod);
          continue;
        }
      } catch (error) {
        if (!(error instanceof ApiError) || error.status.reason !== 'NotFound') throw error;
      }

      k.line(`pod/${name} ${word}`);
    }

    if (left.length === 0) return;
    pending = left;
    if (k.host.clock.nowMs() + 1000 > deadlineMs)
      throw new CommandError('context deadline exceeded');
    yield* k.host.clock.sleep(1000);
  }
}
