// On a phone, the picture shows one workload. This component selects it and links to the others.
import { useMemo, useState } from 'react';
import { ChevronLeft, ChevronRight } from 'lucide-react';
import type { Ref } from '#scene/model/catalog.ts';
import type { Space } from '#scene/model/apps/graph.ts';
import { useSay } from '../../i18n/say.ts';
import { IconButton } from '../../design/Button.tsx';
import { refsOn, type Marks } from './marks.ts';
import { orderWorkloads, workloadBehind } from './neighbors.ts';
import { appsLabels } from '../../labels/apps.ts';
import css from './apps.module.css';

/** Chooses the workload to show on a phone, following the story's step and the selection. */
export function useFocus(spaces: readonly Space[], { highlighted, selected, trouble }: Marks) {
  const order = useMemo(() => orderWorkloads(spaces), [spaces]);
  const [turned, turnTo] = useState<Ref>();
  const behindLit = [...(highlighted ?? [])].reverse().map((ref) => workloadBehind(spaces, ref));
  const named =
    behindLit.map((ref) => order.find(({ card }) => refsOn(card).includes(ref))).find(Boolean) ??
    order.find(({ card }) => card.id === selected);
  if (named !== undefined && named.card.ref !== turned) turnTo(named.card.ref);

  const focus =
    order.find(({ card }) => card.ref === turned) ??
    order.find(({ card }) => trouble.has(card.ref)) ??
    order[0];

  return { order, focus, turnTo };
}

export function Pager({ order, focus, turnTo }: ReturnType<typeof useFocus>) {
  const say = useSay();
  const at = order.findIndex((each) => each === focus);
  const turnBy = (step: number) => turnTo(order.at((at + step) % order.length)?.card.ref);
  return (
    <div className={css.pager} data-repeats>
      <IconButton label={say(appsLabels.previous())} onClick={() => turnBy(-1)}>
        <ChevronLeft size={18} />
      </IconButton>
      {order.some(({ space }) => space !== focus?.space) && `${focus?.space.name} · `}
      {say(appsLabels.count({ ready: at + 1, wanted: order.length }))}
      <IconButton label={say(appsLabels.following())} onClick={() => turnBy(1)}>
        <ChevronRight size={18} />
      </IconButton>
    </div>
  );
}
