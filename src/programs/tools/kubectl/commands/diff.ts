// kubectl diff: the changes that an apply would make, as a unified diff.
import { diffHunks } from '#api/printing/diff-hunks.ts';
import type { Task } from '#kernel/task.ts';
import { ApiError, ignoring, isNotFound } from '#client/api-error.ts';
import { formatTime } from '#lib/time.ts';
import { printYaml } from '#lang/yaml/print-yaml.ts';
import { fileFlags, selectorFlag, type Command } from '../command.ts';
import type { Info } from '../builder.ts';
import { CommandError, explainError, SilentExit, throwAll, usageError } from '../errors.ts';
import { flag } from '#client/pflag.ts';
import type { ApiObject } from '#api/meta/object.ts';
import type { Secret } from '#api/generated/core-v1.ts';
import type { Kubectl } from '../kubectl.ts';
import { filesGiven, readFiles } from '../manifest-files.ts';
import { withoutManagedFields } from '../printers/print-object.ts';
import { bySelector, computePatch, findPrunable } from './apply.ts';
import type { Mapping } from '../discovery.ts';
import { withKindOf } from '../objects.ts';
import { withResourceVersion } from './patching.ts';

export const diffCommand: Command = {
  name: 'diff',
  use: 'diff -f FILENAME [options]',
  short: 'Show what an apply would change',
  long: 'Show what an apply would change.\n\nExit status: 0 no differences, 1 differences were found, more than 1 an error.',
  flags: [
    ...fileFlags,
    selectorFlag,
    flag.string('field-manager', 'The name that the server records as the owner of each field.', {
      value: 'kubectl-client-side-apply',
    }),
    flag.bool('force-conflicts', 'With --server-side, take over fields that another manager owns.'),
    flag.bool('prune', 'Also show what apply --prune would delete.'),
    flag.array('prune-allowlist', 'The kinds that --prune looks at, as group/version/kind.'),
    flag.bool('server-side', 'Let the API server merge the file into the object.'),
    flag.bool('show-managed-fields', 'Also compare metadata.managedFields.'),
    flag.bool('show-secrets', 'Show the values of Secrets.'),
    flag.int('concurrency', 'How many objects to compare at once.', { value: '1' }),
  ],
  *run(k) {
    try {
      yield* diff(k);
    } catch (error) {
      if (error instanceof SilentExit) throw error;

      const { text } = explainError(error);
      k.err(text);
      throw new SilentExit(2);
    }
  },
};

/**
 * An object before and after the change; undefined if it does not exist. Only a Secret's own fields
 * are read.
 */
interface Sides {
  readonly before: Partial<Secret> | null | undefined;
  readonly after: Partial<Secret> | null | undefined;
}

function* diff(k: Kubectl): Task<void> {
  const { flags } = k;
  if (flags.args.length > 0)
    throw usageError('kubectl diff', `Unexpected args: [${flags.args.join(' ')}]`);
  if (!filesGiven(k)) throw new CommandError('must specify one of -f and -k');
  if (flags.bool('force-conflicts') && !flags.bool('server-side'))
    throw new CommandError('--force-conflicts only works with --server-side');

  const { infos, errors } = yield* readFiles(k, {
    filenames: flags.list('filename'),
    kustomize: flags.string('kustomize'),
    recursive: flags.bool('recursive'),
  });
  // kubectl stops at the first error.
  throwAll(errors.slice(0, 1));

  const chosen = bySelector(infos, flags.string('selector'));
  const files = new Map<string, Sides>();
  for (const info of chosen) {
    let sides = yield* bothSides(k, info);
    if (!flags.bool('show-managed-fields'))
      sides = {
        before: withoutManagedFields(sides.before),
        after: withoutManagedFields(sides.after),
      };
    files.set(
      fileName(info.mapping, info.namespace, info.name),
      info.mapping.kind === 'Secret' && !flags.bool('show-secrets') ? masked(sides) : sides,
    );
  }

  if (flags.bool('prune'))
    for (const { mapping, namespace, object } of yield* findPrunable(k, chosen))
      files.set(fileName(mapping, namespace, object.metadata.name), {
        before: object,
        after: undefined,
      });

  const text = (object: unknown): string => (object === undefined ? '' : printYaml(object));
  const names = [...files.keys()].sort();
  if (k.outside.compare !== undefined) {
    const program = k.host.env['KUBECTL_EXTERNAL_DIFF'] ?? '';
    const status = yield* k.outside.compare(
      names.map((name) => ({
        name,
        before: text(files.get(name)?.before),
        after: text(files.get(name)?.after),
      })),
      program,
    );
    if (status === 1) throw new SilentExit(1);
    if (status !== 0) {
      const programName = JSON.stringify(program.split(' ')[0] || 'diff');
      const cause =
        status === undefined ? 'executable file not found in $PATH' : `exit status ${status}`;
      throw new CommandError(`failed to run ${programName}: ${cause}`);
    }

    return;
  }

  const when = `\t${formatTime(k.nowMs()).replace('T', ' ').replace('Z', '.000000000 +0000')}`;
  let found = false;
  for (const name of names) {
    const difference = unifiedDiff(
      `/tmp/LIVE-1/${name}${when}`,
      `/tmp/MERGED-1/${name}${when}`,
      text(files.get(name)?.before),
      text(files.get(name)?.after),
    );
    if (difference !== '')
      k.out(`diff -u -N /tmp/LIVE-1/${name} /tmp/MERGED-1/${name}\n${difference}`);
    found ||= difference !== '';
  }

  if (found) throw new SilentExit(1);
}

const fileName = ({ group, version, kind }: Mapping, namespace: string, name: string): string =>
  `${group === '' ? '' : `${group}.`}${version}.${kind}.${namespace}.${name}`;

/** Masks secret values, showing only whether they change. */
export function masked({ before, after }: Sides): Sides {
  const mask = (object: Sides['before'], other: Sides['before'], word: string) => {
    if (object?.data === undefined || object.data === null) return object;
    return {
      ...object,
      data: Object.fromEntries(
        Object.entries(object.data).map(([key, value]) => [
          key,
          other?.data?.[key] === undefined || other.data[key] === value ? '***' : `*** (${word})`,
        ]),
      ),
    };
  };

  // A secret that doesn't exist yet is written as null.
  return { before: mask(before ?? null, after, 'before'), after: mask(after, before, 'after') };
}

function* bothSides(k: Kubectl, info: Info): Task<Sides> {
  const path = k.path(info.mapping, info.namespace, info.name);
  const named = (object: ApiObject) => withKindOf(info.object, object);
  for (let attempt = 1; ; attempt++) {
    const live = yield* ignoring(isNotFound, k.call<ApiObject>('GET', path));

    const last = attempt === 4;
    if (last)
      k.klog(
        'W',
        `diff.go:723] Object (${info.mapping.group}/${info.mapping.version}, Kind=${info.mapping.kind}: ${info.name}) keeps changing, diffing without lock`,
      );
    try {
      return {
        before: live === undefined ? undefined : named(live),
        after: named(yield* merged(k, info, live, last)),
      };
    } catch (error) {
      if (last || !(error instanceof ApiError) || error.status.reason !== 'Conflict') throw error;
    }
  }
}

/**
 * The result of a server-side dry run. Without `force` it fails if the object changed since it was
 * read.
 */
function* merged(
  k: Kubectl,
  info: Info,
  live: ApiObject | undefined,
  force: boolean,
): Task<ApiObject> {
  const path = k.path(info.mapping, info.namespace, info.name);
  const manager =
    k.flags.bool('server-side') && !k.flags.changed('field-manager')
      ? 'kubectl'
      : k.flags.string('field-manager');
  const query = { fieldManager: manager, dryRun: 'All' };
  if (k.flags.bool('server-side'))
    return yield* k.call('PATCH', path, {
      body: info.object,
      query: { ...query, force: k.flags.bool('force-conflicts') ? 'true' : 'false' },
      headers: { 'content-type': 'application/apply-patch+yaml' },
    });
  if (live === undefined)
    return yield* k.call('POST', k.path(info.mapping, info.namespace), {
      body: info.object,
      query,
    });

  const { type, patch, isEmpty } = computePatch(info, live, false);
  if (isEmpty) return live;
  return yield* k.call('PATCH', path, {
    body: force ? patch : withResourceVersion(patch, live.metadata.resourceVersion),
    query,
    headers: { 'content-type': type },
  });
}

/** The output of `diff -u`; '' if the texts are equal. */
export function unifiedDiff(fromName: string, toName: string, from: string, to: string): string {
  return from === to ? '' : `--- ${fromName}\n+++ ${toName}\n${diffHunks(from, to)}`;
}
