// Draws an autoscaler over time: the load, the utilization against its target, and the number of
// pods.
import { defineTexts } from '#text/text.ts';
import type { Period } from '#scene/model/closeups/workloads/clocks.ts';
import type { ScalingModel } from '#scene/model/closeups/workloads/scaling.ts';
import { useSay } from '../../../i18n/say.ts';
import { commonTexts, Ring } from '../parts.tsx';
import { Chart, Span } from '../../timeline/parts.tsx';
import { Row, Timeline } from '../Timeline.tsx';
import parts from '../parts.module.css';
import css from '../timers.module.css';

const texts = defineTexts('scaling', {
  perSecond: '{{rate}} req/s',
  use: '{{resource}} in use',
  target: 'target {{target}}%',
  pods: 'Desired pods',
  most: 'at most {{count}}',
  above: '{{use}}% is above the target of {{target}}%',
  within: '{{use}}% is within the target of {{target}}%',
  asks: 'It asks for {{count, pod|pods}} of {{workload}}.',
  minimum: 'It asks for {{count, pod|pods}} of {{workload}}, the minimum that minReplicas allows.',
  unmeasured: 'No metrics',
  waits: 'Fewer pods would do',
  window: 'It waits up to {{seconds}} s in case the load returns.',
});

const highest = (periods: readonly Period<number>[], least: number): number =>
  Math.max(least, ...periods.map(({ value }) => value));

function Verdict({ model }: { readonly model: ScalingModel }) {
  const say = useSay();
  const { waiting, nowMs, target, workload } = model;
  // The last measurement says nothing while the autoscaler can't take another.
  const use = model.failure === undefined ? model.use.at(-1)?.value : undefined;
  if (waiting !== undefined) {
    const leftMs = Math.max(0, waiting.sinceMs + waiting.durationMs - nowMs);
    return (
      <div className={css.dial} data-active="true">
        <Ring left={leftMs / (waiting.durationMs || 1)} isActive>
          <b>{say(commonTexts.seconds({ seconds: Math.ceil(leftMs / 1000) }))}</b>
        </Ring>
        <p>
          <span className={parts.title}>{say(texts.waits())}</span>
          {say(texts.window({ seconds: waiting.durationMs / 1000 }))}
        </p>
      </div>
    );
  }

  const comparison =
    use === undefined
      ? texts.unmeasured()
      : texts[use > target ? 'above' : 'within']({ use, target });
  const count = model.replicas.at(-1)?.value;
  // At a raised minimum, the utilization doesn't explain the count.
  const decision = count === model.minReplicas && count > 1 ? texts.minimum : texts.asks;
  return (
    <div className={`${parts.well} ${css.dial}`}>
      <p>
        <span className={parts.title}>{say(comparison)}</span>
        {model.failure ?? (count !== undefined && say(decision({ count, workload })))}
      </p>
    </div>
  );
}

export function Scaling({ model }: { readonly model: ScalingModel }) {
  const say = useSay();
  const { fromMs, nowMs, load, use, replicas, target, maxReplicas } = model;
  const resource = model.resource === 'cpu' ? 'CPU' : model.resource;
  const now = [{ atMs: nowMs, label: say(commonTexts.now()), tone: 'accent' } as const];
  return (
    <div className={css.timers}>
      <Timeline fromMs={fromMs} toMs={nowMs + (nowMs - fromMs) / 30} zeroMs={nowMs} markers={now}>
        {load.length > 0 && (
          <Row
            label={
              <>
                {say(commonTexts.visitors())}
                <span>{say(texts.perSecond({ rate: load.at(-1)?.value ?? 0 }))}</span>
              </>
            }
            height={3.6}
          >
            <Chart periods={load} untilMs={nowMs} top={highest(load, 1)} />
          </Row>
        )}
        <Row
          label={
            <>
              {say(texts.use({ resource }))}
              <span>{use.at(-1)?.value ?? '–'} %</span>
            </>
          }
          height={7}
        >
          {use.length === 0 && (
            <Span fromMs={fromMs} toMs={nowMs} tone="planned" labels={[say(texts.unmeasured())]} />
          )}
          <Chart
            periods={use}
            untilMs={nowMs}
            top={highest(use, target * 1.5)}
            limit={{ value: target, label: say(texts.target({ target })) }}
          />
        </Row>
        <Row
          label={
            <>
              {say(texts.pods())}
              <span>{replicas.at(-1)?.value}</span>
            </>
          }
          height={6.4}
        >
          <Chart
            periods={replicas}
            untilMs={nowMs}
            top={maxReplicas * 1.3}
            limit={{ value: maxReplicas, label: say(texts.most({ count: maxReplicas })) }}
          />
        </Row>
      </Timeline>
      <Verdict model={model} />
    </div>
  );
}
