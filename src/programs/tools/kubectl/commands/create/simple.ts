// kubectl create namespace | serviceaccount | quota | priorityclass | poddisruptionbudget | token
import type { TokenRequest } from '#api/generated/authentication-v1.ts';
import type { LabelSelector, LabelSelectorRequirement } from '#api/generated/meta-v1.ts';
import { definedFields, omitEmpty } from '#lib/defined-fields.ts';
import { type Command, outputFlags } from '../../command.ts';
import { parseQuantity } from '#api/meta/quantity.ts';
import { parseSelector } from '#api/meta/labels.ts';
import { CommandError } from '../../errors.ts';
import { flag } from '#client/pflag.ts';
import { mappings } from '../../mappings.ts';
import { ResultPrinter } from '../../printers/print-object.ts';
import { createAndPrint, oneName } from './create-object.ts';
import { createFlags } from './workloads.ts';

export const createNamespace: Command = {
  name: 'namespace',
  aliases: ['ns'],
  use: 'create namespace NAME [--dry-run=server|client|none] [options]',
  short: 'Create a Namespace',
  flags: createFlags,
  *run(k) {
    yield* createAndPrint(k, mappings.namespaces, {
      apiVersion: 'v1',
      kind: 'Namespace',
      metadata: { name: oneName(k) },
      spec: {},
      status: {},
    });
  },
};

export const createServiceAccount: Command = {
  name: 'serviceaccount',
  aliases: ['sa'],
  use: 'create serviceaccount NAME [--dry-run=server|client|none] [options]',
  short: 'Create a ServiceAccount',
  flags: createFlags,
  *run(k) {
    yield* createAndPrint(
      k,
      mappings.serviceAccounts,
      { apiVersion: 'v1', kind: 'ServiceAccount', metadata: { name: oneName(k) } },
      { failure: 'failed to create serviceaccount: ' },
    );
  },
};

export const createQuota: Command = {
  name: 'quota',
  aliases: ['resourcequota'],
  use: 'create quota NAME [--hard=key1=value1,key2=value2] [--scopes=Scope1,Scope2] [--dry-run=server|client|none] [options]',
  short: 'Create a ResourceQuota',
  flags: [
    ...createFlags,
    flag.string('hard', 'The limits, such as pods=10,cpu=2.'),
    flag.string('scopes', 'Count only objects in all of these scopes.'),
  ],
  *run(k, flags) {
    const name = oneName(k);
    const hard: Record<string, string> = {};
    for (const pair of flags
      .string('hard')
      .split(',')
      .filter((each) => each !== '')) {
      const [key = '', value, ...more] = pair.split('=');
      if (value === undefined || more.length > 0)
        throw new CommandError(`Invalid argument syntax ${pair}, expected <resource>=<value>`);

      const problem = parseQuantity(value);
      if (typeof problem === 'string') throw new CommandError(problem);
      hard[key] = value;
    }

    const scopes = flags
      .string('scopes')
      .split(',')
      .filter((each) => each !== '');
    const object = {
      apiVersion: 'v1',
      kind: 'ResourceQuota',
      metadata: { name },
      spec: omitEmpty({ hard, scopes }),
      status: {},
    };
    yield* createAndPrint(k, mappings.resourceQuotas, object, {
      failure: 'failed to create quota: ',
    });
  },
};

export const createPriorityClass: Command = {
  name: 'priorityclass',
  aliases: ['pc'],
  use: 'create priorityclass NAME --value=VALUE --global-default=BOOL [--dry-run=server|client|none] [options]',
  short: 'Create a PriorityClass',
  flags: [
    ...createFlags,
    flag.string('description', 'A note on when to use it.'),
    flag.bool('global-default', 'Pods without a class get this one.'),
    flag.string(
      'preemption-policy',
      'Whether its pods may preempt others: PreemptLowerPriority or Never.',
      {
        value: 'PreemptLowerPriority',
      },
    ),
    flag.int('value', 'The priority; higher goes first.', { value: '0' }),
  ],
  *run(k, flags) {
    const name = oneName(k);
    const object = {
      apiVersion: 'scheduling.k8s.io/v1',
      kind: 'PriorityClass',
      metadata: { name },
      value: flags.int('value'),
      ...omitEmpty({
        globalDefault: flags.bool('global-default'),
        description: flags.string('description'),
      }),
      preemptionPolicy: flags.string('preemption-policy'),
    };
    yield* createAndPrint(k, mappings.priorityClasses, object, {
      failure: 'failed to create priorityclass: ',
    });
  },
};

const numberOrPercent = (text: string): number | string =>
  /^\d+$/.test(text) ? Number(text) : text;

export const createPdb: Command = {
  name: 'poddisruptionbudget',
  aliases: ['pdb'],
  use: 'create poddisruptionbudget NAME --selector=SELECTOR --min-available=N [--dry-run=server|client|none] [options]',
  short: 'Create a PodDisruptionBudget',
  flags: [
    ...createFlags,
    flag.string('max-unavailable', 'How many pods may be down, as a number or a percentage.'),
    flag.string('min-available', 'How many pods must stay up, as a number or a percentage.'),
    flag.string('selector', 'The labels of the pods that it protects.'),
  ],
  *run(k, flags) {
    const name = oneName(k);
    const selector = flags.string('selector');
    if (selector === '') throw new CommandError('a selector must be specified');

    const min = flags.string('min-available');
    const max = flags.string('max-unavailable');
    if (min === '' && max === '')
      throw new CommandError('one of min-available or max-unavailable must be specified');
    if (min !== '' && max !== '')
      throw new CommandError('min-available and max-unavailable cannot be both specified');
    for (const [flagName, value] of [
      ['min-available', min],
      ['max-unavailable', max],
    ] as const)
      if (value !== '' && !/^\d+%?$/.test(value))
        throw new CommandError(`invalid format specified for ${flagName}`);
    const object = {
      apiVersion: 'policy/v1',
      kind: 'PodDisruptionBudget',
      metadata: { name },
      spec: {
        ...definedFields({
          minAvailable: min === '' ? undefined : numberOrPercent(min),
          maxUnavailable: max === '' ? undefined : numberOrPercent(max),
        }),
        selector: labelSelector(selector),
      },
      status: { currentHealthy: 0, desiredHealthy: 0, disruptionsAllowed: 0, expectedPods: 0 },
    };
    yield* createAndPrint(k, mappings.podDisruptionBudgets, object, {
      failure: 'failed to create poddisruptionbudgets: ',
    });
  },
};

/** `a=b,c in (d,e)` as a LabelSelector. */
export function labelSelector(text: string): LabelSelector {
  const parsed = parseSelector(text);
  if (parsed.selector === undefined) throw new CommandError(parsed.problem);

  const matchLabels: Record<string, string> = {};
  const matchExpressions: LabelSelectorRequirement[] = [];
  for (const each of parsed.selector) {
    if (each.operator === '=' || each.operator === '==')
      matchLabels[each.key] = each.values[0] as string;
    else {
      const operators: Record<string, string> = {
        in: 'In',
        notin: 'NotIn',
        '!=': 'NotIn',
        exists: 'Exists',
      };
      matchExpressions.push({
        key: each.key,
        operator: operators[each.operator] ?? 'DoesNotExist',
        ...(each.values.length > 0 ? { values: [...each.values] } : {}),
      });
    }
  }

  return omitEmpty({ matchLabels, matchExpressions });
}

const boundKinds = ['Node', 'Pod', 'Secret'];

export const createToken: Command = {
  name: 'token',
  use: 'create token SERVICE_ACCOUNT_NAME [options]',
  short: 'Print a new token of a ServiceAccount',
  flags: [
    ...outputFlags,
    flag.array('audience', 'Who should accept the token.'),
    flag.string(
      'bound-object-kind',
      'Bind the token to an object of this kind. Deleting it invalidates the token.',
    ),
    flag.string('bound-object-name', 'The name of the object that the token is bound to.'),
    flag.string('bound-object-uid', 'The UID of the object that the token is bound to.'),
    flag.duration('duration', 'How long the token should last.', { value: '0s' }),
  ],
  *run(k, flags) {
    const name = oneName(k);
    const kind = flags.string('bound-object-kind');
    if (kind === '' && flags.string('bound-object-name') !== '')
      throw new CommandError('--bound-object-name requires --bound-object-kind');
    if (kind !== '' && !boundKinds.includes(kind))
      throw new CommandError(`supported --bound-object-kind values are ${boundKinds.join(', ')}`);
    if (kind !== '' && flags.string('bound-object-name') === '')
      throw new CommandError('--bound-object-name is required if --bound-object-kind is provided');
    if (flags.duration('duration') < 0)
      throw new CommandError('--duration must be greater than or equal to 0');

    const request = {
      apiVersion: 'authentication.k8s.io/v1',
      kind: 'TokenRequest',
      metadata: {},
      spec: {
        audiences: flags.list('audience').length > 0 ? flags.list('audience') : null,
        expirationSeconds:
          flags.duration('duration') > 0 ? flags.duration('duration') / 1000 : null,
        boundObjectRef:
          kind === ''
            ? null
            : {
                kind,
                apiVersion: 'v1',
                name: flags.string('bound-object-name'),
                uid: flags.string('bound-object-uid'),
              },
      },
      status: { token: '', expirationTimestamp: null },
    };
    const path = k.path(mappings.serviceAccounts, k.namespace, name, 'token');
    let answer: TokenRequest;
    try {
      answer = yield* k.call('POST', path, { body: request });
    } catch (error) {
      if (!(error instanceof Error)) throw error;
      throw new CommandError(`failed to create token: ${error.message}`);
    }

    if (answer.status?.token === undefined || answer.status.token === '')
      throw new CommandError('failed to create token: no token in server response');

    const spec = { ...answer.spec, boundObjectRef: answer.spec?.boundObjectRef ?? null };
    if (flags.string('output') !== '') new ResultPrinter(k, true).print({ ...answer, spec }, '');
    else k.line(answer.status.token);
  },
};
