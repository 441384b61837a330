// kubectl auth reconcile: adds missing rules to roles and missing subjects to bindings, and changes
// nothing else.
import type { PolicyRule, Subject, Role, RoleBinding } from '#api/generated/rbac-v1.ts';
import type { Task } from '#kernel/task.ts';
import { ApiError, ignoring, isNotFound } from '#client/api-error.ts';
import { dryRunFlag, fileFlags, outputFlags, type Command } from '../command.ts';
import type { Info } from '../builder.ts';
import { CommandError, throwAll } from '../errors.ts';
import { flag } from '#client/pflag.ts';
import type { ApiObject, ObjectMeta } from '#api/meta/object.ts';
import type { Kubectl } from '../kubectl.ts';
import { atomicRules } from '../describe/policy-rules.ts';
import { filesGiven, readFiles } from '../manifest-files.ts';
import { ResultPrinter } from '../printers/print-object.ts';
import { withKindOf } from '../objects.ts';
import { dryRunOf, dryRunSuffix } from '../write-flags.ts';

type Rule = Partial<PolicyRule>;

const parts = ['verbs', 'apiGroups', 'resources', 'resourceNames', 'nonResourceURLs'] as const;
const covers = (granted: readonly string[], wanted: readonly string[]): boolean =>
  granted.includes('*') || wanted.every((each) => granted.includes(each));

/**
 * Whether `granted` allows everything that `wanted` allows. An empty list of names means every
 * name.
 */
function ruleCovers(granted: Rule, wanted: Rule): boolean {
  for (const part of parts) {
    const mine = granted[part] ?? [];
    const theirs = wanted[part] ?? [];
    if (part === 'resourceNames') {
      if (mine.length > 0 && (theirs.length === 0 || !covers(mine, theirs))) return false;
    } else if (!covers(mine, theirs)) return false;
  }

  return true;
}

const missingFrom = (granted: readonly Rule[], wanted: readonly Rule[]): Rule[] =>
  wanted.flatMap(atomicRules).filter((rule) => !granted.some((other) => ruleCovers(other, rule)));
const ruleText = (rule: Rule): string =>
  `{Verbs:[${(rule.verbs ?? []).join(' ')}] APIGroups:[${(rule.apiGroups ?? []).join(' ')}] Resources:[${(rule.resources ?? []).join(' ')}] ResourceNames:[${(rule.resourceNames ?? []).join(' ')}] NonResourceURLs:[${(rule.nonResourceURLs ?? []).join(' ')}]}`;
const subjectKey = (subject: Subject): string =>
  `${subject.kind} ${subject.namespace ?? ''} ${subject.name}`;
const subjectText = (subject: Subject): string =>
  `{Kind:${subject.kind} APIGroup:${subject.apiGroup ?? ''} Name:${subject.name} Namespace:${subject.namespace ?? ''}}`;

export const reconcileCommand: Command = {
  name: 'reconcile',
  use: 'auth reconcile -f FILENAME [options]',
  short: 'Add missing rules and subjects to roles and bindings, from files',
  long:
    'Brings roles and bindings to what a file says. Missing objects are created, missing rules and subjects added; what is there beyond that is\n' +
    'removed only with --remove-extra-permissions and --remove-extra-subjects. A binding to another role is deleted and made again.',
  flags: [
    ...fileFlags,
    ...outputFlags,
    dryRunFlag,
    flag.bool('remove-extra-permissions', 'Also remove rules that the file does not have.'),
    flag.bool('remove-extra-subjects', 'Also remove subjects that the file does not have.'),
  ],
  *run(k, flags) {
    if (!filesGiven(k)) throw new CommandError('must specify one of -f and -k');

    const printer = new ResultPrinter(k);
    const { infos, errors } = yield* readFiles(k, {
      filenames: flags.list('filename'),
      kustomize: flags.string('kustomize'),
      recursive: flags.bool('recursive'),
      keepsNamespace: true,
    });

    for (const info of infos) {
      try {
        // Other kinds are skipped.
        if (info.mapping.group !== 'rbac.authorization.k8s.io') continue;
        if (info.mapping.kind.endsWith('Binding'))
          yield* reconcileBinding(k, info as Info<RoleBinding>, printer);
        else yield* reconcileRole(k, info, printer);
      } catch (error) {
        errors.push(error);
      }
    }

    throwAll(errors);
  },
};

function* read<T extends ApiObject>(k: Kubectl, info: Info<T>): Task<T | undefined> {
  return yield* ignoring(
    isNotFound,
    k.call('GET', k.path(info.mapping, info.namespace, info.name)),
  );
}

/**
 * Tries to create a missing namespace. If that is forbidden, creating the role reports the error
 * later.
 */
function* ensureNamespace(k: Kubectl, name: string): Task<void> {
  // The real command reads its files locally, so it never fills in a namespace.
  if (name === '') throw new CommandError('resource name may not be empty');

  const tolerated = (error: unknown, ...reasons: readonly string[]): void => {
    if (!(error instanceof ApiError) || !reasons.includes(error.status.reason ?? '')) throw error;
  };

  try {
    yield* k.call('GET', `/api/v1/namespaces/${name}`);
    return;
  } catch (error) {
    tolerated(error, 'NotFound', 'Forbidden');
  }

  try {
    yield* k.call('POST', '/api/v1/namespaces', {
      body: { apiVersion: 'v1', kind: 'Namespace', metadata: { name } },
    });
  } catch (error) {
    tolerated(error, 'AlreadyExists', 'Forbidden');
  }
}

function* write(
  k: Kubectl,
  info: Info,
  present: ApiObject | undefined,
  object: object,
): Task<object> {
  const dryRun = dryRunOf(k);
  if (dryRun === 'client') return object;

  const query = { dryRun: dryRun === 'server' ? 'All' : undefined };
  if (present === undefined) {
    if (dryRun === 'none' && info.mapping.namespaced) yield* ensureNamespace(k, info.namespace);
    return yield* k.call('POST', k.path(info.mapping, info.namespace), { body: object, query });
  }

  return yield* k.call('PUT', k.path(info.mapping, info.namespace, info.name), {
    body: object,
    query,
  });
}

function printReconciled(
  k: Kubectl,
  info: Info,
  printer: ResultPrinter,
  answer: object,
  operation: string,
  notes: readonly (readonly [string, readonly string[]])[],
): void {
  if (!printer.silent && operation !== '')
    k.err(
      `\treconciliation required ${operation}\n${notes
        .filter(([, lines]) => lines.length > 0)
        .map(([title, lines]) => `\t${title}:\n${lines.map((line) => `\t\t${line}\n`).join('')}`)
        .join('')}`,
    );
  printer.print(withKindOf(info.object, answer), `reconciled${dryRunSuffix(dryRunOf(k))}`);
}

function* reconcileRole(k: Kubectl, info: Info<Role>, printer: ResultPrinter): Task<void> {
  const present = yield* read(k, info);
  const wanted: readonly Rule[] = info.object.rules ?? [];
  const missing = present === undefined ? wanted : missingFrom(present.rules ?? [], wanted);
  const extra = present === undefined ? [] : missingFrom(wanted, present.rules ?? []);
  const remove = k.flags.bool('remove-extra-permissions') && extra.length > 0;
  const metadata =
    present === undefined
      ? info.object.metadata
      : {
          ...present.metadata,
          labels: joined(present.metadata.labels, info.object.metadata.labels),
          annotations: joined(present.metadata.annotations, info.object.metadata.annotations),
        };
  const relabelled =
    present !== undefined &&
    JSON.stringify([metadata.labels, metadata.annotations]) !==
      JSON.stringify([present.metadata.labels, present.metadata.annotations]);
  const operation = chooseOperation(present, missing.length > 0 || remove || relabelled);
  const object =
    present === undefined
      ? info.object
      : { ...present, metadata, rules: remove ? wanted : [...(present.rules ?? []), ...missing] };
  const answer =
    operation === '' && present !== undefined ? present : yield* write(k, info, present, object);
  printReconciled(k, info, printer, answer, operation, [
    ['missing rules added', missing.map(ruleText)],
    [remove ? 'extra rules removed' : 'extra rules', operation === '' ? [] : extra.map(ruleText)],
  ]);
}

function joined(present: ObjectMeta['labels'], wanted: ObjectMeta['labels']): ObjectMeta['labels'] {
  return wanted === undefined ? present : { ...present, ...wanted };
}

function* reconcileBinding(
  k: Kubectl,
  info: Info<RoleBinding>,
  printer: ResultPrinter,
): Task<void> {
  const present = yield* read(k, info);
  const wanted: readonly Subject[] = info.object.subjects ?? [];
  const isOther =
    present !== undefined &&
    (present.roleRef?.kind !== info.object.roleRef?.kind ||
      present.roleRef?.name !== info.object.roleRef?.name);
  if (isOther && dryRunOf(k) === 'none')
    yield* k.call('DELETE', k.path(info.mapping, info.namespace, info.name), {
      body: {
        kind: 'DeleteOptions',
        apiVersion: 'v1',
        preconditions: { uid: present.metadata.uid },
      },
    });

  const before: readonly Subject[] = present?.subjects ?? [];
  const missing = wanted.filter(
    (each) => !before.some((other) => subjectKey(other) === subjectKey(each)),
  );
  const extra = before.filter(
    (each) => !wanted.some((other) => subjectKey(other) === subjectKey(each)),
  );
  const remove = k.flags.bool('remove-extra-subjects') && extra.length > 0;
  const subjects = [
    ...(remove ? before.filter((each) => !extra.includes(each)) : before),
    ...missing,
  ];
  const operation = chooseOperation(present, missing.length > 0 || remove, isOther);
  const object =
    present === undefined || isOther ? { ...info.object, subjects } : { ...present, subjects };
  const answer =
    operation === '' && present !== undefined
      ? present
      : yield* write(k, info, isOther ? undefined : present, object);
  printReconciled(k, info, printer, answer, operation, [
    ['missing subjects added', missing.map(subjectText)],
    [
      remove ? 'extra subjects removed' : 'extra subjects',
      operation === '' ? [] : extra.map(subjectText),
    ],
  ]);
}

function chooseOperation(present: unknown, hasChanges: boolean, hasOtherRole = false): string {
  if (present === undefined) return 'create';
  if (hasOtherRole) return 'recreate';
  return hasChanges ? 'update' : '';
}
