// Shared by the subcommands of `kubectl set`: changes pod templates and sends the difference as a
// patch.
import { equal, isObject } from '#lib/json.ts';
import { ApiError } from '#client/api-error.ts';
import type { Task } from '#kernel/task.ts';
import type { Info } from '../../builder.ts';
import {
  allNamespacesFlag,
  dryRunFlag,
  fieldManagerFlag,
  fileFlags,
  outputFlags,
  selectorFlag,
} from '../../command.ts';
import { CommandError, throwAll } from '../../errors.ts';
import { flag } from '#client/pflag.ts';
import type { ApiObject, Json } from '#api/meta/object.ts';
import type { PodSpec } from '#api/generated/core-v1.ts';
import type { Kubectl } from '../../kubectl.ts';
import { ResultPrinter } from '../../printers/print-object.ts';
import { withKindOf, asJson, asObject } from '../../objects.ts';
import { dryRunOf, dryRunSuffix } from '../../write-flags.ts';
import { fetchTargets } from '../targets.ts';
import { patchObject, computeChange } from '../patching.ts';
import { podSpecPath } from './pod-spec-path.ts';
import { valueAt } from '#lib/value-at.ts';

export const shared = [
  ...fileFlags,
  ...outputFlags,
  selectorFlag,
  dryRunFlag,
  allNamespacesFlag,
  fieldManagerFlag('kubectl-set'),
  flag.bool('all', 'Select every object of this type.'),
  flag.bool('local', 'Change only the local copy, without contacting the server.'),
];

/** The arguments before the first `key=value` (or `key-`) are resources. */
export function splitArgs(args: readonly string[]): { resources: string[]; changes: string[] } {
  const index = args.findIndex(
    (arg) => arg.includes('=') || (arg.endsWith('-') && !arg.includes('/')),
  );

  return index < 0
    ? { resources: [...args], changes: [] }
    : { resources: args.slice(0, index), changes: args.slice(index) };
}

/** A copy of the value with a different value at a path. */
function withAtPath(value: Json | undefined, [key, ...rest]: readonly string[], inner: Json): Json {
  if (key === undefined) return inner;

  const fields = isObject(value) ? value : {};
  return { ...fields, [key]: withAtPath(fields[key], rest, inner) };
}

/**
 * Sends the difference between an object and its changed copy as a patch. Returns undefined if
 * there is none.
 */
export function* sendChange<T extends ApiObject>(
  k: Kubectl,
  info: Info,
  plain: T,
  manager: string,
  dryRun: 'none' | 'client' | 'server',
): Task<ApiObject | undefined> {
  const changed = k.recorded(plain);
  const { kind, patch } = computeChange(info.mapping, info.object, changed);
  if (equal(patch, {})) return undefined;
  if (dryRun === 'client' || (k.flags.has('local') && k.flags.bool('local'))) return changed;
  return yield* patchObject(k, info, kind, patch, { manager, dryRun });
}

/** The error prefix for a rejected patch, keyed by the success message. */
const patchProblems: Readonly<Record<string, string>> = {
  'env updated': 'failed to patch env update to pod template:',
  'image updated': 'failed to patch image update to pod template:',
  'resource requirements updated': 'failed to patch resources update to pod template',
  'serviceaccount updated': 'failed to patch ServiceAccountName',
};

function* withErrorPrefix<T>(problem: string, work: Task<T>): Task<T> {
  try {
    return yield* work;
  } catch (error) {
    throw error instanceof ApiError ? new CommandError(`${problem} ${error.message}`) : error;
  }
}

export function* changeTemplates(
  k: Kubectl,
  resources: readonly string[],
  operation: string,
  change: (spec: PodSpec, info: Info) => PodSpec,
  evenUnchanged = false,
): Task<void> {
  const { flags } = k;
  const dryRun = dryRunOf(k);
  const printer = new ResultPrinter(k);
  const { infos, errors } = yield* fetchTargets(k, resources, { keepGoing: true });
  for (const info of infos) {
    try {
      const path = podSpecPath(info.object);
      if (path === undefined)
        throw new CommandError(`${info.mapping.resource}/${info.name} has no pod template`);

      const spec = change((valueAt(info.object, path) ?? {}) as PodSpec, info);
      const changed = asObject(withAtPath(asJson(info.object), path, asJson(spec)));
      const answer = yield* withErrorPrefix(
        patchProblems[operation] ?? '',
        sendChange(k, info, changed, flags.string('field-manager'), dryRun),
      );
      if (answer === undefined && !evenUnchanged) continue;
      printer.print(
        withKindOf(info.object, answer ?? info.object),
        operation + dryRunSuffix(dryRun),
      );
    } catch (error) {
      errors.push(error);
    }
  }

  throwAll(errors);
}

export const matches = (pattern: string, name: string): boolean =>
  pattern === '' ||
  pattern === '*' ||
  pattern === name ||
  (pattern.endsWith('*') && name.startsWith(pattern.slice(0, -1)));
