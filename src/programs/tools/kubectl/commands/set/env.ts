// kubectl set env.
import { decodeBase64 } from '#lib/base64.ts';
import { isEnvVarName } from '#api/meta/names.ts';
import type { Task } from '#kernel/task.ts';
import type { Command } from '../../command.ts';
import { CommandError, throwAll } from '../../errors.ts';
import { flag } from '#client/pflag.ts';
import { quote } from '#lang/go/go-text.ts';
import type {
  PodSpec,
  EnvVar,
  EnvVarSource,
  Container,
  ConfigMap,
  Secret,
} from '#api/generated/core-v1.ts';
import type { Kubectl } from '../../kubectl.ts';
import { filesGiven, readStdin } from '../../manifest-files.ts';
import { shared, splitArgs, changeTemplates, matches } from './change-templates.ts';
import { valueAt } from '#lib/value-at.ts';
import { fetchTargets } from '../targets.ts';
import { podSpecPath } from './pod-spec-path.ts';

export const env: Command = {
  name: 'env',
  use: 'set env RESOURCE/NAME KEY_1=VAL_1 ... KEY_N=VAL_N [options]',
  short: "Set or remove the containers' variables",
  flags: [
    ...shared,
    flag.string('containers', 'Only containers with this name; it may end in *.', {
      short: 'c',
      value: '*',
    }),
    flag.array('env', 'A variable, as NAME=value.', { short: 'e' }),
    flag.string('from', 'Take variables from configmap/NAME or secret/NAME.'),
    flag.strings('keys', 'With --from, only these keys.'),
    flag.bool('list', 'Print the variables.'),
    flag.bool('overwrite', 'Replace values that are already set.', { value: 'true' }),
    flag.string('prefix', 'With --from, begin each name with this.'),
    flag.bool('resolve', 'With --list, look up values in ConfigMaps and Secrets.'),
  ],
  *run(k, flags) {
    const split = splitArgs(flags.args);
    const changes = [...split.changes, ...flags.list('env')];
    if (changes.includes('-'))
      changes.splice(
        changes.indexOf('-'),
        1,
        ...(yield* readStdin(k))
          .split('\n')
          .map((line) => line.replace(/#.*/, ''))
          .filter((line) => line.includes('=')),
      );
    if (split.resources.length < 1 && !filesGiven(k))
      throw new CommandError(
        'one or more resources must be specified as <resource> <name> or <resource>/<name>',
      );

    const additions: EnvVar[] = [];
    const removals: string[] = [];
    for (const change of changes) {
      const equals = change.indexOf('=');
      if (equals > 0) {
        const name = change.slice(0, equals);
        const problems = isEnvVarName(name);
        if (problems.length > 0)
          throw new CommandError(`"${name}" is not a valid key name: ${problems.join(';')}`);
        additions.push({ name, value: change.slice(equals + 1) });
      } else if (change.endsWith('-')) removals.push(change.slice(0, -1));
      else
        throw new CommandError(
          `environment variables must be of the form key=value and can only be a single string: ${change}`,
        );
    }

    if (flags.string('from') !== '') additions.push(...(yield* importFrom(k)));

    const pattern = flags.string('containers');
    if (flags.bool('list')) return yield* listEnv(k, split.resources, pattern);
    yield* changeTemplates(k, split.resources, 'env updated', (spec, info) => {
      const containers = spec.containers ?? [];
      const chosen = containers.filter((container) => matches(pattern, container.name));
      if (chosen.length === 0)
        k.warn(
          `${info.mapping.kind}/${info.name} does not have any containers matching ${quote(pattern)}`,
        );
      if (!flags.bool('overwrite')) {
        for (const container of chosen)
          for (const existing of container.env ?? []) {
            if (additions.some((each) => each.name === existing.name))
              throw new CommandError(
                `${info.mapping.resource}/${info.name} '${existing.name}' already has a value (${existing.value}), and --overwrite is false`,
              );
          }
      }

      return {
        ...spec,
        containers: containers.map((container) =>
          matches(pattern, container.name) ? withEnv(container, additions, removals) : container,
        ),
      };
    });
  },
};

function withEnv(
  container: Container,
  additions: readonly EnvVar[],
  removals: readonly string[],
): Container {
  let list = (container.env ?? [])
    .filter((each) => !removals.includes(each.name))
    .map((each) => additions.find((added) => added.name === each.name) ?? each);
  for (const added of additions)
    if (!list.some((each) => each.name === added.name)) list = [...list, added];
  if (list.length === 0) {
    const { env: _, ...rest } = container;
    return rest;
  }

  return { ...container, env: list };
}

function* importFrom(k: Kubectl): Task<EnvVar[]> {
  const [type = '', name = ''] = k.flags.string('from').split('/');
  const mapping = yield* k.discovery.find(type);
  const object: ConfigMap | Secret = yield* k.call('GET', k.path(mapping, k.namespace, name));
  const keys = k.flags.list('keys');
  if (mapping.kind !== 'Secret' && mapping.kind !== 'ConfigMap')
    throw new CommandError('unsupported resource specified in --from');

  const ref = mapping.kind === 'Secret' ? 'secretKeyRef' : 'configMapKeyRef';
  return Object.keys(object.data ?? {})
    .sort()
    .filter((key) => keys.length === 0 || keys.includes(key))
    .map((key) => {
      const variable = key.toUpperCase().replace(/[^A-Z0-9_]/g, '_');
      if (variable !== key) k.warn(`key ${key} transferred to ${variable}`);
      return { name: k.flags.string('prefix') + variable, valueFrom: { [ref]: { name, key } } };
    });
}

function* listEnv(k: Kubectl, resources: readonly string[], pattern: string): Task<void> {
  const { infos, errors } = yield* fetchTargets(k, resources, { keepGoing: true });
  for (const info of infos) {
    const path = podSpecPath(info.object);
    const spec =
      path === undefined ? undefined : (valueAt(info.object, path) as PodSpec | undefined);

    for (const container of [...(spec?.containers ?? []), ...(spec?.initContainers ?? [])]) {
      if (!matches(pattern, container.name)) continue;
      k.line(`# ${info.mapping.kind} ${info.name}, container ${container.name}`);

      const unresolved: string[] = [];
      for (const each of container.env ?? []) {
        if (each.valueFrom === undefined) k.line(`${each.name}=${each.value ?? ''}`);
        else if (
          k.flags.bool('resolve') &&
          each.valueFrom.fieldRef === undefined &&
          each.valueFrom.resourceFieldRef === undefined
        )
          k.line(`${each.name}=${yield* resolveRef(k, each.valueFrom)}`);
        else {
          k.line(`# ${each.name} from ${refText(each.valueFrom)}`);
          if (k.flags.bool('resolve'))
            unresolved.push(
              `error retrieving reference for ${each.name}: unsupported fieldPath: ${each.valueFrom.fieldRef?.fieldPath ?? ''}`,
            );
        }
      }

      for (const line of unresolved) k.err(line);
    }
  }

  throwAll(errors);
}

function refText(from: EnvVarSource): string {
  if (from.configMapKeyRef !== undefined)
    return `configmap ${from.configMapKeyRef.name}, key ${from.configMapKeyRef.key}`;
  if (from.secretKeyRef !== undefined)
    return `secret ${from.secretKeyRef.name}, key ${from.secretKeyRef.key}`;
  if (from.fieldRef !== undefined) return `field path ${from.fieldRef.fieldPath}`;
  return `resource ${from.resourceFieldRef?.resource ?? ''}`;
}

function* resolveRef(k: Kubectl, from: EnvVarSource): Task<string> {
  const ref = from.configMapKeyRef ?? from.secretKeyRef;
  if (ref === undefined) return '';

  const mapping = yield* k.discovery.find(
    from.configMapKeyRef === undefined ? 'secrets' : 'configmaps',
  );
  const object: ConfigMap | Secret = yield* k.call('GET', k.path(mapping, k.namespace, ref.name));
  const value = object.data?.[ref.key] ?? '';
  return from.configMapKeyRef === undefined ? (decodeBase64(value) ?? '') : value;
}
