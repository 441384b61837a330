// kubectl apply: client side (three-way patch against the last applied configuration) and server
// side.
import { lastAppliedAnnotation } from '#api/meta/well-known.ts';
import type { Task } from '#kernel/task.ts';
import { ApiError } from '#client/api-error.ts';
import { matchesSelector, parseSelector } from '#api/meta/labels.ts';
import { createThreeWayPatch, type ThreeWayPatch } from '#api/meta/patch/three-way.ts';
import type { JsonObject } from '#lib/json.ts';
import {
  cascadeFlag,
  dryRunFlag,
  fileFlags,
  gracePeriodFlag,
  outputFlags,
  recordFlag,
  selectorFlag,
  validateFlag,
  type Command,
} from '../command.ts';
import { itemsOf, type Info } from '../builder.ts';
import { kindName, type Mapping } from '../discovery.ts';
import {
  addSource,
  CommandError,
  InputError,
  messageOf,
  throwAll,
  usageError,
  withMessage,
} from '../errors.ts';
import { flag } from '#client/pflag.ts';
import { goJson, goJsonIndent } from '#lang/go/go-text.ts';
import type { ApiObject } from '#api/meta/object.ts';
import type { Kubectl, Query } from '../kubectl.ts';
import { filesGiven, readFiles } from '../manifest-files.ts';
import { patchSchemaFor } from '../patch-schema.ts';
import { ResultPrinter, withoutManagedFields } from '../printers/print-object.ts';
import { dryRunOf, dryRunSuffix, fieldValidation, validationOf } from '../write-flags.ts';
import { editLastApplied, setLastApplied, viewLastApplied } from './last-applied.ts';
import {
  configurationOf,
  withoutResourceVersion,
  withLastApplied,
} from './create/create-object.ts';
import { patchLocally } from './patch.ts';
import { withKindOf, asJson } from '../objects.ts';

const clientManager = 'kubectl-client-side-apply';

export const applyCommand: Command = {
  name: 'apply',
  use: 'apply (-f FILENAME | -k DIRECTORY) [options]',
  short: 'Make the cluster match the objects in files',
  long: 'Make the cluster match the objects in files. What is missing is created; what is there is changed to what the file\nsays, and only that: fields set by others stay.\n\nJSON and YAML formats are accepted.',
  examples:
    '  # Apply a file\n  kubectl apply -f web.yaml\n\n  # ... standard input\n' +
    '  cat web.yaml | kubectl apply -f -\n\n  # ... a directory with a kustomization\n  kubectl apply -k dir/',
  flags: [
    recordFlag,
    ...fileFlags,
    ...outputFlags,
    selectorFlag,
    dryRunFlag,
    validateFlag,
    flag.bool('all', 'With --prune, consider every object, whatever its labels.'),
    cascadeFlag,
    flag.string('field-manager', 'The name that the server records as the owner of each field.', {
      value: clientManager,
    }),
    flag.bool('force', 'If the patch is rejected, delete the object and create it again.'),
    flag.bool('force-conflicts', 'With --server-side, take over fields that another manager owns.'),
    gracePeriodFlag,
    flag.bool('openapi-patch', "Compute the patch from the server's OpenAPI schema.", {
      value: 'true',
    }),
    flag.bool('overwrite', 'The file wins over changes that were made to the live object.', {
      value: 'true',
    }),
    flag.bool('prune', 'Delete objects that an earlier apply made and the files no longer have.'),
    flag.array('prune-allowlist', 'The kinds that --prune looks at, as group/version/kind.'),
    flag.bool('server-side', 'Let the API server merge the file into the object.'),
    flag.string(
      'subresource',
      'Apply to this subresource of the object, such as status. It needs --server-side.',
    ),
    flag.duration('timeout', 'How long to wait for a deletion.', { value: '0s' }),
    flag.bool('wait', 'Return only when the objects are gone.'),
  ],
  commands: [editLastApplied, setLastApplied, viewLastApplied],
  *run(k, flags) {
    if (flags.args.length > 0)
      throw usageError('kubectl apply', `Unexpected args: [${flags.args.join(' ')}]`);
    if (!filesGiven(k)) throw new CommandError('must specify one of -f and -k');
    if (flags.bool('force-conflicts') && !flags.bool('server-side'))
      throw new CommandError('--force-conflicts only works with --server-side');

    const dryRun = dryRunOf(k);
    if (dryRun === 'client' && flags.bool('server-side'))
      throw new CommandError(
        "--dry-run=client doesn't work with --server-side (did you mean --dry-run=server instead?)",
      );
    if (flags.bool('force') && flags.bool('server-side'))
      throw new CommandError('--force cannot be used with --server-side');
    if (flags.bool('force') && dryRun === 'server')
      throw new CommandError('--dry-run=server cannot be used with --force');
    if (flags.bool('all') && flags.string('selector') !== '')
      throw new CommandError('cannot set --all and --selector at the same time');
    if (flags.bool('force') && flags.bool('prune'))
      throw new CommandError('--force cannot be used with --prune');
    if (flags.bool('prune') && flags.string('selector') === '' && !flags.bool('all'))
      throw new CommandError(
        'all resources selected for prune without explicitly passing --all. To prune all resources, pass the --all flag. If you did not mean to prune all resources, specify a label selector',
      );
    if (flags.bool('prune') && flags.bool('server-side'))
      throw new CommandError(
        "--prune is in alpha and doesn't currently work on objects created by server-side apply",
      );
    if (flags.string('subresource') !== '' && !flags.bool('server-side'))
      throw new CommandError('--subresource can only be specified for --server-side');
    if (flags.bool('prune')) yield* pruneKinds(k);

    const { infos, errors } = yield* readFiles(k, {
      filenames: flags.list('filename'),
      kustomize: flags.string('kustomize'),
      recursive: flags.bool('recursive'),
      validate: validationOf(k),
    });
    const chosen = bySelector(infos, flags.string('selector'));
    const output = flags.string('output');
    const later: ApiObject[] = [];
    const printer = new ResultPrinter(k);
    const say: PrintOperation =
      output === '' || output === 'name'
        ? (object, operation) => printer.print(object, operation)
        : (object) => void later.push(object);

    for (const info of chosen) {
      try {
        yield* applyOne(k, { ...info, object: k.recorded(info.object) }, say);
      } catch (error) {
        errors.push(error);
      }
    }

    if (chosen.length === 0 && errors.length === 0)
      throw new InputError('no objects passed to apply');
    throwAll(errors);

    // Full objects are printed together at the end, if everything succeeded.
    const [only] = later;
    if (only !== undefined && later.length === 1) printer.print(only, '');
    else if (later.length > 1 && output === 'json') {
      const listJson = goJsonIndent(
        {
          kind: 'List',
          apiVersion: 'v1',
          metadata: {},
          items: later.map(
            (object) => JSON.parse(goJson(withoutManagedFields(object), false)) as unknown,
          ),
        },
        false,
      );
      k.out(`${listJson}\n`);
    } else if (later.length > 1)
      printer.print({ apiVersion: 'v1', kind: 'List', metadata: {}, items: later }, '');
    if (flags.bool('prune')) yield* prune(k, chosen, printer);
  },
};

/** Prints the operation that was performed on an object. */
type PrintOperation = (object: ApiObject, operation: string) => void;

export function bySelector(infos: readonly Info[], selector: string): Info[] {
  if (selector === '') return [...infos];

  const parsed = parseSelector(selector);
  if (parsed.selector === undefined) throw new CommandError(parsed.problem);

  const wanted = parsed.selector;
  return infos.filter((info) => matchesSelector(wanted, info.object.metadata?.labels));
}

function* applyOne(k: Kubectl, info: Info, say: PrintOperation): Task<void> {
  const { flags } = k;
  if (info.name === '' && (info.object.metadata?.generateName ?? '') !== '')
    throw new CommandError(
      `from ${info.object.metadata.generateName}: cannot use generate name with apply`,
    );
  if (flags.bool('server-side')) return yield* serverSide(k, info, say);

  const dryRun = dryRunOf(k);
  const suffix = dryRunSuffix(dryRun);
  const query = {
    fieldManager: flags.string('field-manager'),
    fieldValidation: fieldValidation(validationOf(k)),
    dryRun: dryRun === 'server' ? 'All' : undefined,
  };
  const path = k.path(info.mapping, info.namespace, info.name);
  let live: ApiObject;
  try {
    if (info.name === '') throw new CommandError('resource name may not be empty');
    live = yield* k.call('GET', path);
  } catch (error) {
    if (!(error instanceof ApiError) || error.status.reason !== 'NotFound')
      throw addSource(
        'retrieving current configuration of:\n' + describeInfo(info) + '\nfrom server for:',
        info.source,
        error,
      );

    let created = withoutNulls(withLastApplied(info.object));
    if (dryRun !== 'client') {
      try {
        created = yield* k.call('POST', k.path(info.mapping, info.namespace), {
          body: withoutResourceVersion(created),
          query,
        });
      } catch (refused) {
        throw addSource('creating', info.source, refused);
      }
    }

    return say(named(created, info), `created${suffix}`);
  }

  if (live.metadata?.annotations?.[lastAppliedAnnotation] === undefined) {
    k.warn(
      `resource ${info.mapping.resource}/${info.name} is missing the ${lastAppliedAnnotation} annotation which is required by kubectl apply. kubectl apply should only be used on resources created declaratively by either kubectl create --save-config or kubectl apply. The missing annotation will be patched automatically.`,
    );
  }

  for (let attempt = 0; ; attempt++) {
    const { type, patch, isEmpty } = computePatch(info, live);
    if (isEmpty) {
      return say(named(live, info), `unchanged${suffix}`);
    }

    if (dryRun === 'client') {
      return say(
        named(patchLocally(live, type.includes('strategic') ? 'strategic' : 'merge', patch), info),
        `configured${suffix}`,
      );
    }

    try {
      return say(
        named(
          yield* k.call('PATCH', path, { body: patch, query, headers: { 'content-type': type } }),
          info,
        ),
        `configured${suffix}`,
      );
    } catch (error) {
      if (error instanceof ApiError && error.status.reason === 'Conflict' && attempt < 5) {
        if (attempt > 0) yield* k.host.clock.sleep(1000);
        live = yield* k.call('GET', path);
        continue;
      }

      if (
        flags.bool('force') &&
        error instanceof ApiError &&
        (error.status.reason === 'Conflict' || error.status.reason === 'Invalid')
      )
        return yield* recreate(k, info, live, say, query);
      throw addSource(
        `applying patch:\n${goJson(patch)}\nto:\n${describeInfo(info)}\nfor:`,
        info.source,
        addSource('patching', info.source, error),
      );
    }
  }
}

const named = (object: ApiObject, info: Info): ApiObject => withKindOf(info.object, object);

function describeInfo(info: Info): string {
  const groupPrefix = info.mapping.group === '' ? '/' : info.mapping.group + '/';
  return `Resource: "${info.mapping.group}/${info.mapping.version}, Resource=${info.mapping.resource}", GroupVersionKind: "${groupPrefix}${info.mapping.version}, Kind=${info.mapping.kind}"\nName: "${info.name}", Namespace: "${info.namespace}"`;
}

/**
 * The patch from the live object to the file. With `noted` it also updates the last-applied
 * annotation.
 */
export function computePatch(info: Info, live: ApiObject, noted = true): ThreeWayPatch {
  const text: unknown = live.metadata?.annotations?.[lastAppliedAnnotation];
  let original: JsonObject | undefined;
  if (typeof text === 'string') {
    try {
      original = JSON.parse(text) as JsonObject;
    } catch {
      original = undefined;
    }
  }

  const modified = asJson((noted ? withLastApplied : configurationOf)(info.object));
  return createThreeWayPatch(
    original,
    modified,
    asJson(live),
    patchSchemaFor(info.object.apiVersion, info.object.kind),
  );
}

function* recreate(
  k: Kubectl,
  info: Info,
  live: ApiObject,
  say: PrintOperation,
  query: Query,
): Task<void> {
  const path = k.path(info.mapping, info.namespace, info.name);
  yield* k.call('DELETE', path, {
    body: {
      kind: 'DeleteOptions',
      apiVersion: 'v1',
      gracePeriodSeconds: 0,
      propagationPolicy: 'Background',
    },
  });

  for (;;) {
    try {
      yield* k.call('GET', path);
      yield* k.host.clock.sleep(1000);
    } catch (error) {
      if (error instanceof ApiError && error.status.reason === 'NotFound') break;
      throw error;
    }
  }

  const collection = k.path(info.mapping, info.namespace);
  let created: ApiObject;
  try {
    created = yield* k.call('POST', collection, {
      body: withoutResourceVersion(withLastApplied(info.object)),
      query,
    });
  } catch (error) {
    // Recreate the original object, then report the error.
    try {
      yield* k.call('POST', collection, { body: withoutResourceVersion(live), query });
    } catch (second) {
      throw new CommandError(
        `An error occurred force-replacing the existing object with the newly provided one:\n\n${messageOf(error)}.\n\n` +
          `Additionally, an error occurred attempting to restore the original object:\n\n${messageOf(second)}`,
      );
    }

    throw error;
  }

  say(named(created, info), 'configured');
}

function* serverSide(k: Kubectl, info: Info, say: PrintOperation): Task<void> {
  const { flags } = k;
  const dryRun = dryRunOf(k);
  const metadata = { ...info.object.metadata };
  if (
    metadata.annotations !== undefined &&
    Object.hasOwn(metadata.annotations, lastAppliedAnnotation)
  ) {
    metadata.annotations = configurationOf(info.object).metadata.annotations;
  }

  let applied: ApiObject;
  try {
    applied = yield* k.call(
      'PATCH',
      k.path(info.mapping, info.namespace, info.name, flags.string('subresource')),
      {
        body: { ...info.object, metadata },
        headers: { 'content-type': 'application/apply-patch+yaml' },
        query: {
          fieldManager: flags.changed('field-manager') ? flags.string('field-manager') : 'kubectl',
          force: flags.bool('force-conflicts') ? 'true' : 'false',
          fieldValidation: fieldValidation(validationOf(k)),
          dryRun: dryRun === 'server' ? 'All' : undefined,
        },
      },
    );
  } catch (error) {
    if (
      error instanceof ApiError &&
      error.status.reason === 'Conflict' &&
      (error.status.details?.causes ?? []).some((cause) => cause.reason === 'FieldManagerConflict')
    ) {
      throw new CommandError(
        `${error.message}\nPlease review the fields above--they currently have other managers. Here\n` +
          'are the ways you can resolve this warning:\n* If you intend to manage all of these fields, please re-run the apply\n' +
          `  command with the \`--force-conflicts\` flag.\n* If you do not intend to manage all of the fields, please edit your\n` +
          '  manifest to remove references to the fields that should keep their\n  current managers.\n' +
          '* You may co-own fields by updating your manifest to match the existing\n' +
          `  value; in this case, you'll become the manager if the other manager(s)\n` +
          '  stop managing the field (remove it from their configuration).\n' +
          'See https://kubernetes.io/docs/reference/using-api/server-side-apply/#conflicts',
      );
    }

    if (error instanceof ApiError && error.code === 415)
      throw withMessage(
        error,
        `Server-side apply not available on the server: (must be v1.16+) ${messageOf(error)}`,
      );
    throw error;
  }

  say(named(applied, info), `serverside-applied${dryRunSuffix(dryRun)}`);
}

export interface Prunable {
  readonly mapping: Mapping;
  readonly namespace: string;
  readonly object: ApiObject;
}

/** Objects that an earlier apply created and this one no longer includes. */
export function* findPrunable(k: Kubectl, kept: readonly Info[]): Task<Prunable[]> {
  const { flags } = k;
  const kinds = yield* pruneKinds(k);
  if (flags.list('prune-allowlist').length === 0)
    k.klog(
      'W',
      'prune.go:71] Deprecated: kubectl apply will no longer prune non-namespaced resources by default when used with the --namespace flag in a future release. To preserve the current behaviour, list the resources you want to target explicitly in the --prune-allowlist flag.',
    );

  const names = new Set(
    kept.map((info) => `${kindName(info.mapping)}/${info.namespace}/${info.name}`),
  );
  const namespaces = new Set([
    ...(flags.changed('namespace') ? [k.namespace] : []),
    ...kept.map((info) => info.namespace).filter((each) => each !== ''),
  ]);
  const places = [
    ...[...namespaces].flatMap((namespace) =>
      kinds.filter((mapping) => mapping.namespaced).map((mapping) => ({ namespace, mapping })),
    ),
    ...kinds
      .filter((mapping) => !mapping.namespaced)
      .map((mapping) => ({ namespace: '', mapping })),
  ];
  const found: Prunable[] = [];
  for (const place of places) {
    const list = itemsOf<ApiObject>(
      yield* k.call('GET', k.path(place.mapping, place.namespace), {
        query: { labelSelector: flags.string('selector') || undefined },
      }),
      place.mapping,
    );
    for (const object of list)
      if (
        object.metadata.annotations?.[lastAppliedAnnotation] !== undefined &&
        !names.has(`${kindName(place.mapping)}/${place.namespace}/${object.metadata.name}`)
      )
        found.push({ ...place, object });
  }

  return found;
}

function* prune(k: Kubectl, kept: readonly Info[], printer: ResultPrinter): Task<void> {
  const dryRun = dryRunOf(k);
  for (const { mapping, namespace, object } of yield* findPrunable(k, kept)) {
    if (dryRun !== 'client')
      yield* k.call('DELETE', k.path(mapping, namespace, object.metadata.name), {
        body: {
          kind: 'DeleteOptions',
          apiVersion: 'v1',
          propagationPolicy: 'Background',
          ...(dryRun === 'server' ? { dryRun: ['All'] } : {}),
        },
      });
    printer.print(object, `pruned${dryRunSuffix(dryRun)}`);
  }
}

const prunable = [
  'core/v1/ConfigMap',
  'core/v1/Endpoints',
  'core/v1/Namespace',
  'core/v1/PersistentVolumeClaim',
  'core/v1/PersistentVolume',
  'core/v1/Pod',
  'core/v1/ReplicationController',
  'core/v1/Secret',
  'core/v1/Service',
  'batch/v1/Job',
  'batch/v1/CronJob',
  'networking.k8s.io/v1/Ingress',
  'apps/v1/DaemonSet',
  'apps/v1/Deployment',
  'apps/v1/ReplicaSet',
  'apps/v1/StatefulSet',
];

/** The kinds to prune: --prune-allowlist, or the default list. */
function* pruneKinds(k: Kubectl): Task<Mapping[]> {
  const given = k.flags.list('prune-allowlist');
  const found: Mapping[] = [];
  for (const text of given.length > 0 ? given : prunable) {
    const [group = '', version = '', kind = '', ...more] = text.split('/');
    if (kind === '' || more.length > 0)
      throw new CommandError(
        `invalid GroupVersionKind format: ${text}, please follow <group/version/kind>`,
      );

    const mapping = yield* k.discovery.forKind(
      group === 'core' ? version : `${group}/${version}`,
      kind,
    );
    if (mapping === undefined)
      throw new CommandError(
        `no matches for kind "${kind}" in version "${group === 'core' ? version : `${group}/${version}`}"`,
      );
    found.push(mapping);
  }

  return found;
}

/** A null deletes its field in an update, so a create leaves it out too. Lists keep their nulls. */
const withoutNulls = (object: ApiObject): ApiObject =>
  JSON.parse(JSON.stringify(object, (_key, value) => value ?? undefined));
