// kubectl scale and kubectl autoscale.
import { definedFields, nonEmpty } from '#lib/defined-fields.ts';
import { ApiError } from '#client/api-error.ts';
import type { Task } from '#kernel/task.ts';
import {
  dryRunFlag,
  fieldManagerFlag,
  fileFlags,
  outputFlags,
  recordFlag,
  saveConfigFlag,
  selectorFlag,
} from '../command.ts';
import type { Command } from '../command.ts';
import { CommandError, throwAll } from '../errors.ts';
import { flag } from '#client/pflag.ts';
import type { Scale } from '#api/generated/autoscaling-v1.ts';
import type { MetricSpec } from '#api/generated/autoscaling-v2.ts';
import type { ApiObject } from '#api/meta/object.ts';
import type { Kubectl } from '../kubectl.ts';
import { mappings } from '../mappings.ts';
import { ResultPrinter } from '../printers/print-object.ts';
import { apiVersionOf } from '../discovery.ts';
import type { Info } from '../builder.ts';
import { watchUntil } from './wait.ts';
import { createAndPrint } from './create/create-object.ts';
import { dryRunOf, dryRunSuffix } from '../write-flags.ts';
import { fetchTargets } from './targets.ts';
import { recordOn } from './patching.ts';

interface Scalable extends ApiObject {
  readonly spec?: { readonly replicas?: number };
  readonly status?: { readonly replicas?: number; readonly observedGeneration?: number };
}

export const scaleCommand: Command = {
  name: 'scale',
  use: 'scale [--resource-version=version] [--current-replicas=count] --replicas=COUNT (-f FILENAME | TYPE NAME) [options]',
  short: 'Change how many pods a workload has',
  examples:
    '  # Five replicas\n  kubectl scale deployment web --replicas=5\n\n' +
    '  # Only if there are three now\n  kubectl scale deployment web --current-replicas=3 --replicas=5',
  flags: [
    recordFlag,
    ...fileFlags,
    ...outputFlags,
    selectorFlag,
    dryRunFlag,
    flag.bool('all', 'Select every object of this type.'),
    flag.int('current-replicas', 'Fail unless it currently has this many replicas.', {
      value: '-1',
    }),
    flag.int('replicas', 'The desired number of replicas. Required.', {
      value: '0',
      required: true,
    }),
    flag.string('resource-version', 'Fail unless the object still has this resourceVersion.'),
    flag.duration('timeout', 'How long to wait for the new size; 0 does not wait.', {
      value: '0s',
    }),
  ],
  *run(k, flags) {
    const replicas = flags.int('replicas');
    if (replicas < 0)
      throw new CommandError(
        'The --replicas=COUNT flag is required, and COUNT must be greater than or equal to 0',
      );

    const dryRun = dryRunOf(k);
    const printer = new ResultPrinter(k);
    const { infos, errors } = yield* fetchTargets<Scalable>(k, flags.args, { keepGoing: true });
    if (infos.length > 1 && flags.string('resource-version') !== '')
      throw new CommandError('cannot use --resource-version with multiple resources');
    for (const info of infos) {
      try {
        if (dryRun !== 'client') {
          yield* scaleOne(k, info, replicas, dryRun === 'server');
          yield* recordOn(k, info, dryRun);
        }

        const { group } = info.mapping;
        printer.print(
          group === 'apps' || group === ''
            ? { ...info.object, spec: { ...info.object.spec, replicas } }
            : info.object,
          `scaled${dryRunSuffix(dryRun)}`,
        );
      } catch (error) {
        errors.push(error);
      }
    }

    if (infos.length === 0 && errors.length === 0)
      throw new CommandError('no objects passed to scale');
    throwAll(errors);
  },
};

function* scaleOne(k: Kubectl, info: Info, replicas: number, dryRun: boolean): Task<void> {
  const { flags } = k;
  const path = k.path(info.mapping, info.namespace, info.name, 'scale');
  const query = { dryRun: dryRun ? 'All' : undefined };
  if (flags.changed('current-replicas') || flags.string('resource-version') !== '') {
    const scale: Scale = yield* k.call('GET', path);
    const current: number = scale.spec?.replicas ?? 0;
    if (flags.changed('current-replicas') && current !== flags.int('current-replicas'))
      throw new CommandError(
        `Expected replicas to be ${flags.int('current-replicas')}, was ${current}`,
      );

    const version = flags.string('resource-version');
    if (version !== '' && scale.metadata.resourceVersion !== version)
      throw new CommandError(
        `Expected resource version to be ${version}, was ${scale.metadata.resourceVersion}`,
      );
    yield* k.call('PUT', path, { query, body: { ...scale, spec: { ...scale.spec, replicas } } });
  } else {
    yield* k.call('PATCH', path, {
      query,
      headers: { 'content-type': 'application/merge-patch+json' },
      body: { spec: { replicas } },
    });
  }

  const timeoutMs = flags.duration('timeout');
  if (timeoutMs > 0 && !dryRun) {
    yield* watchUntil(
      k,
      info,
      timeoutMs,
      (object: Scalable | undefined) =>
        object !== undefined &&
        (object.status?.observedGeneration ?? 0) >= (object.metadata?.generation ?? 0) &&
        (object.status?.replicas ?? 0) === replicas
          ? true
          : undefined,
      () => new CommandError(`timed out waiting for "${info.name}" to be synced`),
    );
  }
}

/** A target without a unit is in millicores or mebibytes, unlike a quantity in a manifest. */
function withUnit(resource: string, amount: string): string {
  if (!/^\d+(\.\d+)?$/.test(amount)) return amount;
  return amount + (resource === 'cpu' ? 'm' : 'Mi');
}

export const autoscaleCommand: Command = {
  name: 'autoscale',
  use: 'autoscale (-f FILENAME | TYPE NAME | TYPE/NAME) [--min=MINPODS] --max=MAXPODS [--cpu=CPU] [options]',
  short: 'Create a HorizontalPodAutoscaler for a workload',
  examples:
    '  # Between 2 and 10 pods, by CPU\n  kubectl autoscale deployment web --min=2 --max=10 --cpu=80%',
  flags: [
    recordFlag,
    ...fileFlags,
    ...outputFlags,
    dryRunFlag,
    saveConfigFlag,
    fieldManagerFlag('kubectl-autoscale'),
    flag.string(
      'cpu',
      'Target average CPU per pod: a share of its request (80%) or an amount (500m).',
    ),
    flag.int('cpu-percent', 'Target average CPU per pod, as a percentage of its request.', {
      value: '-1',
      deprecated:
        "Use --cpu with percentage or resource quantity format (e.g., '70%' for utilization or '500m' for milliCPU).",
    }),
    flag.int('max', 'At most this many pods. Required.', { value: '-1', required: true }),
    flag.string(
      'memory',
      'Target average memory per pod: a share of its request (60%) or an amount (200Mi).',
    ),
    flag.int('min', 'At least this many pods.', { value: '-1' }),
    flag.string('name', "The new object's name; by default that of its source."),
  ],
  *run(k, flags) {
    if (flags.int('max') < 1)
      throw new CommandError(
        `--max=MAXPODS is required and must be at least 1, max: ${flags.int('max')}`,
      );
    if (flags.int('max') < flags.int('min'))
      throw new CommandError(
        `--max=MAXPODS must be larger or equal to --min=MINPODS, max: ${flags.int('max')}, min: ${flags.int('min')}`,
      );

    const { infos, errors } = yield* fetchTargets<Scalable>(k, flags.args, {
      keepGoing: true,
      asGiven: true,
    });

    for (const info of infos) {
      if (
        info.object.spec?.replicas === undefined &&
        !['Deployment', 'ReplicaSet', 'StatefulSet', 'ReplicationController'].includes(
          info.mapping.kind,
        )
      )
        throw new CommandError(
          `cannot autoscale a ${info.mapping.kind}: could not find scale subresource for ${info.mapping.group}/${info.mapping.version}, Resource=${info.mapping.resource} in discovery information`,
        );

      const metrics: MetricSpec[] = [];
      for (const name of ['cpu', 'memory']) {
        const text =
          flags.string(name) ||
          (name === 'cpu' && flags.int('cpu-percent') >= 0 ? `${flags.int('cpu-percent')}%` : '');
        if (text === '') continue;
        metrics.push({
          type: 'Resource',
          resource: {
            name,
            target: text.endsWith('%')
              ? { type: 'Utilization', averageUtilization: Number(text.slice(0, -1)) }
              : { type: 'AverageValue', averageValue: withUnit(name, text) },
          },
        });
      }

      const object = {
        apiVersion: 'autoscaling/v2',
        kind: 'HorizontalPodAutoscaler',
        metadata: { name: flags.string('name') || info.name },
        spec: {
          scaleTargetRef: {
            apiVersion: apiVersionOf(info.mapping),
            kind: info.mapping.kind,
            name: info.name,
          },
          maxReplicas: flags.int('max'),
          ...definedFields({
            minReplicas: flags.int('min') > 0 ? flags.int('min') : undefined,
            metrics: nonEmpty(metrics),
          }),
        },
        status: { currentMetrics: null, desiredReplicas: 0 },
      };

      try {
        yield* createAndPrint(k, mappings.horizontalPodAutoscalers, object, {
          operation: 'autoscaled',
        });
      } catch (error) {
        // After any error, kubectl falls back to the older version, which requires a metric.
        throw error instanceof ApiError && metrics.length === 0
          ? new CommandError(
              'failed to create autoscaling/v2 HPA and the configuration is incompatible with autoscaling/v1: empty input',
            )
          : error;
      }
    }

    throwAll(errors);
  },
};
