// Marks the nodes on which a NetworkPolicy has just dropped a packet, and names the policy.
import { X } from 'lucide-react';
import type { MachineRecord } from '#scene/records.ts';
import { useTranslation } from '../../i18n/translate.ts';
import { useGraphLayout } from './layout-context.ts';
import { useScene, useRun } from '../../store/use-page.ts';
import css from './canvas.module.css';

/** The duration, in virtual time. It's longer than most clients' timeouts. */
const shownMs = 15_000;
const maxMarks = 12;

type Dropped = NonNullable<MachineRecord['dropped']> & { readonly machine: string };

/** Labels are wider than many nodes, so only the latest drop gets one. The others get a cross. */
export function DropLayer() {
  const machines = useScene((scene) => scene.machines);
  const drops = [...machines.values()]
    .flatMap(({ name, dropped }) => (dropped === undefined ? [] : [{ ...dropped, machine: name }]))
    .sort((a, b) => a.atMs - b.atMs)
    .slice(-maxMarks);

  return drops.map((each) => (
    <Drop key={each.machine} dropped={each} hasLabel={each === drops.at(-1)} />
  ));
}

function Drop({ dropped, hasLabel }: { readonly dropped: Dropped; readonly hasLabel: boolean }) {
  const { t } = useTranslation('picture');
  const { boxes, width } = useGraphLayout();
  // The marker belongs to the command that caused it, and disappears on the next command.
  const isRecent = useRun(
    ({ nowMs, moments }) =>
      nowMs < dropped.atMs + shownMs &&
      !moments.some(
        ({ lane, atMs }) => lane === 'input' && atMs > dropped.atMs + 1000 && atMs <= nowMs,
      ),
  );
  const box = boxes.get(dropped.machine);
  if (!isRecent || box === undefined) return null;

  const middle = box.x + box.w / 2;
  const policies = dropped.policies
    .map((policy) => policy.slice(policy.indexOf('/') + 1))
    .join(', ');
  // Shift the label according to its position, so that it stays inside the picture and still points
  // at its node.
  const share = hasLabel ? `${(100 * middle) / width}%` : '50%';
  return (
    <div
      className={css.drop}
      data-drop={box.name}
      style={{ left: middle, top: box.y, '--share': share } as React.CSSProperties}
    >
      {hasLabel ? t('dropped', { policies }) : <X size={14} aria-hidden />}
    </div>
  );
}
