// kubectl logs.
import type { ApiObject } from '#api/meta/object.ts';
import type { Pod } from '#api/generated/core-v1.ts';
import type { Task } from '#kernel/task.ts';
import { ApiError } from '#client/api-error.ts';
import { parseTime, parseDuration } from '#lib/time.ts';
import { containerFlag, podTimeoutFlag, selectorFlag, type Command } from '../command.ts';
import { catchError, CommandError, messageOf, throwAll, usageError } from '../errors.ts';
import { flag } from '#client/pflag.ts';
import type { Kubectl } from '../kubectl.ts';
import { mappings } from '../mappings.ts';
import { allContainers, chooseContainer, containerNames, findPod, selectorOf } from './pods.ts';
import { listObjects } from './targets.ts';

const usage =
  "expected 'logs [-f] [-p] (POD | TYPE/NAME) [-c CONTAINER]'.\nPOD or TYPE/NAME is a required argument for the logs command";

export const logsCommand: Command = {
  name: 'logs',
  aliases: ['log'],
  use: 'logs [-f] [-p] (POD | TYPE/NAME) [-c CONTAINER] [options]',
  short: "Print a container's logs",
  examples:
    '  # What a pod has printed\n  kubectl logs web\n\n  # Go on as it prints\n  kubectl logs -f web\n\n' +
    '  # Of the container before its last restart\n  kubectl logs web --previous\n\n' +
    '  # Of a pod of a Deployment\n  kubectl logs deployment/web',
  flags: [
    containerFlag,
    podTimeoutFlag,
    selectorFlag,
    flag.bool('all-containers', 'Print the logs of every container in the pod.'),
    flag.bool('all-pods', 'Print the logs of every pod of the workload, with --prefix.'),
    flag.bool('follow', 'Keep printing new lines.', { short: 'f' }),
    flag.bool('ignore-errors', 'Continue if one of the streams fails.'),
    flag.bool(
      'insecure-skip-tls-verify-backend',
      "The API server does not check the kubelet's certificate.",
    ),
    flag.int('limit-bytes', 'Stop after this many bytes.', { value: '0' }),
    flag.int('max-log-requests', 'How many logs to follow at once.', { value: '5' }),
    flag.bool('prefix', 'Begin each line with its pod and container.'),
    flag.bool('previous', 'Print the logs from before the last restart.', { short: 'p' }),
    flag.duration('since', 'Only lines newer than this, such as 30s or 2h.', { value: '0s' }),
    flag.string('since-time', 'Only lines after this time, such as 2026-01-01T09:00:00Z.'),
    flag.int('tail', 'Only the last N lines. By default all, or 10 with a selector.', {
      value: '-1',
    }),
    flag.bool('timestamps', 'Begin each line with its time.'),
  ],
  *run(k, flags) {
    const selector = flags.string('selector');
    if (flags.args.length === 0 && selector === '') throw usageError('kubectl logs', usage);
    if (flags.args.length > 2) throw usageError('kubectl logs', usage);
    if (flags.args.length >= 1 && selector !== '')
      throw usageError('kubectl logs', 'only a selector (-l) or a POD name is allowed');

    const since = flags.string('since-time');
    if (since !== '' && parseTime(since) === undefined)
      throw new CommandError(
        `parsing time ${JSON.stringify(since)} as "2006-01-02T15:04:05Z07:00": cannot parse ${JSON.stringify(since)} as "2006"`,
      );

    const container = flags.args[1] ?? flags.string('container');
    const pods = yield* choosePods(k, flags.args[0], selector);
    if (flags.bool('all-containers') && flags.string('container') !== '')
      throw new CommandError(
        `--all-containers=true should not be specified with container name ${flags.string('container')}`,
      );
    if (flags.changed('since') && flags.string('since-time') !== '')
      throw new CommandError('at most one of `sinceTime` or `sinceSeconds` may be specified');
    if (flags.int('tail') < -1)
      throw new CommandError('--tail must be greater than or equal to -1');

    const sources: { pod: Pod; container: string }[] = [];
    for (const pod of pods) {
      if (flags.bool('all-containers'))
        for (const each of allContainers(pod)) sources.push({ pod, container: each.name });
      else
        sources.push({
          pod,
          container: container !== '' ? checked(pod, container) : chooseContainer(k, pod, ''),
        });
    }

    const prefixed = flags.bool('prefix') || flags.bool('all-pods');
    if (flags.bool('follow') && sources.length > 1) {
      if (sources.length > flags.int('max-log-requests'))
        throw new CommandError(
          `you are attempting to follow ${sources.length} log streams, but maximum allowed concurrency is ${flags.int('max-log-requests')}, use --max-log-requests to increase the limit`,
        );

      const handles = sources.map((source, index) =>
        k.host.tasks.spawn(
          `logs-${index}`,
          catchError(printLog(k, source.pod, source.container, prefixed)),
        ),
      );
      const errors: unknown[] = [];
      for (const handle of handles) {
        const failure = yield* handle.join();
        if (failure !== null && failure !== undefined) errors.push(failure);
      }

      if (!flags.bool('ignore-errors')) throwAll(errors);
      return;
    }

    for (const source of sources) {
      try {
        yield* printLog(k, source.pod, source.container, prefixed);
      } catch (error) {
        if (!flags.bool('ignore-errors')) throw error;
        k.line(`error: ${messageOf(error)}`);
      }
    }
  },
};

function checked(pod: Pod, container: string): string {
  if (!allContainers(pod).some((each) => each.name === container))
    throw new CommandError(
      `container ${container} is not valid for pod ${pod.metadata.name} out of: ${containerNames(pod)}`,
    );
  return container;
}

function* choosePods(k: Kubectl, argument: string | undefined, selector: string): Task<Pod[]> {
  if (argument === undefined) {
    const pods = yield* listObjects<Pod>(k, mappings.pods, k.namespace, {
      labelSelector: selector,
    });
    if (pods.length === 0) k.err(`No resources found in ${k.namespace} namespace.`);
    return pods;
  }

  if (k.flags.bool('all-pods') && argument.includes('/')) {
    const mapping = yield* k.discovery.find(argument.split('/')[0] as string);
    const object: ApiObject = yield* k.call(
      'GET',
      k.path(mapping, k.namespace, argument.split('/')[1]),
    );

    return yield* listObjects(k, mappings.pods, k.namespace, {
      labelSelector: selectorOf({ ...object, kind: mapping.kind }, 'cannot get the logs from'),
    });
  }

  try {
    return [
      yield* findPod(k, argument, {
        timeoutMs: parseDuration(k.flags.string('pod-running-timeout')) ?? 20_000,
        announce: true,
        refusal: 'cannot get the logs from',
      }),
    ];
  } catch (error) {
    // `kubectl logs` wraps this one error in its own message.
    if (error instanceof ApiError && error.status.reason === 'NotFound')
      throw new CommandError(
        `error from server (NotFound): ${error.message} in namespace ${JSON.stringify(k.namespace)}`,
      );
    throw error;
  }
}

function* printLog(k: Kubectl, pod: Pod, container: string, prefixed: boolean): Task<void> {
  const { flags } = k;
  const defaultTail = flags.string('selector') !== '' ? 10 : -1;
  const tail = flags.changed('tail') ? flags.int('tail') : defaultTail;
  const query = {
    container,
    follow: flags.bool('follow') ? 'true' : undefined,
    previous: flags.bool('previous') ? 'true' : undefined,
    timestamps: flags.bool('timestamps') ? 'true' : undefined,
    sinceSeconds:
      flags.duration('since') > 0 ? String(Math.ceil(flags.duration('since') / 1000)) : undefined,
    sinceTime: flags.string('since-time') || undefined,
    tailLines: tail >= 0 ? String(tail) : undefined,
    limitBytes: flags.int('limit-bytes') > 0 ? String(flags.int('limit-bytes')) : undefined,
  };
  const path = k.path(mappings.pods, pod.metadata.namespace, pod.metadata.name, 'log');
  const prefix = prefixed ? `[pod/${pod.metadata.name}/${container}] ` : '';
  let open = '';
  const show = (text: string): void => {
    if (prefix === '') return k.out(text);

    const lines = (open + text).split('\n');
    open = lines.pop() as string;
    for (const line of lines) k.line(prefix + line);
  };

  if (!flags.bool('follow')) {
    const body: unknown = yield* k.call('GET', path, { query });
    show(textOf(body));
  } else {
    const stream = yield* k.stream('GET', path, query);
    if (stream.response.body !== undefined) show(textOf(stream.response.body));
    for (;;) {
      const chunk = yield* stream.receive();
      if (chunk === undefined && !stream.open) break;
      if (chunk !== undefined) show(textOf(chunk));
    }
  }

  if (open !== '') k.line(prefix + open);
}

function textOf(body: unknown): string {
  if (body === undefined || body === null) return '';
  if (typeof body === 'string') return body;

  const record = body as {
    readonly text?: unknown;
    readonly stdout?: unknown;
    readonly stderr?: unknown;
  };
  if (typeof record.text === 'string') return record.text;
  if (typeof record.stdout === 'string') return record.stdout;
  if (typeof record.stderr === 'string') return record.stderr;
  return JSON.stringify(body);
}
