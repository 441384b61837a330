// Draws the connections under the machines, and their faults. A network partition is drawn between
// the two groups that it separates.
import { memo, useMemo } from 'react';
import type { FaultRecord, WireRecord } from '#scene/records.ts';
import { useTranslation } from '../../i18n/translate.ts';
import { useGraphLayout } from './layout-context.ts';
import { cutSide, isPartition } from './looks.ts';
import { along, cutLines, packetLegs, toPath, wiresOf } from './routes.ts';
import { selects } from '#scene/impact.ts';
import { useScene, useView } from '../../store/use-page.ts';
import css from './canvas.module.css';

/** The fault between two machines, if any. */
export function faultBetween(
  faults: Iterable<FaultRecord>,
  a: string,
  b: string,
): FaultRecord | undefined {
  for (const fault of faults) {
    const side = (names: readonly string[], machine: string) =>
      names.includes(machine) || names.includes('*');
    const { from, to } = fault.rule;
    if ((side(from, a) && side(to, b)) || (side(from, b) && side(to, a))) return fault;
  }

  return undefined;
}

const pair = (a: string, b: string) => (a < b ? `${a} ${b}` : `${b} ${a}`);

/** The open connections represented by the wire between two machines, with `wire` first. */
export function wiresBeside(all: Iterable<WireRecord>, wire: WireRecord): readonly WireRecord[] {
  const between = ({ from, to }: WireRecord) => pair(from.machine, to.machine);
  return [wire, ...[...all].filter((each) => each !== wire && between(each) === between(wire))];
}

/** Picks one open connection for each pair of machines. Its id identifies the wire between them. */
function namedWires(wires: Iterable<WireRecord>): ReadonlyMap<string, string> {
  const named = new Map<string, string>();
  for (const { id, from, to } of wires) {
    const key = pair(from.machine, to.machine);
    if (!named.has(key)) named.set(key, id);
  }

  return named;
}

export const WireLayer = memo(function WireLayer() {
  const { t } = useTranslation();
  const layout = useGraphLayout();
  const wires = useScene((scene) => scene.wires);
  const faults = useScene((scene) => scene.faults);
  const machines = useScene((scene) => scene.machines);
  const selected = useView((view) => view.selected);
  const way = useView((view) => view.packetPath);
  const lines = useMemo(() => wiresOf(layout), [layout]);
  const named = useMemo(() => namedWires(wires.values()), [wires]);
  const cuts = useMemo(
    () =>
      [...faults.values()].filter(isPartition).flatMap((fault) => cutLines(layout, cutSide(fault))),
    [faults, layout],
  );
  const legs = packetLegs(
    layout,
    way.map(({ machine }) => machine),
  );

  return (
    <svg
      width={layout.width}
      height={layout.height}
      className={css.wires}
      aria-label={t('canvas.network')}
      role="img"
    >
      {lines.map(({ from, to, path, points, isQuiet }) => {
        const id = named.get(pair(from, to));
        const fault = from === to ? undefined : faultBetween(faults.values(), from, to);
        const isOff = machines.get(from)?.on === false || machines.get(to)?.on === false;
        const middle = along(points.slice(-2), 0.5);
        return (
          <g
            key={`${from} ${to}`}
            className={css.wire}
            data-thing={id}
            data-fault={fault?.rule.kind}
            data-off={isOff}
            data-quiet={isQuiet === true && fault === undefined}
            data-chosen={selected !== undefined && selected === id}
          >
            <path d={path} />
            {id !== undefined && <path d={path} className={css.wireHit} />}
            {fault !== undefined && fault.rule.kind !== 'cut' && (
              <circle cx={middle.x} cy={middle.y} r="5" />
            )}
          </g>
        );
      })}
      {legs.map(({ path, points }, at) => {
        const back = along(points, 1).y > layout.gap.y + 18 ? -9 : 9;
        return <path key={at} d={`${path}m-6 ${back}l6 ${-back}l6 ${back}`} className={css.way} />;
      })}
      {selected?.startsWith('object:/services/') === true && <ServiceWays id={selected} />}
      {cuts.map(([a, b]) => (
        <path key={`${a.x} ${a.y} ${b.x} ${b.y}`} d={toPath([a, b])} className={css.cutLine} />
      ))}
    </svg>
  );
});

/**
 * Draws a Service's address as one line below the nodes, with a branch to each node that runs one
 * of its ready pods.
 */
function ServiceWays({ id }: { readonly id: string }) {
  const { boxes } = useGraphLayout();
  const service = useScene((scene) => scene.objects.get(id));
  const podsByNode = useScene((scene) => scene.podsByNode);
  const ends = [...boxes.values()]
    .filter(({ name }) =>
      podsByNode.get(name)?.some((pod) => pod.mark === 'ready' && selects(service, pod)),
    )
    .map(({ x, y, w, h }) => ({ x: x + w / 2, y: y + h }));
  const y = Math.max(0, ...ends.map((end) => end.y)) + 10;
  if (ends.length === 0) return null;
  return (
    <g className={css.way} data-service-way>
      <path d={ends.map((end) => toPath([{ x: 12, y }, { x: end.x, y }, end])).join('')} />
      <text x={12} y={y + 18}>
        {service?.summary}
      </text>
    </g>
  );
}
