// A steady line for each connection that a client keeps open, along the route that its dot took.
import { callAlong } from '#scene/model/causes/call.ts';
import { usePage, useScene } from '../../../store/hooks/use-page.ts';
import { pathOf } from '../layout/geometry.ts';
import { isScrolledAway } from '../layout/scrolling.ts';
import { useLayout } from '../map-context.ts';
import { endsOf, markOf, routeOfCall } from './routes.ts';
import css from '../map.module.css';

/** `scrollY` is how far the rows are scrolled. */
export function KeptConnections({ scrollY }: { readonly scrollY: number }) {
  const { scene } = usePage();
  const layout = useLayout();
  const connections = useScene((state) => state.connections);
  if (connections.size === 0) return null;

  // Only the pods of rows that aren't folded into their namespace get a line.
  const pods = layout.rows.flatMap(({ row, heading }) => (heading ? [] : row.pods));
  const lines = [...connections.values()].flatMap(({ from, remote, path, stuckSinceMs }) => {
    const call = { ...callAlong(0, from, remote, path), failure: undefined };
    const ends = endsOf(call, pods);
    const { caller, callee } = ends;
    const hasStart = caller !== undefined || from.process.startsWith('traffic/');
    if (!hasStart || markOf(layout, callee) === undefined || scene.hidden?.hasCall(call)) return [];
    if (isScrolledAway(layout, scrollY, [caller, callee])) return [];

    const line = routeOfCall(layout, ends, scrollY);
    return line ? { line, pod: callee?.name, isStuck: stuckSinceMs !== undefined } : [];
  });
  // A pool's connections to one pod share a line.
  const byPath = new Map(lines.map((each) => [pathOf(each.line), each]));

  return (
    <svg className={css.kept} width={layout.width} height={layout.height} aria-hidden="true">
      {[...byPath].map(([path, { line, pod, isStuck }]) => (
        <g key={path} data-kept-connection={pod} data-stuck={isStuck}>
          <path d={path} />
          {[line[0], line.at(-1)].map((end, index) => (
            <circle key={index} cx={end?.x} cy={end?.y} r={3.5} />
          ))}
        </g>
      ))}
    </svg>
  );
}
