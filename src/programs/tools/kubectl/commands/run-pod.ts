// kubectl run.
import { isTerminal } from '#api/core/pod-state.ts';
import type { ApiObject } from '#api/meta/object.ts';
import type { ContainerStateTerminated, Pod } from '#api/generated/core-v1.ts';
import { omitEmpty } from '#lib/defined-fields.ts';
import type { Task } from '#kernel/task.ts';
import {
  dryRunFlag,
  fieldManagerFlag,
  outputFlags,
  podTimeoutFlag,
  recordFlag,
  saveConfigFlag,
  type Command,
} from '../command.ts';
import { CommandError, messageOf, SilentExit, usageError } from '../errors.ts';
import { flag } from '#client/pflag.ts';
import type { Kubectl } from '../kubectl.ts';
import { mappings } from '../mappings.ts';
import { createAndPrint } from './create/create-object.ts';
import { deleteAll } from './delete.ts';
import { attachTo } from './exec.ts';
import { watchUntil } from './wait.ts';
import { withOverrides } from './overrides.ts';
import { firstContainerName } from './pods.ts';
import { dryRunOf } from '../write-flags.ts';

/**
 * [domain/]path[:tag][@digest], the distribution project's image format. Only the domain may
 * contain uppercase letters.
 */
const part = '[a-z0-9]+(?:(?:[._]|__|-+)[a-z0-9]+)*';
const reference = new RegExp(
  `^(?:(?:[a-zA-Z0-9](?:[a-zA-Z0-9-]*[a-zA-Z0-9])?(?:\\.[a-zA-Z0-9](?:[a-zA-Z0-9-]*[a-zA-Z0-9])?)*|\\[[a-fA-F0-9:]+\\])(?::[0-9]+)?/)?${part}(?:/${part})*(?::\\w[\\w.-]{0,127})?(?:@[A-Za-z][A-Za-z0-9]*(?:[-_+.][A-Za-z][A-Za-z0-9]*)*:[0-9a-fA-F]{32,})?$`,
);

export const runCommand: Command = {
  name: 'run',
  use: 'run NAME --image=image [--env="key=value"] [--port=port] [--dry-run=server|client] [--overrides=inline-json] [--command] -- [COMMAND] [args...] [options]',
  short: 'Start one pod from an image',
  examples:
    '  # A pod\n  kubectl run web --image=nginx\n\n  # A shell that is removed afterwards\n' +
    '  kubectl run -it --rm tmp --image=busybox --restart=Never -- sh',
  flags: [
    recordFlag,
    ...outputFlags,
    dryRunFlag,
    saveConfigFlag,
    fieldManagerFlag('kubectl-run'),
    podTimeoutFlag,
    flag.array('annotations', "The pod's annotations, as key=value."),
    flag.bool('attach', 'Attach to the container once it runs.'),
    flag.bool('command', "The words after -- replace the image's command, not only its arguments."),
    flag.array('env', 'Variables for the container, as NAME=value.'),
    flag.bool('expose', 'Also create a Service for --port.'),
    flag.string('image', 'The image to run.', { required: true }),
    flag.string('image-pull-policy', 'When to pull the image: Always, IfNotPresent or Never.'),
    flag.string('labels', "The pod's labels, as a=b,c=d.", { short: 'l' }),
    flag.bool('leave-stdin-open', 'Keep standard input open after you detach.'),
    flag.string('override-type', 'How --overrides is applied: json, merge or strategic.', {
      value: 'merge',
    }),
    flag.string('overrides', 'JSON to merge into the new object.'),
    flag.string('port', 'The port on which the container listens.'),
    flag.bool('privileged', 'Run the container in privileged mode, with full access to its node.'),
    flag.bool('quiet', 'Print only what the container prints.', { short: 'q' }),
    flag.string('restart', 'When to restart the container: Always, OnFailure or Never.', {
      value: 'Always',
    }),
    flag.bool('rm', 'Delete the pod when the attached session ends.'),
    flag.bool('stdin', "Keep the container's standard input open.", { short: 'i' }),
    flag.bool('tty', 'Give the container a terminal.', { short: 't' }),
    flag.duration('timeout', 'How long to wait for a deletion.', { value: '0s' }),
    flag.bool('wait', 'Return only when the objects are gone.', { value: 'true', hidden: true }),
  ],
  *run(k, flags) {
    const name = flags.args[0];
    if (name === undefined || flags.argsBeforeDash === 0)
      throw usageError('kubectl run', 'NAME is required for run');

    const image = flags.string('image');
    if (image === '') throw new CommandError('--image is required');
    if (!reference.test(image))
      throw new CommandError(`Invalid image name "${image}": invalid reference format`);

    const port = flags.string('port');
    if (port !== '' && !/^[+-]?\d+$/.test(port))
      throw new CommandError(`strconv.Atoi: parsing ${JSON.stringify(port)}: invalid syntax`);

    const restart = flags.string('restart');
    if (!['Always', 'OnFailure', 'Never'].includes(restart))
      throw usageError('kubectl run', `invalid restart policy: ${restart}`);

    const interactive = flags.bool('stdin') || flags.bool('tty');
    const attach = flags.changed('attach') ? flags.bool('attach') : interactive;
    if (flags.bool('rm') && !attach)
      throw usageError('kubectl run', '--rm should only be used for attached containers');
    if (flags.bool('tty') && !flags.bool('stdin'))
      throw usageError('kubectl run', '-i/--stdin is required for containers with -t/--tty=true');
    if (flags.bool('expose') && flags.string('port') === '')
      throw usageError('kubectl run', '--port must be set when exposing a service');
    if (attach && dryRunOf(k) !== 'none')
      throw new CommandError(
        `--dry-run=${dryRunOf(k)} can't be used with attached containers options (--attach, --stdin, or --tty)`,
      );

    const policy = flags.string('image-pull-policy');
    if (policy !== '' && !['Always', 'IfNotPresent', 'Never'].includes(policy))
      throw usageError('kubectl run', `invalid image pull policy: ${policy}`);

    const object = withOverrides(k, podOf(k, name, image));
    // The Service is created and printed first.
    if (flags.bool('expose')) {
      const labels = object.metadata.labels;
      yield* createAndPrint(k, mappings.services, {
        apiVersion: 'v1',
        kind: 'Service',
        metadata: { name },
        spec: {
          ports: [
            {
              port: Number(flags.string('port')),
              protocol: 'TCP',
              targetPort: Number(flags.string('port')),
            },
          ],
          selector: labels,
        },
        status: { loadBalancer: {} },
      });
      if (dryRunOf(k) !== 'none' && ['yaml', 'kyaml'].includes(flags.string('output')))
        k.line(flags.string('output') === 'yaml' ? '---\n---' : '---');
    }

    const created = yield* createAndPrintQuietly(k, object, attach);
    if (!attach) return;

    let end: ContainerStateTerminated | undefined;
    let failure: unknown;
    try {
      end = yield* waitAndAttach(k, created, flags.bool('stdin'), flags.bool('tty'));
    } catch (error) {
      failure = error;
    }

    if (flags.bool('rm'))
      yield* deleteAll(
        k,
        [{ mapping: mappings.pods, namespace: created.metadata.namespace ?? '', name }],
        [],
        {
          grace: -1,
          policy: 'Background',
          dryRun: 'none',
          ignoreNotFound: true,
        },
      );
    if (failure !== undefined) throw failure;
    if (end === undefined || end.exitCode === 0) return;
    k.err(`pod ${created.metadata.namespace}/${name} terminated (${end.reason ?? 'Error'})`);
    throw new SilentExit(end.exitCode);
  },
};

function podOf(
  k: Kubectl,
  name: string,
  image: string,
): ApiObject & Record<'spec' | 'status', object> {
  const { flags } = k;
  const labels: Record<string, string> = {};
  for (const pair of flags
    .string('labels')
    .split(',')
    .filter((each) => each !== '')) {
    const equals = pair.indexOf('=');
    if (equals < 0) throw new CommandError(`unexpected label spec: ${pair}`);
    labels[pair.slice(0, equals)] = pair.slice(equals + 1);
  }

  if (Object.keys(labels).length === 0) labels['run'] = name;

  const annotations: Record<string, string> = {};
  for (const pair of flags.list('annotations'))
    annotations[pair.slice(0, pair.indexOf('='))] = pair.slice(pair.indexOf('=') + 1);
  const env = flags.list('env').map((pair) => {
    const equals = pair.indexOf('=');
    if (equals <= 0) throw new CommandError(`invalid env: ${pair}`);
    return { name: pair.slice(0, equals), value: pair.slice(equals + 1) };
  });
  const args = flags.args.slice(1);
  const port = flags.string('port');
  const container = {
    ...omitEmpty({ [flags.bool('command') ? 'command' : 'args']: [...args], env }),
    image,
    ...omitEmpty({ imagePullPolicy: flags.string('image-pull-policy') }),
    name,
    ...omitEmpty({ ports: port !== '' && [{ containerPort: Number(port) }] }),
    resources: {},
    ...omitEmpty({
      securityContext: flags.bool('privileged') && { privileged: true },
      stdin: flags.bool('stdin'),
      stdinOnce: flags.bool('stdin') && !flags.bool('leave-stdin-open'),
      tty: flags.bool('tty'),
    }),
  };

  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { ...(Object.keys(annotations).length > 0 ? { annotations } : {}), labels, name },
    spec: {
      containers: [container],
      dnsPolicy: 'ClusterFirst',
      restartPolicy: flags.string('restart'),
    },
    status: {},
  };
}

/** Prints nothing if a terminal will attach. */
function* createAndPrintQuietly(k: Kubectl, object: ApiObject, quiet: boolean): Task<Pod> {
  if (!quiet)
    return yield* createAndPrint(k, mappings.pods, object as Pod, { manager: 'kubectl-run' });
  return yield* k.call('POST', k.path(mappings.pods, k.namespace), {
    body: { ...object, metadata: { ...object.metadata, namespace: k.namespace } },
    query: { fieldManager: k.flags.string('field-manager') },
  });
}

/** Returns how the container ended, if it is not going to be restarted. */
function* waitAndAttach(
  k: Kubectl,
  pod: Pod,
  stdin: boolean,
  tty: boolean,
): Task<ContainerStateTerminated | undefined> {
  const subject = {
    mapping: mappings.pods,
    namespace: pod.metadata.namespace ?? '',
    name: pod.metadata.name,
  };
  const late = (): Error => new CommandError('timed out waiting for the condition');
  const ended = (object: Pod): boolean => isTerminal(object);
  const started: Pod = yield* watchUntil(
    k,
    subject,
    k.flags.duration('pod-running-timeout'),
    (object: Pod | undefined) => {
      if (object === undefined)
        throw new CommandError(`pods ${JSON.stringify(pod.metadata.name)} not found`);

      const running = (object.status?.containerStatuses ?? []).some(
        (each) => each.state?.running !== undefined,
      );

      return running || ended(object) ? object : undefined;
    },
    late,
  );

  function* printLog(): Task<void> {
    const path = k.path(mappings.pods, subject.namespace, subject.name, 'log');
    const query = { container: firstContainerName(pod) };
    const log: unknown = yield* k.call('GET', path, { query });
    k.out(typeof log === 'string' ? log : '');
  }

  if (ended(started)) {
    yield* printLog();
  } else {
    try {
      yield* attachTo(k, started, firstContainerName(pod), stdin, tty);
    } catch (error) {
      // The container may have exited before the attach, so read its log instead.
      k.err(
        `warning: couldn't attach to pod/${subject.name}, falling back to streaming logs: ${messageOf(error)}`,
      );

      yield* printLog();
    }
  }

  if (k.flags.bool('leave-stdin-open')) return undefined;
  if (pod.spec.restartPolicy !== 'Never' && pod.spec.restartPolicy !== 'OnFailure')
    return undefined;

  const last: Pod = yield* watchUntil(
    k,
    subject,
    60_000,
    (object: Pod | undefined) => {
      if (object === undefined) return pod;
      return ended(object) ? object : undefined;
    },
    late,
  );

  return last.status?.containerStatuses?.[0]?.state?.terminated;
}
