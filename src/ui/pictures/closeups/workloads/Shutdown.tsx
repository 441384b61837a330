// Draws the race at a pod's end: its SIGTERM against each node's rules.
import { defineTexts } from '#text/text.ts';
import type { ShutdownModel } from '#scene/model/closeups/workloads/shutdown.ts';
import { useSay } from '../../../i18n/say.ts';
import { Span } from '../../timeline/parts.tsx';
import { PodChip, usePodColor } from '../parts.tsx';
import { Row, Timeline } from '../Timeline.tsx';
import css from '../timers.module.css';

const texts = defineTexts('shutdown', {
  deleted: 'deleted earlier',
  server: 'Server',
  serves: 'running',
  sends: 'routes to it',
  stillSends: 'still routes',
  late: 'Nodes routed to the pod for {{ms}} ms after SIGTERM.',
  inTime: 'These nodes dropped the pod before SIGTERM.',
});

const marginMs = 1100;

export function Shutdown({
  model: { pod, sigtermMs, nodes, lagMs },
}: {
  readonly model: ShutdownModel;
}) {
  const say = useSay();
  const fromMs = sigtermMs + Math.min(0, lagMs) - marginMs;
  const toMs = sigtermMs + Math.max(lagMs, marginMs);

  return (
    <div className={css.timers} style={usePodColor(pod)}>
      <div className={css.head}>
        <PodChip pod={pod} note={say(texts.deleted())} />
        <span>{say(lagMs > 0 ? texts.late({ ms: Math.ceil(lagMs) }) : texts.inTime())}</span>
      </div>
      <Timeline
        fromMs={fromMs}
        toMs={toMs}
        zeroMs={sigtermMs}
        markers={[{ atMs: sigtermMs, label: 'SIGTERM', tone: 'bad' }]}
      >
        <Row label={say(texts.server())} height={1.8}>
          <Span fromMs={fromMs} toMs={sigtermMs} tone="pod" labels={[say(texts.serves())]} />
        </Row>
        {nodes.map(({ name, untilMs }) => (
          <Row key={name} label={name} height={1.8}>
            <Span
              fromMs={fromMs}
              toMs={Math.min(untilMs, sigtermMs)}
              tone="plain"
              labels={[say(texts.sends())]}
            />
            {untilMs > sigtermMs && (
              <Span
                fromMs={sigtermMs}
                toMs={untilMs}
                tone="bad"
                labels={[say(texts.stillSends())]}
              />
            )}
          </Row>
        ))}
      </Timeline>
    </div>
  );
}
