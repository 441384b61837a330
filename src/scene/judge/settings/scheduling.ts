// The fields by which the scheduler's filters ruled out nodes, according to its own message.
import { defineTexts } from '#text/text.ts';
import { toleratesTaint } from '#api/core/tolerations.ts';
import type { Node, Pod, PodSpec } from '#api/generated/core-v1.ts';
import { valueAt } from '#lib/value-at.ts';
import type { Field } from '../../model/relations.ts';
import { quote, type Setting, type Source } from './setting.ts';

const texts = defineTexts('setting.scheduling', {
  rulesOut: '`{{setting}}` rules out {{count, node|nodes}}.',
  defaultRulesOut: 'A LimitRange added `{{setting}}`, which rules out {{count, node|nodes}}.',
  tolerates: 'Its toleration for `{{taint}}` lets it use the tainted node {{node, machine}}.',
  partRulesOut: '`{{parent}}` with `{{setting}}` rules out {{count, node|nodes}}.',
});

const required = 'requiredDuringSchedulingIgnoredDuringExecution';

/** The fields of a pod's spec that a filter reads. `match` is its reason in the message. */
type FindFields = (spec: PodSpec, match: RegExpExecArray) => readonly Field[];

const nodeLabels: FindFields = ({ nodeSelector, affinity }) => [
  ...(nodeSelector === undefined ? [] : [['nodeSelector']]),
  ...(affinity?.nodeAffinity?.[required]?.nodeSelectorTerms ?? []).map((term, index) => [
    ...['affinity', 'nodeAffinity', required, 'nodeSelectorTerms', index],
    term.matchExpressions === undefined ? 'matchFields' : 'matchExpressions',
  ]),
];

const podTerms =
  (kind: 'podAffinity' | 'podAntiAffinity'): FindFields =>
  ({ affinity }) =>
    (affinity?.[kind]?.[required] ?? []).map((_, at) => [
      'affinity',
      kind,
      required,
      at,
      'topologyKey',
    ]);

const spread: FindFields = ({ topologySpreadConstraints = [] }, [, , isUnlabeled]) =>
  topologySpreadConstraints.flatMap(({ whenUnsatisfiable }, index) =>
    whenUnsatisfiable === 'DoNotSchedule'
      ? [['topologySpreadConstraints', index, isUnlabeled ? 'topologyKey' : 'maxSkew']]
      : [],
  );

const hostPorts: FindFields = ({ containers }) =>
  containers.flatMap(({ ports = [] }, index) =>
    ports.flatMap(({ hostPort }, at) =>
      hostPort ? [['containers', index, 'ports', at, 'hostPort']] : [],
    ),
  );

const requests: FindFields = (spec, [, , resource = '']) =>
  (['initContainers', 'containers'] as const).flatMap((list) =>
    (spec[list] ?? []).flatMap(({ resources }, index) =>
      resources?.requests?.[resource] ? [[list, index, 'resources', 'requests', resource]] : [],
    ),
  );

const claims: FindFields = ({ volumes = [] }) =>
  volumes.flatMap(({ persistentVolumeClaim }, index) =>
    persistentVolumeClaim ? [['volumes', index, 'persistentVolumeClaim', 'claimName']] : [],
  );

const filters: readonly (readonly [reason: RegExp, find: FindFields])[] = [
  [/^(\d+) node\(s\) didn't match Pod's node affinity/, nodeLabels],
  [/^(\d+) node\(s\) didn't match pod affinity/, podTerms('podAffinity')],
  [/^(\d+) node\(s\) didn't match pod anti-affinity/, podTerms('podAntiAffinity')],
  [/^(\d+) node\(s\) didn't match pod topology spread constraints( \(missing)?/, spread],
  [/^(\d+) node\(s\) didn't have free ports/, hostPorts],
  [/^(\d+) node\(s\) .*volume('s)? node affinity/i, claims],
  [/^(\d+) Insufficient (\S*[^\s.])/, requests],
];

/** Admission notes the requests that it has filled in, as `cpu, memory request for container app`. */
function isFromLimitRange(
  { metadata, spec }: Pod,
  [list, index, , kind, resource]: Field,
): boolean {
  const notes = metadata.annotations?.['kubernetes.io/limit-ranger']?.split(/[:;] /) ?? [];
  const name = valueAt(spec, [list ?? '', index ?? '', 'name']);

  return (
    kind === 'requests' &&
    notes.some(
      (note) =>
        note.includes(' request for ') &&
        note.endsWith(` ${name}`) &&
        note.split(/,? /).includes(String(resource)),
    )
  );
}

/** The message doesn't say which of a filter's fields failed, so only a filter's sole field is named. */
export function ofUnschedulable(source: Source<Pod>, message: string): Setting[] {
  const reasons = message.replace(/preemption:.*/, '').split(/[:,] /);

  return reasons.flatMap((reason) =>
    filters.flatMap(([pattern, find]) => {
      const match = pattern.exec(reason);
      const [field, ...others] = match === null ? [] : find(source.object.spec, match);
      if (field === undefined || others.length > 0) return [];

      const count = Number(match?.[1]);
      const parent = String(field[0] === 'affinity' ? field[1] : field[0]);
      const isPart = /Affinity$|Constraints$/.test(parent);
      const whole = isFromLimitRange(source.object, field) ? texts.defaultRulesOut : texts.rulesOut;
      return quote(source, ['spec', ...field], (params) =>
        isPart ? texts.partRulesOut({ ...params, parent, count }) : whole({ ...params, count }),
      );
    }),
  );
}

/** The toleration without which one of these nodes, which passed the filters, would have been ruled out. */
export function ofToleration(source: Source<Pod>, feasible: readonly Node[]): Setting[] {
  const { tolerations = [] } = source.object.spec;

  for (const { metadata, spec } of feasible)
    for (const taint of spec?.taints ?? []) {
      const index = tolerations.findIndex((each) => toleratesTaint(each, taint));
      // Admission adds the tolerations for a node's health, so they have no line in the manifest.
      const isOwn = !taint.key.startsWith('node.kubernetes.io/');
      if (index < 0 || !isOwn || taint.effect === 'PreferNoSchedule') continue;

      const params = { taint: taint.key, node: metadata.name };
      return [quote(source, ['spec', 'tolerations', index], () => texts.tolerates(params))];
    }

  return [];
}
