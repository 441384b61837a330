// kubectl rollout history | undo | pause | resume | restart
import { lastAppliedAnnotation, revisionAnnotation } from '#api/meta/well-known.ts';
import type { Task } from '#kernel/task.ts';
import { formatTime } from '#lib/time.ts';
import {
  dryRunFlag,
  fieldManagerFlag,
  fileFlags,
  outputFlags,
  selectorFlag,
  type Command,
} from '../../command.ts';
import type { Info } from '../../builder.ts';
import { CommandError, throwAll } from '../../errors.ts';
import { flag } from '#client/pflag.ts';
import { goJson } from '#lang/go/go-text.ts';
import type { ApiObject, Json } from '#api/meta/object.ts';
import type { PodTemplateSpec } from '#api/generated/core-v1.ts';
import type { ReplicaSet, ControllerRevision, DeploymentSpec } from '#api/generated/apps-v1.ts';
import type { Kubectl } from '../../kubectl.ts';
import { describePodTemplate } from '../../describe/pod-template.ts';
import { DescribeWriter } from '../../describe/writer.ts';
import { mappings } from '../../mappings.ts';
import { objectPrinter, ResultPrinter, nameOf } from '../../printers/print-object.ts';
import { rolloutStatus } from './status.ts';
import { withKindOf } from '../../objects.ts';
import { dryRunOf, dryRunSuffix } from '../../write-flags.ts';
import { fetchTargets, listObjects } from '../targets.ts';
import { patchObject } from '../patching.ts';
import { selectorText } from '#api/meta/labels.ts';

const changeCause = 'kubernetes.io/change-cause';
const targetFlags = [...fileFlags, ...outputFlags, selectorFlag, dryRunFlag];

function requireTarget(k: Kubectl): void {
  if (
    k.flags.args.length === 0 &&
    k.flags.list('filename').length === 0 &&
    k.flags.string('kustomize') === ''
  )
    throw new CommandError('required resource not specified');
}

/** One revision of a workload, which holds its template and note. */
interface Revision {
  readonly number: number;
  readonly cause: string;
  readonly object: ReplicaSet | ControllerRevision;
  readonly template: PodTemplateSpec;
}

/** The fields of a Deployment, DaemonSet or StatefulSet that a rollout reads. */
interface Workload extends ApiObject {
  readonly spec: Pick<DeploymentSpec, 'selector' | 'template' | 'paused'>;
}

function* revisionsOf(k: Kubectl, { kind, metadata, spec }: Workload): Task<Revision[]> {
  const mapping = kind === 'Deployment' ? mappings.replicaSets : mappings.controllerRevisions;
  const query = { labelSelector: selectorText(spec.selector) };
  const found: Revision[] = [];
  for (const object of yield* listObjects<Revision['object']>(
    k,
    mapping,
    metadata.namespace ?? '',
    query,
  )) {
    const { ownerReferences = [], annotations = {} } = object.metadata;
    if (!ownerReferences.some((owner) => owner.controller === true && owner.uid === metadata.uid))
      continue;

    const number =
      'revision' in object ? object.revision : Number(annotations[revisionAnnotation] ?? 0);
    // The data of a ControllerRevision is a patch with the workload's template.
    const template = ('revision' in object ? (object.data as Workload | undefined) : object)?.spec
      ?.template;
    if (number > 0 && template !== undefined)
      found.push({ number, cause: annotations[changeCause] ?? '', object, template });
  }

  return found.sort((a, b) => a.number - b.number);
}

/** Kinds that kubectl recognizes but that have no revisions. Other kinds get a different error. */
const kindsWithoutRevisions = new Set([
  'Pod',
  'ReplicationController',
  'Job',
  'CronJob',
  'ReplicaSet',
]);

function requireKind(info: Info, what: string): void {
  const kind = `${info.mapping.kind}${info.mapping.group === '' ? '' : `.${info.mapping.group}`}`;
  if (kindsWithoutRevisions.has(info.mapping.kind))
    throw new CommandError(
      `no ${what === 'history' ? 'history viewer' : what} has been implemented for "${kind}"`,
    );
  if (!['Deployment', 'DaemonSet', 'StatefulSet'].includes(info.mapping.kind))
    throw new CommandError(
      `error retrieving ${what} for "${kind}", no visitor method exists for {${info.mapping.group} ${info.mapping.kind}}`,
    );
}

const history: Command = {
  name: 'history',
  use: 'rollout history (TYPE NAME | TYPE/NAME) [flags] [options]',
  short: "List a workload's revisions",
  flags: [
    ...fileFlags,
    ...outputFlags,
    selectorFlag,
    flag.int('revision', "Show this revision's pod template.", { value: '0' }),
  ],
  *run(k, flags) {
    requireTarget(k);

    const wanted = flags.int('revision');
    if (wanted < 0)
      throw new CommandError('revision must be a positive integer: ' + String(wanted));

    const { infos, errors } = yield* fetchTargets<Workload>(k, flags.args, {
      selectAll: true,
      keepGoing: true,
    });

    for (const info of infos) {
      requireKind(info, 'history');

      const revisions = yield* revisionsOf(k, info.object);
      const printer = objectPrinter(k);
      if (printer !== undefined && flags.string('output') === '') {
        // An output template by itself applies to the workload.
        k.out(printer(info.object));
        continue;
      }

      if (printer !== undefined) {
        const chosen =
          wanted === 0 ? revisions : revisions.filter((each) => each.number === wanted);
        if (chosen.length === 0) throw new CommandError('unable to find the specified revision');
        for (const each of chosen) k.out(printer(each.object));
        continue;
      }

      if (wanted > 0) {
        const chosen = revisions.find((each) => each.number === wanted);
        if (chosen === undefined) throw new CommandError('unable to find the specified revision');

        const writer = unaligned();
        let { template } = chosen;
        if (chosen.cause !== '')
          template = {
            ...template,
            metadata: {
              ...template.metadata,
              annotations: {
                ...(template.metadata?.annotations ?? {}),
                [changeCause]: chosen.cause,
              },
            },
          };
        describePodTemplate(writer, template);
        k.line(`${nameOf(info.object)} with revision #${wanted}\n${writer.text()}`);
        continue;
      }

      const writer = new DescribeWriter();
      writer.line('REVISION\tCHANGE-CAUSE');
      for (const each of revisions)
        writer.line(`${each.number}\t${each.cause === '' ? '<none>' : each.cause}`);
      k.line(`${nameOf(info.object)} \n${writer.text()}`);
    }

    throwAll(errors);
  },
};

/** kubectl shows templates here without aligning them. */
function unaligned(): DescribeWriter {
  let text = '';
  return new DescribeWriter({ write: (piece) => void (text += piece), flush: () => text });
}

const skippedAnnotations = [
  'kubectl.kubernetes.io/last-applied-configuration',
  revisionAnnotation,
  'deployment.kubernetes.io/revision-history',
  'deployment.kubernetes.io/desired-replicas',
  'deployment.kubernetes.io/max-replicas',
  'deprecated.deployment.rollback.to',
];

const undo: Command = {
  name: 'undo',
  use: 'rollout undo (TYPE NAME | TYPE/NAME) [flags] [options]',
  short: 'Go back to an earlier revision',
  flags: [
    ...targetFlags,
    flag.int('to-revision', 'The revision to restore; 0 is the previous one.', { value: '0' }),
  ],
  *run(k, flags) {
    requireTarget(k);

    const printer = new ResultPrinter(k);
    const dryRun = dryRunOf(k);
    const { infos, errors } = yield* fetchTargets<Workload>(k, flags.args, {
      keepGoing: true,
      selectAll: true,
    });

    for (const info of infos) {
      try {
        requireKind(info, 'rollbacker');
        if (info.object.metadata.annotations?.[lastAppliedAnnotation] !== undefined) {
          k.warn(
            `resource ${info.mapping.resource}/${info.name} was previously managed with 'kubectl apply'. Rolling back will not update the ${lastAppliedAnnotation} annotation, which may cause unexpected behavior on future 'kubectl apply' operations. Consider using 'kubectl apply' with your previous configuration file instead.`,
          );
        }

        const message = yield* rollBack(k, info, flags.int('to-revision'), dryRun);
        printer.print(info.object, message + dryRunSuffix(dryRun));
      } catch (error) {
        errors.push(error);
      }
    }

    throwAll(errors);
  },
};

function* rollBack(
  k: Kubectl,
  info: Info<Workload>,
  to: number,
  dryRun: 'none' | 'client' | 'server',
): Task<string> {
  if (to < 0) throw new CommandError(`unable to find specified revision ${to} in history`);

  const object = info.object;
  const revisions = yield* revisionsOf(k, object);
  const chosen =
    to === 0 ? revisions[revisions.length - 2] : revisions.find((each) => each.number === to);

  if (chosen === undefined) {
    if (to > 0) throw new CommandError(`unable to find specified revision ${to} in history`);
    if (object.kind === 'Deployment')
      throw new CommandError(
        `no rollout history found for deployment ${JSON.stringify(object.metadata.name)}`,
      );
    throw new CommandError('no last revision to roll back to');
  }

  if ('revision' in chosen.object) {
    const { metadata, spec } = object.spec.template;
    if (goJson([chosen.template.metadata, chosen.template.spec]) === goJson([metadata, spec]))
      return `skipped rollback (current template already matches revision ${chosen.number})`;
    if (dryRun !== 'client')
      yield* patchObject(k, info, 'strategic', chosen.object.data, {
        manager: 'kubectl-rollout',
        dryRun,
      });
    return 'rolled back';
  }

  if (object.spec.paused === true)
    throw new CommandError(
      `you cannot rollback a paused deployment; resume it first with 'kubectl rollout resume' and try again`,
    );

  const labels = { ...(chosen.template.metadata?.labels ?? {}) };
  delete labels['pod-template-hash'];

  const template = { ...chosen.template, metadata: { ...chosen.template.metadata, labels } };
  if (goJson(template) === goJson(object.spec.template))
    return `skipped rollback (current template already matches revision ${chosen.number})`;

  const annotations: Record<string, string> = {};
  for (const key of skippedAnnotations)
    if (object.metadata.annotations?.[key] !== undefined)
      annotations[key] = object.metadata.annotations[key];
  for (const [key, value] of Object.entries(chosen.object.metadata.annotations ?? {}))
    if (!skippedAnnotations.includes(key)) annotations[key] = value;
  if (dryRun === 'client') {
    const writer = unaligned();
    describePodTemplate(writer, chosen.template);
    return `Pod Template:\n${writer.text().split('\n').slice(1).join('\n')}`;
  }

  const patch = [
    { op: 'replace', path: '/spec/template', value: template },
    { op: 'replace', path: '/metadata/annotations', value: annotations },
  ];

  try {
    yield* patchObject(k, info, 'json', patch, { manager: 'kubectl-rollout', dryRun });
  } catch (error) {
    if (error instanceof Error && (error as { status?: unknown }).status !== undefined)
      throw new CommandError(`failed restoring revision ${to}: ${error.message}`);
    throw error;
  }

  return 'rolled back';
}

/** Builds pause, resume and restart, which each send a patch computed from the object. */
function changeCommand(
  name: string,
  short: string,
  done: string,
  kinds: readonly string[],
  change: (k: Kubectl, info: Info<Workload>) => Json,
): Command {
  return {
    name,
    use: `rollout ${name} RESOURCE [options]`,
    short,
    flags: [...targetFlags, fieldManagerFlag('kubectl-rollout')],
    *run(k, flags) {
      requireTarget(k);

      const printer = new ResultPrinter(k);
      const { infos, errors } = yield* fetchTargets<Workload>(k, flags.args, {
        keepGoing: true,
        selectAll: true,
      });
      if (infos.length === 0 && errors.length === 0)
        k.err(`No resources found in ${k.namespace} namespace.`);
      for (const info of infos) {
        try {
          if (!kinds.includes(info.mapping.kind))
            throw new CommandError(
              `${resourceText(info)} ${{ restart: 'restarting', pause: 'pausing', resume: 'resuming' }[name]} is not supported`,
            );

          const patch = change(k, info);
          const answer = yield* patchObject(k, info, 'strategic', patch, {
            manager: flags.string('field-manager'),
          });
          printer.print(withKindOf(info.object, answer), done);
        } catch (error) {
          errors.push(error);
        }
      }

      throwAll(errors);
    },
  };
}

const resourceText = (info: Info): string =>
  `${info.mapping.resource}${info.mapping.group === '' ? '' : `.${info.mapping.group}`} "${info.name}"`;

const pause = changeCommand(
  'pause',
  "Pause a Deployment's rollouts",
  'paused',
  ['Deployment'],
  (_, info) => {
    if (info.object.spec.paused === true)
      throw new CommandError(`${resourceText(info)} is already paused`);
    return { spec: { paused: true } };
  },
);
const resume = changeCommand(
  'resume',
  'Resume a paused Deployment',
  'resumed',
  ['Deployment'],
  (_, info) => {
    if (info.object.spec.paused !== true)
      throw new CommandError(`${resourceText(info)} is not paused`);
    return { spec: { paused: null } };
  },
);
const restart = changeCommand(
  'restart',
  'Replace all pods, as an update would',
  'restarted',
  ['Deployment', 'DaemonSet', 'StatefulSet'],
  (k, info) => {
    if (info.object.spec.paused === true)
      throw new CommandError(
        `${resourceText(info)} can't restart paused deployment (run rollout resume first)`,
      );

    const now = formatTime(k.nowMs());
    if (
      info.object.spec.template.metadata?.annotations?.['kubectl.kubernetes.io/restartedAt'] === now
    )
      throw new CommandError(
        `failed to create patch for ${info.name}: if restart has already been triggered within the past second, please wait before attempting to trigger another`,
      );
    return {
      spec: {
        template: { metadata: { annotations: { 'kubectl.kubernetes.io/restartedAt': now } } },
      },
    };
  },
);

export const rolloutCommand: Command = {
  name: 'rollout',
  helpOnStdout: 'exit 1',
  use: 'rollout SUBCOMMAND [options]',
  short: "Manage a workload's rollout",
  long: 'Follow and steer the update of a Deployment, a DaemonSet or a StatefulSet.',
  examples:
    '  # Roll back to the previous revision\n  kubectl rollout undo deployment/web\n\n  # Wait for a rollout\n' +
    '  kubectl rollout status deployment/web\n\n  # Restart all pods, a few at a time\n  kubectl rollout restart deployment/web',
  commands: [history, pause, restart, resume, rolloutStatus, undo],
};
