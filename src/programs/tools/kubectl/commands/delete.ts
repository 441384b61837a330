// kubectl delete: deletes objects and waits until they are gone.
import { definedFields } from '#lib/defined-fields.ts';
import type { Task } from '#kernel/task.ts';
import {
  allNamespacesFlag,
  cascadeFlag,
  dryRunFlag,
  fieldSelectorFlag,
  fileFlags,
  gracePeriodFlag,
  selectorFlag,
  type Command,
} from '../command.ts';
import { itemsOf, listAll, resolveWanted } from '../builder.ts';
import { type Mapping, kindName } from '../discovery.ts';
import { addSource, CommandError, throwAll } from '../errors.ts';
import { flag, type ParsedFlags } from '#client/pflag.ts';
import type { ApiObject, Status } from '#api/meta/object.ts';
import type { Kubectl } from '../kubectl.ts';
import { filesGiven, readFiles } from '../manifest-files.ts';
import { dryRunOf, dryRunSuffix } from '../write-flags.ts';
import { waitForDeletion } from './wait.ts';
import { sendRaw } from './send-raw.ts';

export interface DeleteTarget {
  readonly mapping: Mapping;
  readonly namespace: string;
  readonly name: string;
  /** The file it came from, for error messages. */
  readonly source?: string;
}

const cascadePolicies: Readonly<Record<string, string>> = {
  background: 'Background',
  orphan: 'Orphan',
  foreground: 'Foreground',
  true: 'Background',
  false: 'Orphan',
};

/**
 * Seconds, or -1 for the object's default. Only --force yields 0, which removes a pod without
 * waiting for its node.
 */
function gracePeriodOf(flags: ParsedFlags): number {
  if (flags.bool('now') && flags.int('grace-period') !== -1)
    throw new CommandError('--now and --grace-period cannot be specified together');

  const seconds = flags.bool('now') ? 1 : flags.int('grace-period');
  if (!flags.bool('force')) return seconds === 0 ? 1 : seconds;
  if (seconds > 0)
    throw new CommandError(
      '--force and --grace-period greater than 0 cannot be specified together',
    );
  return 0;
}

export const deleteCommand: Command = {
  name: 'delete',
  use: 'delete ([-f FILENAME] | [-k DIRECTORY] | TYPE [(NAME | -l label | --all)]) [options]',
  short: 'Delete objects by name, by label or from files',
  long:
    'Delete objects by name, by label or as files list them.\n\n' +
    'The command waits until the objects are gone (--wait=false does not). A pod gets its grace period to end;\n' +
    '--grace-period=0 --force removes it from the API at once, without waiting for its node.',
  examples:
    '  # Delete a pod\n  kubectl delete pod web\n\n  # Delete what a file declares\n' +
    '  kubectl delete -f web.yaml\n\n  # Delete by label\n  kubectl delete pods,services -l app=web',
  flags: [
    ...fileFlags,
    selectorFlag,
    fieldSelectorFlag,
    allNamespacesFlag,
    dryRunFlag,
    flag.bool('all', 'Select every object of this type.'),
    cascadeFlag,
    flag.bool('force', 'Remove the object at once, without waiting for its processes to end.'),
    gracePeriodFlag,
    flag.bool('ignore-not-found', 'Ignore objects that do not exist.'),
    flag.bool('interactive', 'Ask before deleting.', { short: 'i' }),
    flag.bool('now', 'Give pods one second to shut down.'),
    flag.string('output', 'With "name", print only kind/name.', { short: 'o' }),
    flag.string('raw', 'Send a DELETE to this path.'),
    flag.duration('timeout', 'How long to wait for a deletion.', { value: '0s' }),
    flag.bool('wait', 'Return only when the objects are gone.', { value: 'true' }),
  ],
  *run(k, flags) {
    const output = flags.string('output');
    if (output !== '' && output !== 'name')
      throw new CommandError(`unexpected -o output mode: ${output}. We only support '-o name'`);
    if (flags.string('raw') !== '') {
      if (flags.list('filename').length > 0)
        return yield* sendRaw(k, 'DELETE', flags.string('raw'));

      const body: unknown = yield* k.call('DELETE', flags.string('raw'));
      k.out(typeof body === 'string' ? body : JSON.stringify(body));
      return;
    }

    const selecting =
      flags.bool('all') || flags.string('selector') !== '' || flags.string('field-selector') !== '';
    if (
      flags.bool('all') &&
      (flags.string('selector') !== '' || flags.string('field-selector') !== '')
    )
      throw new CommandError("setting 'all' parameter but found a non empty selector. ");

    const grace = gracePeriodOf(flags);
    const cascade = flags.string('cascade');
    if (cascadePolicies[cascade] === undefined)
      throw new CommandError(
        `invalid cascade value (${cascade}). Must be "background", "foreground", or "orphan"`,
      );

    const dryRun = dryRunOf(k);
    const ignoreNotFound = flags.changed('ignore-not-found')
      ? flags.bool('ignore-not-found')
      : selecting;
    const { targets, errors } = yield* collect(k, selecting);
    if (grace === 0 && dryRun === 'none')
      k.err(
        'Warning: Immediate deletion does not wait for confirmation that the running resource has been terminated. The resource may continue to run on the cluster indefinitely.',
      );
    yield* deleteAll(k, targets, errors, {
      grace,
      policy: cascadePolicies[cascade],
      dryRun,
      ignoreNotFound,
      printsNameOnly: output === 'name',
    });
  },
};

function* collect(
  k: Kubectl,
  selecting: boolean,
): Task<{ targets: DeleteTarget[]; errors: unknown[] }> {
  const { flags } = k;
  if (filesGiven(k)) {
    if (flags.args.length > 0)
      throw new CommandError(
        'when paths, URLs, or stdin is provided as input, you may not specify resource arguments as well',
      );

    const files = yield* readFiles(k, {
      filenames: flags.list('filename'),
      kustomize: flags.string('kustomize'),
      recursive: flags.bool('recursive'),
    });

    return { targets: files.infos, errors: files.errors };
  }

  const allNamespaces = flags.bool('all-namespaces');
  const options = {
    selector: flags.string('selector'),
    fieldSelector: flags.string('field-selector'),
    allNamespaces,
  };
  const wanted = yield* resolveWanted(k, { args: flags.args, ...options, all: flags.bool('all') });
  if (wanted.kind === 'names')
    return {
      targets: wanted.items.map((item) => ({
        ...item,
        namespace: item.mapping.namespaced ? k.namespace : '',
      })),
      errors: [],
    };
  if (!selecting) return { targets: [], errors: [] };

  const targets: DeleteTarget[] = [];
  const errors: unknown[] = [];
  for (const item of wanted.items) {
    try {
      for (const object of itemsOf(yield* listAll(k, item.mapping, options), item.mapping))
        targets.push({
          mapping: item.mapping,
          namespace: object.metadata.namespace ?? '',
          name: object.metadata.name,
        });
    } catch (error) {
      errors.push(error);
    }
  }

  return { targets, errors };
}

export interface DeleteSettings {
  readonly grace: number;
  readonly policy: string;
  readonly dryRun: 'none' | 'client' | 'server';
  readonly ignoreNotFound: boolean;
  readonly printsNameOnly?: boolean;
  /** Print `deleted`, not `force deleted`, regardless of the grace period. */
  readonly omitsForce?: boolean;
}

export function* deleteAll(
  k: Kubectl,
  targets: readonly DeleteTarget[],
  errors: unknown[],
  settings: DeleteSettings,
): Task<void> {
  const { flags } = k;
  const deleted: { target: DeleteTarget; uid: string }[] = [];
  const firstClusterScoped = targets.find(({ mapping }) => !mapping.namespaced);
  for (const each of targets) {
    if (each === firstClusterScoped && k.target.namespaceGiven)
      k.warn('deleting cluster-scoped resources, not scoped to the provided namespace');
    if (settings.dryRun === 'client') {
      printDeleted(k, each, settings);
      continue;
    }

    try {
      const answer: Pick<Status, 'details'> & Partial<ApiObject> = yield* k.call(
        'DELETE',
        k.path(each.mapping, each.namespace, each.name),
        {
          body: {
            kind: 'DeleteOptions',
            apiVersion: 'v1',
            ...definedFields({
              gracePeriodSeconds: settings.grace >= 0 ? settings.grace : undefined,
            }),
            propagationPolicy: settings.policy,
            ...definedFields({ dryRun: settings.dryRun === 'server' ? ['All'] : undefined }),
          },
        },
      );
      deleted.push({ target: each, uid: answer?.details?.uid ?? answer?.metadata?.uid ?? '' });
      printDeleted(k, each, settings);
    } catch (error) {
      if (
        settings.ignoreNotFound &&
        (error as { status?: { reason?: string } }).status?.reason === 'NotFound'
      )
        continue;
      errors.push(addSource('deleting', each.source ?? '', error));
    }
  }

  if (targets.length === 0 && errors.length === 0) k.line('No resources found');
  // Wait last, and only for objects that were really deleted.
  if (flags.has('wait') && flags.bool('wait') && settings.dryRun === 'none') {
    const timeoutMs =
      flags.duration('timeout') === 0 ? 7 * 24 * 3600 * 1000 : flags.duration('timeout');

    for (const each of deleted) {
      try {
        yield* waitForDeletion(k, each.target, each.uid, timeoutMs);
      } catch (error) {
        const reason = (error as { status?: { reason?: string } }).status?.reason;
        // Without permission to watch, kubectl does not wait.
        if (reason !== 'Forbidden' && reason !== 'MethodNotAllowed') errors.push(error);
      }
    }
  }

  throwAll(errors);
}

function printDeleted(k: Kubectl, target: DeleteTarget, settings: DeleteSettings): void {
  if (settings.printsNameOnly === true) {
    k.line(`${kindName(target.mapping)}/${target.name}`);
    return;
  }

  const operation =
    settings.grace === 0 && settings.omitsForce !== true ? 'force deleted' : 'deleted';
  const where = target.mapping.namespaced ? ` from ${target.namespace} namespace` : '';
  k.line(
    `${kindName(target.mapping)} "${target.name}" ${operation}${where}${dryRunSuffix(settings.dryRun)}`,
  );
}
