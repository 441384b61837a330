// kubectl wait, and the wait for deletion in `kubectl delete`.
import type { Task } from '#kernel/task.ts';
import {
  allNamespacesFlag,
  fieldSelectorFlag,
  fileFlags,
  outputFlags,
  selectorFlag,
  type Command,
} from '../command.ts';
import { resolveWanted, itemsOf, listAll, type Place } from '../builder.ts';
import { CommandError, messageOf, throwAll } from '../errors.ts';
import { flag } from '#client/pflag.ts';
import { goValue } from '#lang/go/go-value.ts';
import type { ApiObject, ListOf } from '#api/meta/object.ts';
import type { WatchEvent } from '#client/contract.ts';
import type { Kubectl } from '../kubectl.ts';
import { filesGiven, readFiles } from '../manifest-files.ts';
import { JsonPath, relaxedExpression } from '../printers/jsonpath.ts';
import { ResultPrinter } from '../printers/print-object.ts';

/**
 * Lists with a name selector, then watches from there until `isDone` returns a result, and returns
 * it.
 */
export function* watchUntil<T, O extends ApiObject = ApiObject>(
  k: Kubectl,
  subject: Place,
  timeoutMs: number,
  isDone: (object: O | undefined) => T | undefined,
  onTimeout: () => Error,
): Task<T> {
  const deadlineMs = k.host.clock.nowMs() + timeoutMs;
  const path = k.path(subject.mapping, subject.namespace);
  const fieldSelector = `metadata.name=${subject.name}`;
  for (;;) {
    const list: ListOf<O> = yield* k.call('GET', path, { query: { fieldSelector } });
    const done = isDone(itemsOf(list, subject.mapping)[0]);
    if (done !== undefined) return done;

    const stream = yield* k.stream('GET', path, {
      fieldSelector,
      resourceVersion: list.metadata?.resourceVersion ?? '0',
      watch: 'true',
    });

    try {
      for (;;) {
        const leftMs = deadlineMs - k.host.clock.nowMs();
        if (leftMs <= 0) throw onTimeout();

        const event = (yield* stream.receive(leftMs)) as WatchEvent<O> | undefined;
        if (event === undefined) {
          if (stream.open) throw onTimeout();
          break;
        }

        if (event.type === 'ERROR') break;
        if (event.type === 'BOOKMARK') continue;

        const result = isDone(event.type === 'DELETED' ? undefined : event.object);
        if (result !== undefined) return result;
      }
    } finally {
      stream.close();
    }

    if (k.host.clock.nowMs() >= deadlineMs) throw onTimeout();
  }
}

export function* waitForDeletion(
  k: Kubectl,
  subject: Place,
  uid: string,
  timeoutMs: number,
): Task<void> {
  yield* watchUntil(
    k,
    subject,
    timeoutMs,
    (object) =>
      object === undefined || (uid !== '' && object.metadata?.uid !== uid) ? true : undefined,
    () =>
      new CommandError(
        `timed out waiting for the condition on ${subject.mapping.resource}/${subject.name}`,
      ),
  );
}

export const waitCommand: Command = {
  name: 'wait',
  use: "wait ([-f FILENAME] | resource.group/resource.name | resource.group [(-l label | --all)]) [--for=create|--for=delete|--for condition=available|--for=jsonpath='{}'[=value]] [options]",
  short: 'Wait until objects reach a state',
  examples:
    '  # Wait until a pod is ready\n  kubectl wait --for=condition=Ready pod/web\n\n  # ... until it is gone\n' +
    '  kubectl wait --for=delete pod/web --timeout=60s\n\n  # ... until a field has a value\n' +
    "  kubectl wait --for=jsonpath='{.status.phase}'=Running pod/web",
  flags: [
    ...fileFlags,
    ...outputFlags,
    selectorFlag,
    fieldSelectorFlag,
    allNamespacesFlag,
    flag.bool('all', 'Select every object of this type.'),
    flag.array(
      'for',
      "What to wait for: create, delete, condition=NAME[=VALUE] or jsonpath='{PATH}'[=VALUE].",
    ),
    flag.bool('local', 'Change only the local copy, without contacting the server.'),
    flag.duration('timeout', 'How long to wait.', { value: '30s' }),
  ],
  *run(k, flags) {
    const conditions = flags.list('for');
    const checks = (conditions.length === 0 ? [''] : conditions).map((text) =>
      parseCondition(text, conditions.length === 0),
    );
    const timeoutMs =
      flags.duration('timeout') < 0 ? 7 * 24 * 3600 * 1000 : flags.duration('timeout');
    const printer = new ResultPrinter(k);
    const errors: unknown[] = [];
    // All objects share one deadline.
    const deadlineMs = k.host.clock.nowMs() + timeoutMs;
    let subjects = yield* subjectsOf(k);
    for (
      const creating = checks.some((check) => check.kind === 'create');
      creating && !(yield* anyExists(k, subjects));
      subjects = yield* subjectsOf(k)
    ) {
      if (k.host.clock.nowMs() + 500 > deadlineMs)
        throw new CommandError('timed out waiting for the condition');
      yield* k.host.clock.sleep(500);
    }

    if (subjects.length === 0) {
      if (checks.some((check) => check.kind === 'delete')) return;
      throw new CommandError('no matching resources found');
    }

    for (const subject of subjects) {
      try {
        for (const check of checks) {
          const found = yield* waitFor(k, subject, check, timeoutMs, deadlineMs);
          if (found !== undefined) printer.print(found, 'condition met');
        }
      } catch (error) {
        errors.push(error);
      }
    }

    throwAll(errors);
  },
};

interface Listed extends Place {
  readonly listed?: ApiObject;
}

function* subjectsOf(k: Kubectl): Task<Listed[]> {
  const { flags } = k;
  if (filesGiven(k))
    return (yield* readFiles(k, {
      filenames: flags.list('filename'),
      kustomize: flags.string('kustomize'),
    })).infos;

  const options = {
    selector: flags.string('selector'),
    fieldSelector: flags.string('field-selector'),
    allNamespaces: flags.bool('all-namespaces'),
  };
  const wanted = yield* resolveWanted(k, { args: flags.args, all: flags.bool('all'), ...options });
  const subjects: Listed[] = [];
  for (const item of wanted.items) {
    if (wanted.kind === 'names')
      subjects.push({
        mapping: item.mapping,
        namespace: item.mapping.namespaced ? k.namespace : '',
        name: item.name,
      });
    else
      for (const object of itemsOf(yield* listAll(k, item.mapping, options), item.mapping))
        subjects.push({
          mapping: item.mapping,
          namespace: object.metadata.namespace ?? '',
          name: object.metadata.name,
          listed: object,
        });
  }

  return subjects;
}

/** Returns undefined if the object does not exist yet. */
function* fetched(k: Kubectl, { mapping, namespace, name }: Place): Task<ApiObject | undefined> {
  try {
    return yield* k.call('GET', k.path(mapping, namespace, name));
  } catch (error) {
    if ((error as { status?: { reason?: string } }).status?.reason !== 'NotFound') throw error;
    return undefined;
  }
}

function* anyExists(k: Kubectl, subjects: readonly Listed[]): Task<boolean> {
  for (const subject of subjects)
    if (subject.listed === undefined && (yield* fetched(k, subject)) === undefined) return false;
  return subjects.length > 0;
}

/**
 * Returns the object that met the condition, or undefined when waiting for the deletion of an
 * object that does not exist.
 */
function* waitFor(
  k: Kubectl,
  subject: Listed,
  check: Check,
  timeoutMs: number,
  deadlineMs: number,
): Task<ApiObject | undefined> {
  const what = `${subject.mapping.resource}/${subject.name}`;
  const leftMs = Math.max(0, deadlineMs - k.host.clock.nowMs());
  const late = (): Error =>
    new CommandError(
      timeoutMs === 0
        ? `condition not met for ${what}`
        : `timed out waiting for the condition on ${what}`,
    );

  if (check.kind === 'delete') {
    const object = yield* fetched(k, subject);
    // A listed object that is already gone meets the condition.
    if (object === undefined) return subject.listed;
    if (timeoutMs === 0) throw late();
    yield* waitForDeletion(k, subject, object.metadata.uid ?? '', leftMs);
    return object;
  }

  // After the deadline, fail even if the condition already holds.
  if (timeoutMs > 0 && leftMs === 0) throw late();

  const object = yield* k.call('GET', k.path(subject.mapping, subject.namespace, subject.name));
  if (check.kind === 'create') return object;
  return yield* watchUntil(
    k,
    subject,
    leftMs,
    (now) => (now !== undefined && check.met(now) ? now : undefined),
    late,
  );
}

/** Any kind may have conditions in this form. */
interface Conditioned extends ApiObject {
  readonly status?: {
    readonly observedGeneration?: number;
    readonly conditions?: readonly {
      readonly type: unknown;
      readonly status: unknown;
      readonly observedGeneration?: number;
    }[];
  };
}

interface Check {
  readonly kind: 'create' | 'delete' | 'field';
  met(object: Conditioned): boolean;
}

function parseCondition(text: string, absent: boolean): Check {
  const lower = text.toLowerCase();
  if (lower === 'delete') return { kind: 'delete', met: () => false };
  if (lower === 'create') return { kind: 'create', met: () => true };
  if (lower.startsWith('condition=')) {
    const [name = '', value = 'true'] = text.slice('condition='.length).split('=');
    return {
      kind: 'field',
      met(object) {
        const condition = (object.status?.conditions ?? []).find(
          (each) => String(each.type).toLowerCase() === name.toLowerCase(),
        );
        if (condition === undefined) return false;

        const observed = condition.observedGeneration ?? object.status?.observedGeneration;
        if (observed !== undefined && observed < (object.metadata?.generation ?? 0)) return false;
        return String(condition.status).toLowerCase() === value.toLowerCase();
      },
    };
  }

  if (lower.startsWith('jsonpath=')) {
    const match = /^jsonpath=('?\{[\s\S]*\}'?|[^=]*)(?:=([\s\S]*))?$/i.exec(text);
    const expression = (match?.[1] ?? '').replace(/^'|'$/g, '');
    const value = match?.[2]?.replace(/^(["'])([\s\S]*)\1$/, '$2');
    if (expression === '') throw new CommandError('jsonpath expression cannot be empty');

    let path: JsonPath;
    try {
      path = new JsonPath(relaxedExpression(expression), true);
    } catch (error) {
      throw new CommandError(messageOf(error));
    }

    return {
      kind: 'field',
      met(object) {
        const found = path.findResults(object).flat();
        if (found.length === 0) return false;
        if (found.length > 1 && value !== undefined)
          throw new CommandError('given jsonpath expression matches more than one value');
        return value === undefined ? true : goValue(found[0]) === value;
      },
    };
  }

  throw new CommandError(`unrecognized condition: ${absent ? '[]' : `"${text}"`}`);
}
