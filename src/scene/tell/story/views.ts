// An explainer names a view, and the step's record fills in what it draws.
import type { Pod } from '#api/generated/core-v1.ts';
import type { Subject } from '../../model/closeups/close-up.ts';
import { parseRef, type Ref } from '../../model/catalog.ts';
import { hasType, type Effect } from '../../judge/effects/effect.ts';

/** The fields in which a subject names its object, or the write to it. */
type Naming = 'ref' | 'pod' | 'node' | 'key' | 'event' | 'actor';
type Unnamed<Each> = Each extends unknown
  ? Omit<Each, Naming> & { readonly [Field in Naming]?: never }
  : never;

/**
 * How to draw a step: a close-up's name, with its options if it has any. It can't name an object or
 * a moment, because those are the step's own.
 */
export type View = Unnamed<Subject> | Extract<Subject['name'], ObjectView>;
type ObjectView =
  | 'access'
  | 'change'
  | 'choice'
  | 'config'
  | 'life'
  | 'loop'
  | 'match'
  | 'rollout'
  | 'scaling'
  | 'service'
  | 'start'
  | 'volume';

export const nameOfView = (view: View): Subject['name'] =>
  typeof view === 'string' ? view : view.name;

const keyOfPod = ({ metadata }: Pod): string => `${metadata.namespace}/${metadata.name}`;

/** The view of `object`. `record` is the effect that the step tells, if it has one. */
export function subjectOf(given: View, object: Ref, record?: Effect): Subject | undefined {
  const view = (typeof given === 'string' ? { name: given } : given) as Unnamed<Subject>;
  const { kind, namespace, name } = parseRef(object);
  const pod = `${namespace}/${name}`;

  // These draw data that the step brings along, such as a call, a list or a user.
  if ('call' in view || 'objects' in view || 'requester' in view) return view as Subject;

  switch (view.name) {
    case 'change':
      return record && hasType(record, 'write')
        ? { ...view, key: record.data.key, event: record.event, actor: record.actor }
        : undefined;
    case 'choice':
    case 'life':
    case 'path':
    case 'start':
      return kind === 'Pod' ? ({ ...view, pod } as Subject) : undefined;
    case 'clocks':
      return { ...view, node: name };
    case 'config':
      return { ...view, ref: object, ...(record?.pod && { pod: keyOfPod(record.pod) }) };
    case 'access':
    case 'loop':
    case 'match':
    case 'rollout':
    case 'scaling':
    case 'service':
    case 'shutdown':
    case 'volume':
      return { ...view, ref: object };
    default:
      return view;
  }
}
