// kubectl taint.
import { definedFields, nonEmpty } from '#lib/defined-fields.ts';
import { isQualifiedName, isValidLabelValue } from '#api/meta/names.ts';
import {
  dryRunFlag,
  fieldManagerFlag,
  outputFlags,
  selectorFlag,
  validateFlag,
  type Command,
} from '../command.ts';
import { CommandError, throwAll, usageError } from '../errors.ts';
import { flag } from '#client/pflag.ts';
import { quote } from '#lang/go/go-text.ts';
import type { Node } from '#api/generated/core-v1.ts';
import { ResultPrinter } from '../printers/print-object.ts';
import { withKindOf } from '../objects.ts';
import { dryRunOf } from '../write-flags.ts';
import { fetchTargets } from './targets.ts';
import { patchObject } from './patching.ts';

interface TaintArgument {
  readonly key: string;
  readonly value?: string;
  readonly effect?: string;
}

const effects = ['NoSchedule', 'PreferNoSchedule', 'NoExecute'];

function parseTaint(text: string): TaintArgument {
  const parts = text.split(':');
  let key: string;
  let value: string | undefined;
  let effect: string | undefined;
  if (parts.length === 1) key = parts[0] as string;
  else if (parts.length === 2) {
    effect = parts[1] as string;
    if (!effects.includes(effect))
      throw new CommandError(`invalid taint effect: ${effect}, unsupported taint effect`);

    const pair = (parts[0] as string).split('=');
    if (pair.length > 2) throw new CommandError(`invalid taint spec: ${text}`);
    key = pair[0] as string;
    if (pair.length === 2) {
      value = pair[1] as string;

      const problems = isValidLabelValue(value);
      if (problems.length > 0)
        throw new CommandError(`invalid taint spec: ${text}, ${problems.join('; ')}`);
    }
  } else throw new CommandError(`invalid taint spec: ${text}`);

  const problems = isQualifiedName(key);
  if (problems.length > 0)
    throw new CommandError(`invalid taint spec: ${text}, ${problems.join('; ')}`);
  return { key, ...definedFields({ value, effect }) };
}

const taintText = (taint: TaintArgument): string => {
  const valuePart = taint.value === undefined || taint.value === '' ? '' : `=${taint.value}`;
  const effectPart = taint.effect === undefined ? '' : `:${taint.effect}`;
  return `${taint.key}${valuePart}${effectPart}`;
};

export const taintCommand: Command = {
  name: 'taint',
  use: 'taint NODE NAME KEY_1=VAL_1:TAINT_EFFECT_1 ... KEY_N=VAL_N:TAINT_EFFECT_N [options]',
  short: 'Add or remove taints, which keep pods off a node',
  long: 'Add or remove taints. A taint is a key, a value and an effect: NoSchedule, PreferNoSchedule or NoExecute.',
  examples:
    '  # Keep pods without a toleration away\n  kubectl taint nodes w1-k8s dedicated=gpu:NoSchedule\n\n  # Remove the taint\n' +
    '  kubectl taint nodes w1-k8s dedicated:NoSchedule-\n\n' +
    '  # Remove all taints with this key\n  kubectl taint nodes w1-k8s dedicated-',
  flags: [
    ...outputFlags,
    selectorFlag,
    dryRunFlag,
    validateFlag,
    fieldManagerFlag('kubectl-taint'),
    flag.bool('all', 'Every node.'),
    flag.bool('overwrite', 'Replace values that are already set.'),
  ],
  *run(k, flags) {
    const isChange = (arg: string): boolean =>
      arg.includes('=') || arg.includes(':') || arg.endsWith('-');
    const index = flags.args.findIndex(isChange);
    const resources = index < 0 ? [...flags.args] : flags.args.slice(0, index);
    const changes = index < 0 ? [] : flags.args.slice(index);
    if (resources.length < 1)
      throw new CommandError('one or more resources must be specified as <resource> <name>');

    const { additions, removals } = parseChanges(changes);
    const dryRun = dryRunOf(k);
    const printer = new ResultPrinter(k);
    const mapping = yield* k.discovery.find((resources[0] as string).split('/')[0] as string);
    if (mapping.kind !== 'Node')
      throw new CommandError(
        `invalid resource type ${resources[0]}, only node types are supported`,
      );

    const { infos, errors } = yield* fetchTargets<Node>(k, resources, { keepGoing: true });
    for (const info of infos) {
      try {
        const current: readonly TaintArgument[] = info.object.spec.taints ?? [];
        if (
          !flags.bool('overwrite') &&
          additions.some((taint) => current.some((each) => matches(taint, each)))
        )
          throw new CommandError(
            `node ${info.name} already has a taint(s) with same effect(s) and --overwrite is false`,
          );

        const missing = removals.filter((taint) => !current.some((each) => matches(taint, each)));
        if (missing.length > 0)
          throw new CommandError(
            missing.map((taint) => `taint ${quote(taintText(taint))} not found`).join('\n'),
          );

        const kept = current.filter(
          (each) => ![...removals, ...additions].some((taint) => matches(taint, each)),
        );
        const patch = { spec: { taints: nonEmpty([...additions, ...kept]) ?? null } };
        const whenAdding =
          removals.length === 0 && !flags.bool('overwrite') ? 'tainted' : 'modified';
        const operation = additions.length === 0 ? 'untainted' : whenAdding;
        const options = { manager: flags.string('field-manager'), dryRun };
        const answer =
          dryRun === 'client'
            ? info.object
            : yield* patchObject(k, info, 'strategic', patch, options);
        printer.print(withKindOf(info.object, answer), operation);
      } catch (error) {
        errors.push(error);
      }
    }

    throwAll(errors);
  },
};

/** An argument without an effect matches every taint with its key. */
function matches(argument: TaintArgument, taint: TaintArgument): boolean {
  return (
    argument.key === taint.key &&
    (argument.effect === undefined || argument.effect === taint.effect)
  );
}

/** `key=value:effect` adds a taint, and `key[:effect]-` removes it. */
function parseChanges(changes: readonly string[]): {
  additions: TaintArgument[];
  removals: TaintArgument[];
} {
  const additions: TaintArgument[] = [];
  const removals: TaintArgument[] = [];
  try {
    for (const change of changes) {
      if (change.endsWith('-')) removals.push(parseTaint(change.slice(0, -1)));
      else if (change.includes(':')) additions.push(parseTaint(change));
      else parseTaint(change); // Only for its error message.
    }
  } catch (error) {
    throw usageError('kubectl taint', (error as Error).message);
  }

  const seen = new Set<string>();
  for (const taint of additions) {
    const id = `${taint.key}:${taint.effect}`;
    if (seen.has(id))
      throw usageError(
        'kubectl taint',
        `duplicated taints with the same key and effect: {${taint.key} ${taint.value ?? ''} ${taint.effect ?? ''} <nil>}`,
      );
    seen.add(id);
  }

  if (additions.length === 0 && removals.length === 0)
    throw new CommandError('at least one taint update is required');
  for (const added of additions)
    for (const removed of removals)
      if (matches(removed, added))
        throw new CommandError(
          `can not both modify and remove the following taint(s) in the same command: ${added.key}=${removed.effect ?? ''}`,
        );
  return { additions, removals };
}
