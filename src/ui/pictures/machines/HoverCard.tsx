// The hover card. For a connection or dot it shows the sender, receiver, identity and message.
import { Fragment, useEffect, useState } from 'react';
import { jobOf } from '#scene/well-known.ts';
import { useTranslation } from '../../i18n/translate.ts';
import { parseElementId, type SelectableId } from '../../store/view-store.ts';
import type { Place } from '../../store/types.ts';
import { wiresBeside } from './WireLayer.tsx';
import { useView, useScene } from '../../store/use-page.ts';
import css from './canvas.module.css';

export function HoverCard() {
  // An open menu hides the hover card.
  const hover = useView((view) =>
    view.menu === undefined && view.hover?.elementId !== view.selected ? view.hover : undefined,
  );
  if (hover === undefined) return null;

  const { table, rest } = parseElementId(hover.elementId);
  return (
    <div
      className={css.hover}
      data-side={hover.x > 480 ? 'left' : 'right'}
      data-above={hover.y > 360}
      style={{ '--x': `${hover.x}px`, '--y': `${hover.y}px` } as React.CSSProperties}
      role="tooltip"
    >
      {table === 'wire' && <WireText id={hover.elementId} />}
      {table === 'pod' && <PodText id={hover.elementId} key={rest} />}
      {table === 'machine' && <MachineText name={rest} key={rest} />}
    </div>
  );
}

const where = (place: Place) => `${place.process} · ${place.machine}`;

const mostWires = 3;

function WireText({ id }: { readonly id: SelectableId }) {
  const { t } = useTranslation();
  const all = useScene((scene) => scene.wires);
  const named = all.get(id);
  const wires = named === undefined ? [] : wiresBeside(all.values(), named);
  return (
    <>
      {wires.slice(0, mostWires).map((wire) => (
        <Fragment key={wire.id}>
          <strong>{t('wire.label', { from: where(wire.from), to: where(wire.to) })}</strong>
          <span>
            {wire.identity === ''
              ? t('wire.anonymous')
              : t('wire.identity', { identity: wire.identity })}
          </span>
          <span>{t(`family.${wire.family}`)}</span>
        </Fragment>
      ))}
      {wires.length > mostWires && (
        <span>{t('wire.more', { count: wires.length - mostWires })}</span>
      )}
    </>
  );
}

/** Becomes true after a short delay, so that passing the pointer over something shows nothing. */
function useLingering(): boolean {
  const [late, setLate] = useState(false);
  useEffect(() => {
    const timer = setTimeout(() => setLate(true), 280);
    return () => clearTimeout(timer);
  }, []);

  return late;
}

function MachineText({ name }: { readonly name: string }) {
  const { t } = useTranslation();
  const machine = useScene((scene) => scene.machines.get(name));
  const late = useLingering();
  if (machine === undefined || !late) return null;

  return (
    <>
      <strong>
        {t(`role.${jobOf(machine)}`)} {machine.name} · {machine.address}
      </strong>
      {machine.zone !== '' && <span>{t('machine.zone', { zone: machine.zone })}</span>}
    </>
  );
}

function PodText({ id }: { readonly id: SelectableId }) {
  const { t } = useTranslation();
  const pod = useScene((scene) => scene.pods.get(id));
  const late = useLingering();
  if (pod === undefined || !late) return null;
  return (
    <>
      <strong>
        {pod.namespace}/{pod.name}
      </strong>
      <span>
        {pod.status} · {pod.readyContainers}/{pod.totalContainers}
        {pod.ip === '' ? '' : ` · ${pod.ip}`}
      </span>
      <span>
        {pod.containers.map((container) => container.image).join(', ')}
        {pod.restarts > 0 ? ` · ${t('inspector.restarts')} ${pod.restarts}` : ''}
      </span>
    </>
  );
}
