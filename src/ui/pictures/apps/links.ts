// Describes a node's connections as text, for the inspector and screen readers.
import { parseRef, type Ref } from '#scene/model/catalog.ts';
import type { AppGraph, Wire } from '#scene/model/apps/graph.ts';
import type { Say } from '../../i18n/say.ts';
import { appsLabels } from '../../labels/apps.ts';

/**
 * One line for each connection to or from `ref`, with its requests per second and the policies that
 * drop them.
 */
export function describeLinks(
  say: Say,
  { spaces, rates, dropped }: Pick<AppGraph, 'spaces' | 'rates' | 'dropped'>,
  ref: Ref,
): string[] {
  const nameOf = (end: Ref): string => {
    const { kind, namespace, name } = parseRef(end);
    if (kind === 'Visitors') return say(appsLabels['visitors.title']());
    return namespace === parseRef(ref).namespace
      ? `${kind} ${name}`
      : `${kind} ${namespace}/${name}`;
  };

  const describe = ({ id, from, to, kind, label }: Wire): string | [] => {
    if (kind === 'near') return [];

    const { sent = 0, failed = 0 } = rates[id] ?? {};
    const leaving = say(
      appsLabels[`link.to.${to.endsWith('#pods') ? 'nothing' : kind}`]({ name: nameOf(to) }),
    );

    return [
      from === ref ? leaving : say(appsLabels[`link.from.${kind}`]({ name: nameOf(from) })),
      label,
      sent > 0 &&
        say(appsLabels[failed > 0 ? 'link.failing' : 'link.rate']({ rate: +sent.toFixed(1) })),
      dropped[id] !== undefined &&
        say(appsLabels['link.dropped']({ policies: dropped[id].policies.join(', ') })),
    ]
      .filter(Boolean)
      .join(' · ');
  };

  const wires = spaces.flatMap((space) => space.wires);
  return [
    ...wires.filter(({ to }) => to === ref),
    ...wires.filter(({ from }) => from === ref),
  ].flatMap(describe);
}
