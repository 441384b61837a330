// Draws a pod as the kubelet builds it, beside the list of its stages.
import { defineText, defineTexts, type Sentence } from '#text/text.ts';
import type {
  StartContainer,
  StartModel,
  StartStage,
} from '#scene/model/closeups/workloads/start.ts';
import { useSay } from '../../../i18n/say.ts';
import { Arrow, Breakable, commonTexts, inSeconds, Mark, usePodColor } from '../parts.tsx';
import parts from '../parts.module.css';
import css from './start.module.css';

const titles = defineTexts('start.stage', {
  volumes: 'Volumes',
  sandbox: 'Sandbox',
  address: 'IP address',
  image: 'Image',
  init: 'Init container',
  container: 'Container',
  ready: 'Ready',
});

const texts = defineTexts('start', {
  kubelet: 'The kubelet on {{node}}',
  volumes: 'the kubelet mounts {{what}}',
  sandbox: '{{runtime}} gives the pod its own network',
  hostNetwork: "the pod shares its node's network",
  address: 'by default, any pod can reach it there',
  image: '{{runtime}} pulls {{what}} if needed',
  present: '{{node}} already has {{what}}',
  init: '{{what}} must succeed first',
  container: '{{runtime}} starts {{what}}',
  ready: 'its probe must pass: {{what}}',
  noProbe: 'no readiness probe to wait for',
  megabytes: '{{megabytes}} MB',
  running: 'running',
  ended: 'exited',

  noAddress: 'no address yet',
  isReady: 'ready',
});

const marks = { done: 'passed', failed: 'refused', now: 'now', ahead: 'ahead' } as const;
/** With more stages than this, only the currently relevant ones are explained. */
const maxExplained = 6;
const maxContainers = 4;
/** Each layer repeats the image's name before the reason for a failed pull. */
const pullPreamble = /^.*failed to resolve (reference|image)( "[^"]*")?: /s;

function explain(
  { stage, what, state, download }: StartStage,
  { pod: { node }, isHostNetwork }: StartModel,
): Sentence {
  if (stage === 'sandbox' && isHostNetwork) return texts.hostNetwork();
  if (stage === 'sandbox' || stage === 'address') return texts[stage]();
  if (stage === 'ready' && what === '') return texts.noProbe();
  if (stage === 'image' && state === 'done' && download === undefined)
    return texts.present({ node, what });
  return texts[stage]({ what });
}

function stateText({ runStage, isRunning }: StartContainer): Sentence {
  if (isRunning) return texts.running();
  if (runStage.state === 'failed') return commonTexts.refused();

  return runStage.state === 'done' ? texts.ended() : commonTexts.unstarted();
}

const backOffText = defineText('start.back-off', 'The kubelet waits {{seconds}} s and retries');

export function Start({ model }: { readonly model: StartModel }) {
  const say = useSay();
  const { pod, address, hasSandbox, isReady, containers, stages } = model;
  const unfinished = stages.findIndex(({ state }) => state === 'now' || state === 'failed');
  const present =
    unfinished < 0 ? stages.findLastIndex(({ state }) => state === 'done') : unfinished;
  const pulled = containers.findLast(
    ({ imageStage }) => imageStage.download !== undefined || imageStage.state === 'failed',
  );
  const download = pulled?.imageStage.download;
  const isPulling = stages[present]?.stage === 'image';
  const pullTone = isPulling ? 'accent' : 'quiet';
  return (
    <div className={css.start} style={usePodColor(pod)} data-many={stages.length > maxExplained}>
      <div className={css.drawing}>
        <div className={css.pod} data-built={hasSandbox}>
          <p className={parts.cardHead}>
            <span className={parts.title} translate="no">
              {pod.name}
            </span>
            <span className={parts.faint}>Pod</span>
          </p>
          <p className={css.badges}>
            {address === '' ? (
              <span className={parts.faint}>{say(texts.noAddress())}</span>
            ) : (
              <code className={parts.arrives} data-now={stages[present]?.stage === 'address'}>
                {address}
              </code>
            )}
            {isReady && <b className={parts.arrives}>✓ {say(texts.isReady())}</b>}
          </p>
          {containers.slice(0, maxContainers).map((container) => (
            <div
              key={container.name}
              className={css.container}
              data-state={container.runStage.state}
            >
              <p className={parts.cardHead}>
                <b translate="no">{container.name}</b>
                <span>{say(stateText(container))}</span>
              </p>
              <code data-state={container.imageStage.state}>
                <Breakable text={container.image} />
              </code>
            </div>
          ))}
          {containers.length > maxContainers &&
            say(commonTexts.more({ count: containers.length - maxContainers }))}
        </div>
        {pulled !== undefined && (
          <div className={`${css.registry} ${parts.arrives}`}>
            <Arrow
              to="up"
              tone={download === undefined ? 'bad' : pullTone}
              label={say(
                download
                  ? texts.megabytes({ megabytes: Math.round(download.bytes / 1e6) })
                  : commonTexts.refused(),
              )}
            />
            <b className={parts.card}>{pulled.registry}</b>
          </div>
        )}
      </div>
      <div>
        <p className={css.kubelet}>{say(texts.kubelet({ node: pod.node }))}</p>
        <ol className={css.stages}>
          {stages.map((stage, at) => (
            <li key={at} data-state={stage.state} data-present={at === present}>
              <span className={css.rail}>
                <Mark state={marks[stage.state]} />
                <i />
              </span>
              <p>
                <span className={parts.title}>{say(titles[stage.stage]())}</span>
                {stage.download &&
                  say(commonTexts.seconds({ seconds: inSeconds(stage.download.tookMs) }))}
              </p>
              <p className={css.note}>
                {stage.failure?.replace(pullPreamble, '') ?? say(explain(stage, model))}
                {stage.state === 'failed' &&
                  stage.stage !== 'ready' &&
                  model.backOffMs !== undefined && (
                    <b className={css.backOff}>
                      {say(backOffText({ seconds: Math.round(model.backOffMs / 1000) }))}
                    </b>
                  )}
              </p>
            </li>
          ))}
        </ol>
      </div>
    </div>
  );
}
