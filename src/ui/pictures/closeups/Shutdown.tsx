// Draws the race at a pod's end: its SIGTERM against each node's rules.
import { defineTexts } from '#actions/text.ts';
import type { ShutdownModel } from '#scene/closeups/shutdown.ts';
import { useSay } from '../../i18n/say.ts';
import { Span } from '../timeline/parts.tsx';
import { PodChip, usePodColor } from './parts.tsx';
import { Row, Timeline } from './Timeline.tsx';
import css from './timers.module.css';

const texts = defineTexts('shutdown', {
  deleted: { en: 'deleted earlier', ko: '앞서 삭제됨' },
  server: { en: 'Server', ko: '서버' },
  serves: { en: 'serving', ko: '응답 중' },
  sends: { en: 'sends requests', ko: '요청 전달' },
  stillSends: { en: 'still sends', ko: '계속 전달' },
  late: {
    en: 'Nodes routed to it for {{ms}} ms after SIGTERM.',
    ko: 'SIGTERM 뒤에도 {{ms}}ms 동안 요청이 이 파드로 향했어요.',
  },
  inTime: { en: 'Traffic moved away before SIGTERM.', ko: 'SIGTERM 전에 트래픽이 빠졌어요.' },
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
