// Exports the objects that the user created as a manifest that another cluster will accept.
import { definedFields, omitEmpty } from '#lib/defined-fields.ts';
import type { ApiObject } from '#api/meta/object.ts';
import { printYaml } from '#lang/yaml/print-yaml.ts';

const lastApplied = 'kubectl.kubernetes.io/last-applied-configuration';
/** The field managers of the commands that create objects. */
const creators = /^(helm|kubectl(-(create|client-side-apply|run|expose|autoscale|replace))?)$/;
/** Other objects depend on these kinds. */
const firstKinds = ['Namespace', 'CustomResourceDefinition'];

export const isMadeByHand = ({ metadata }: ApiObject): boolean =>
  metadata.ownerReferences === undefined &&
  metadata.managedFields?.some(({ manager }) => creators.test(manager ?? '')) === true;

type Fields = Readonly<Record<string, unknown>>;
const without = (fields: object, ...names: readonly string[]): Fields =>
  Object.fromEntries(Object.entries(fields).filter(([name]) => !names.includes(name)));

/** Removes the fields that this cluster assigned, because another cluster must assign its own. */
function cleanSpec(kind: string, spec: Fields): Fields {
  if (kind === 'Service')
    return spec['clusterIP'] === 'None' ? spec : without(spec, 'clusterIP', 'clusterIPs');
  if (kind === 'Pod') return without(spec, 'nodeName');
  if (kind === 'PersistentVolumeClaim') return without(spec, 'volumeName');
  if (kind === 'PersistentVolume') return without(spec, 'claimRef');
  if (kind !== 'Job' || spec['manualSelector'] === true) return spec;

  // A Job's selector and its pods' labels contain its uid.
  const template = spec['template'] as { readonly metadata?: { readonly labels?: Fields } };
  const labels = without(
    template.metadata?.labels ?? {},
    'controller-uid',
    'batch.kubernetes.io/controller-uid',
  );

  return {
    ...without(spec, 'selector'),
    template: { ...template, metadata: { ...template.metadata, labels } },
  };
}

function clean(object: ApiObject & { readonly spec?: Fields }): Fields {
  const { name, namespace, labels, annotations = {} } = object.metadata;
  const own = Object.entries(annotations).filter(
    ([key]) =>
      key !== lastApplied && !/^(deployment|pv|volume(\.beta)?)\.kubernetes\.io\//.test(key),
  );

  return {
    ...without(object, 'status'),
    metadata: omitEmpty({ name, namespace, labels, annotations: Object.fromEntries(own) }),
    ...definedFields({ spec: object.spec && cleanSpec(object.kind, object.spec) }),
  };
}

export function cleanManifest(objects: readonly ApiObject[]): string {
  const isFirst = ({ kind }: ApiObject): number => Number(firstKinds.includes(kind));
  const own = objects.filter(isMadeByHand).toSorted((a, b) => isFirst(b) - isFirst(a));
  return own.map((object) => printYaml(clean(object))).join('---\n');
}
