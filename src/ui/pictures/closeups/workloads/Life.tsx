// Draws one pod over time: each container's runs and waits, its probes, its memory, and its
// termination.
import { defineTexts, type Sentence } from '#text/text.ts';
import type { LifeContainer, LifeModel, LifeSpan } from '#scene/model/closeups/workloads/life.ts';
import { bytes } from '../../../i18n/format.ts';
import { useSay } from '../../../i18n/say.ts';
import { commonTexts, PodChip, usePodColor } from '../parts.tsx';
import { Beat, Chart, Span } from '../../timeline/parts.tsx';
import { Row, Timeline, type Marker } from '../Timeline.tsx';
import parts from '../parts.module.css';
import css from '../timers.module.css';

const texts = defineTexts('life', {
  place: 'on {{node}}',
  stale: '{{status}} (not updated yet)',
  fromLog: 'From its log:',
  restarts: { one: '1 restart', other: '{{count}} restarts' },
  init: 'init container',
  sidecar: 'sidecar',
  runs: 'running',
  ran: 'ran',
  waits: 'back-off: {{seconds}} s',
  stopping: 'grace period',
  stoppingShort: 'grace',
  lastEnd: '{{name}} last exited with code {{exitCode}}: {{reason}}',
  startup: 'Started?',
  readiness: 'Ready?',
  liveness: 'Alive?',
  hangs: 'hangs',
  probe: '{{kind}} probe',
  passed: 'probe passed',
  failed: 'probe failed',
  results: '{{what}}: {{passed}} passed, {{failed}} failed',
  memory: 'Memory',
  simulated: 'simulated',
  limit: 'limit {{limit}}',
  ending: 'Shutdown',
  ended: 'exited',
  deleted: 'deleted',
  grace: 'grace period: {{seconds}} s',
  mounts: '{{how}} ← {{kind}} {{name}}',
});

const maxMounts = 6;

function spanTexts({ kind, fromMs, toMs }: LifeSpan): readonly Sentence[] {
  if (kind === 'run') return [toMs === undefined ? texts.runs() : texts.ran()];

  const seconds = Math.round(((toMs ?? fromMs) - fromMs) / 1000);
  return [texts.waits({ seconds }), commonTexts.seconds({ seconds })];
}

function ContainerRows({
  container,
  nowMs,
}: {
  readonly container: LifeContainer;
  readonly nowMs: number;
}) {
  const say = useSay();
  const { name, role, restarts, spans, checks, probes, usage, limits } = container;
  let note = role === 'main' ? undefined : texts[role]();
  if (restarts > 0) note = texts.restarts({ count: restarts });
  return (
    <>
      <Row
        label={
          <>
            {name}
            {note && <span>{say(note)}</span>}
            {container.hangs && <span className={parts.bad}>{say(texts.hangs())}</span>}
          </>
        }
      >
        {spans.map((span, at) => (
          <Span
            key={at}
            fromMs={span.fromMs}
            toMs={span.sigtermMs ?? span.toMs ?? nowMs}
            tone={span.kind === 'run' ? 'pod' : 'planned'}
            labels={spanTexts(span).map(say)}
            isLast={at === spans.length - 1 && span.sigtermMs === undefined}
          />
        ))}
        {spans.map(
          ({ sigtermMs, toMs = nowMs }, at) =>
            sigtermMs !== undefined && (
              <Span
                key={at}
                fromMs={sigtermMs}
                toMs={toMs}
                tone="planned"
                labels={[texts.stopping(), texts.stoppingShort()].map(say)}
              />
            ),
        )}
        {spans.map(
          ({ exit, toMs = 0 }, at) =>
            exit !== undefined && exit.exitCode !== 0 && <Beat key={at} atMs={toMs} tone="bad" />,
        )}
      </Row>
      {checks.map(({ kind, what }) => {
        const own = probes.filter(({ probe }) => probe === kind);
        const passed = own.filter(({ success }) => success).length;
        return (
          <Row
            key={kind}
            label={
              <>
                {say(texts[kind]())}
                <span>{say(texts.probe({ kind }))}</span>
              </>
            }
            height={1.8}
          >
            <span className="visually-hidden">
              {say(texts.results({ what, passed, failed: own.length - passed }))}
            </span>
            {own.map(({ atMs, success }, at) => (
              <Beat key={at} atMs={atMs} tone={success ? 'good' : 'bad'} />
            ))}
          </Row>
        );
      })}
      {limits.memoryBytes > 0 && (
        <Row
          label={
            <>
              {say(texts.memory())}
              <span>{say(texts.simulated())}</span>
            </>
          }
          height={4.6}
        >
          <Chart
            periods={usage.map(({ atMs, memoryBytes }) => ({ fromMs: atMs, value: memoryBytes }))}
            untilMs={spans.findLast(({ kind }) => kind === 'run')?.toMs ?? nowMs}
            top={limits.memoryBytes * 1.45}
            limit={{
              value: limits.memoryBytes,
              label: say(texts.limit({ limit: bytes(limits.memoryBytes) })),
            }}
          />
        </Row>
      )}
    </>
  );
}

function LastFailure({ container }: { readonly container: LifeContainer }) {
  const say = useSay();
  const { name, spans, errorLine } = container;
  const exit = spans.findLast((span) => span.exit !== undefined)?.exit;
  if (exit === undefined || exit.exitCode === 0) return null;

  // A process that was killed by a signal had no chance to log why.
  const isSignaled = exit.exitCode > 128;
  return (
    <p className={parts.failure}>
      {say(texts.lastEnd({ name, ...exit }))}
      {errorLine !== undefined && !isSignaled && (
        <span className={css.logLine} data-optional>
          {say(texts.fromLog())} <code>{errorLine}</code>
        </span>
      )}
    </p>
  );
}

export function Life({ model }: { readonly model: LifeModel }) {
  const say = useSay();
  const { pod, address, fromMs, nowMs, toMs, containers, termination } = model;
  const markers: Marker[] = [{ atMs: nowMs, label: say(commonTexts.now()), tone: 'accent' }];
  if (termination !== undefined) {
    const { sinceMs, graceMs, sigtermMs, sigkillMs } = termination;
    markers.push({ atMs: sinceMs, label: say(texts.deleted()), tone: 'bad' });
    if (sigtermMs !== undefined) markers.push({ atMs: sigtermMs, label: 'SIGTERM', tone: 'bad' });

    // Once every container has exited, there is nothing left to kill.
    const haveExited =
      containers.length > 0 &&
      containers.every(
        ({ spans }) =>
          spans.length > 0 && spans.every((span) => span.kind !== 'run' || span.toMs !== undefined),
      );
    if (sigkillMs !== undefined) markers.push({ atMs: sigkillMs, label: 'SIGKILL', tone: 'bad' });
    else if (!haveExited)
      markers.push({ atMs: sinceMs + graceMs, label: 'SIGKILL', tone: 'planned' });
  }

  // Mark the last exit, because a quick restart wouldn't leave a visible gap.
  const endedMs = containers
    .find(({ restarts }) => restarts > 0)
    ?.spans.findLast(({ exit }) => exit !== undefined)?.toMs;
  if (termination === undefined && endedMs !== undefined && endedMs > fromMs)
    markers.push({ atMs: endedMs, label: say(texts.ended()), tone: 'bad' });

  const mounts = containers.flatMap((container) => container.mounts);
  return (
    <div className={css.timers} style={usePodColor(pod)}>
      <div className={css.head}>
        <PodChip pod={pod} note={model.isStatusStale ? say(texts.stale(pod)) : pod.status} />
        {pod.node !== '' && <span>{say(texts.place(pod))}</span>}
        <code className={parts.faint}>{address}</code>
      </div>
      <Timeline
        fromMs={fromMs}
        toMs={toMs}
        zeroMs={termination?.sinceMs ?? nowMs}
        markers={markers}
      >
        {containers.map((container) => (
          <ContainerRows key={container.name} container={container} nowMs={nowMs} />
        ))}
        {termination !== undefined && (
          <Row label={say(texts.ending())}>
            <Span
              fromMs={termination.sinceMs}
              toMs={termination.sinceMs + termination.graceMs}
              tone="planned"
              labels={[say(texts.grace({ seconds: termination.graceMs / 1000 }))]}
            />
          </Row>
        )}
        {termination?.hasPreStop === true && (
          <Row label="preStop">
            <Span
              fromMs={termination.sinceMs}
              toMs={termination.sigtermMs ?? nowMs}
              tone="plain"
              labels={[say(texts.runs())]}
              isLast
            />
          </Row>
        )}
      </Timeline>
      {containers.some(({ checks }) => checks.length > 0) && (
        <ul className={`${parts.legend} ${css.probeKey}`} data-optional>
          <li>
            <i />
            {say(texts.passed())}
          </li>
          <li>
            <i data-tone="bad" />
            {say(texts.failed())}
          </li>
        </ul>
      )}
      {containers.map((container) => (
        <LastFailure key={container.name} container={container} />
      ))}
      {mounts.length > 0 && (
        <p className={css.head} data-optional>
          {mounts.slice(0, maxMounts).map((mount, at) => (
            <code key={at} className={parts.chip} data-mount={mount.ref}>
              {say(texts.mounts(mount))}
            </code>
          ))}
          {mounts.length > maxMounts && say(commonTexts.more({ count: mounts.length - maxMounts }))}
        </p>
      )}
    </div>
  );
}
