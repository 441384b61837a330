// Faults between two workers. The map has no edge between them that could show one.
import { defineTexts } from '#text/text.ts';
import { shortMachine } from '#scene/record/names.ts';
import type { FaultRecord } from '#scene/record/records.ts';
import { useSay } from '../../../i18n/say.ts';
import { useScene } from '../../../store/hooks/use-page.ts';
import { bottom, pathOf, rounded } from '../layout/geometry.ts';
import { useLayout } from '../map-context.ts';
import css from '../map.module.css';
import { machinesOf, sidesOf } from '#scene/record/network-rules.ts';

const texts = defineTexts('map.link', {
  cut: '{{ends}} cut',
  slow: '{{ends}} slow',
  lossy: '{{ends}} lossy',
});

export function WorkerLinks() {
  return [...useScene((scene) => scene.faults).values()]
    .filter(({ rule }) => sidesOf(rule).flat().length === 2)
    .map(({ id, rule }) => <WorkerLink key={id} rule={rule} />);
}

function WorkerLink({ rule }: Pick<FaultRecord, 'rule'>) {
  const say = useSay();
  const { columns, width, height } = useLayout();
  const { kind } = rule;
  const names = machinesOf(rule);
  const [left, right] = columns.filter(({ machines }) =>
    machines.some((name) => names.includes(name)),
  );
  if (left === undefined || right === undefined) return null;

  // The line runs below the workers, because the API's edges arrive from above.
  const [startX, endX, y] = [left.x + left.w / 2, right.x + right.w / 2, bottom(left)];
  const line = rounded([
    { x: startX, y: y - 10 },
    { x: startX, y: y + 4 },
    { x: endX, y: y + 4 },
    { x: endX, y: y - 10 },
  ]);

  return (
    <>
      <svg className={css.lines} width={width} height={height} aria-hidden="true">
        <path className={css.faultyLink} d={pathOf(line)} />
      </svg>
      <span
        className={css.linkLabel}
        style={{ left: (startX + endX) / 2, top: y - 2 }}
        data-link-fault={kind}
      >
        {say(texts[kind]({ ends: names.map(shortMachine).join('–') }))}
      </span>
    </>
  );
}
