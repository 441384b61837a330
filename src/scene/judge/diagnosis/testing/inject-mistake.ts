// Injects one common mistake, chosen by a seed, into a third-party application.
import type { Service } from '#api/generated/core-v1.ts';
import type { ApiObject } from '#api/meta/object.ts';
import { createRandom } from '#kernel/random.ts';
import { referencesOf, templateFields, withValue, type Field } from '../../../model/relations.ts';
import { valueAt } from '#lib/value-at.ts';

interface Change {
  readonly field: Field;
  readonly value: unknown;
}

/** Swaps the last two letters, or doubles the last. */
const misspell = (word: string): string =>
  word.at(-1) === word.at(-2)
    ? word + word.slice(-1)
    : word.replace(/(\w)(\w)$/, '$2$1').replace(word, `${word}s`);

const inPod =
  (path: Field, value: unknown) =>
  ({ kind }: ApiObject): readonly Change[] =>
    /^(Deployment|StatefulSet)$/.test(kind)
      ? [{ field: [...(templateFields[kind] ?? []), 'spec', ...path], value }]
      : [];

function inService(change: (spec: NonNullable<Service['spec']>) => readonly Change[]) {
  return (object: ApiObject): readonly Change[] => {
    const { spec } = object as Service;
    const isUsual =
      object.kind === 'Service' && spec?.selector !== undefined && spec.clusterIP !== 'None';

    return isUsual && spec.ports?.length === 1 ? change(spec) : [];
  };
}

const first = ['containers', 0];

/** Each function returns the places in an object where that mistake can be injected. */
const mistakes: Readonly<Record<string, (object: ApiObject) => readonly Change[]>> = {
  'a misspelt selector': inService(({ selector = {} }) =>
    Object.entries(selector).map(([key, value]) => ({
      field: ['spec', 'selector', key],
      value: misspell(value),
    })),
  ),
  'a wrong target port': inService(() => [
    { field: ['spec', 'ports', 0, 'targetPort'], value: 8123 },
  ]),
  'a wrong protocol': inService(() => [{ field: ['spec', 'ports', 0, 'protocol'], value: 'UDP' }]),
  'a misspelt reference': (object) =>
    referencesOf(object)
      .filter(({ field, beside }) => field.includes('template') && beside.optional !== true)
      .map(({ field }) => ({ field, value: misspell(String(valueAt(object, field))) })),
  'a misspelt key': (object) =>
    referencesOf(object).flatMap(({ field, beside: { key, optional } }) =>
      key === undefined || optional === true
        ? []
        : { field: [...field.slice(0, -1), 'key'], value: misspell(key) },
    ),
  'memory in thousandths': inPod([...first, 'resources'], { limits: { memory: '256m' } }),
  'CPU without its unit': inPod([...first, 'resources'], { requests: { cpu: '250' } }),
  'a label that no node has': inPod(['nodeSelector'], { disktype: 'ssd' }),
  'a probe on another port': inPod([...first, 'livenessProbe'], { tcpSocket: { port: 8123 } }),
  'an image in capitals': inPod([...first, 'image'], 'MyApp:1.0'),
};

/** Returns the modified objects and a description of the mistake. Throws if no mistake applies. */
export function injectMistake(objects: readonly ApiObject[], seed: number) {
  const random = createRandom(seed, objects.map(({ metadata }) => metadata.name).join());
  const kinds = Object.entries(mistakes)
    .map(([name, find]) =>
      objects.flatMap((object) => find(object).map((change) => ({ name, object, ...change }))),
    )
    .filter((places) => places.length > 0);
  const places = kinds[random.below(kinds.length)] ?? [];
  const chosen = places[random.below(places.length)];
  if (chosen === undefined) throw new Error('no usual mistake fits this application');

  const { name, object, field, value } = chosen;
  return {
    objects: objects.map((each) => (each === object ? withValue(each, field, value) : each)),
    description: `${name}: ${object.kind} ${object.metadata.name}, ${field.join('.')} = ${JSON.stringify(value)}`,
  };
}
