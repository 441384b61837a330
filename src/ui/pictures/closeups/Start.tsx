// Draws a pod as the kubelet builds it, beside the list of its stages.
import { defineText, defineTexts, type Sentence } from '#actions/text.ts';
import type { StartContainer, StartModel, StartStage } from '#scene/closeups/start.ts';
import { useSay } from '../../i18n/say.ts';
import { Arrow, Breakable, commonTexts, inSeconds, Mark, usePodColor } from './parts.tsx';
import parts from './parts.module.css';
import css from './start.module.css';

const titles = defineTexts('start.stage', {
  volumes: { en: 'Volumes', ko: '볼륨' },
  sandbox: { en: 'Sandbox', ko: '샌드박스' },
  address: { en: 'IP address', ko: 'IP 주소' },
  image: { en: 'Image', ko: '이미지' },
  init: { en: 'Init container', ko: '초기화 컨테이너' },
  container: { en: 'Container', ko: '컨테이너' },
  ready: { en: 'Ready', ko: '준비 완료' },
});

const texts = defineTexts('start', {
  kubelet: { en: 'The kubelet on {{node}}', ko: '{{node}}의 kubelet' },
  volumes: { en: 'the kubelet mounts {{what}}', ko: '{{what}} 마운트' },
  sandbox: {
    en: '{{runtime}} gives the pod its own network',
    ko: '{{runtime, 이}} 파드 전용 네트워크를 만들어요',
  },
  address: { en: 'every other pod can reach it there', ko: '다른 파드가 이 주소로 접속해요' },
  image: { en: '{{runtime}} pulls {{what}}', ko: '{{runtime, 이}} {{what}} 이미지를 받아요' },
  present: { en: '{{node}} already has {{what}}', ko: '{{node}}에 {{what}} 이미지가 이미 있어요' },
  init: { en: '{{what}} must succeed first', ko: '{{what, 이}} 먼저 성공해야 해요' },
  container: { en: '{{runtime}} starts {{what}}', ko: '{{runtime, 이}} {{what, 을}} 시작해요' },
  ready: { en: 'its probe must pass: {{what}}', ko: '프로브를 통과해야 해요: {{what}}' },
  noProbe: {
    en: 'no readiness probe: ready once it starts',
    ko: '준비성 프로브가 없어서 실행 즉시 준비돼요',
  },
  megabytes: { en: '{{megabytes}} MB', ko: '{{megabytes}}MB' },
  running: { en: 'running', ko: '실행 중' },
  ended: { en: 'exited', ko: '끝남' },
  notStarted: { en: 'not started', ko: '시작 전' },
  noAddress: { en: 'no address yet', ko: '아직 주소 없음' },
  isReady: { en: 'ready', ko: '준비됨' },
});

const marks = { done: 'passed', failed: 'refused', now: 'now', ahead: 'ahead' } as const;
/** With more stages than this, only the currently relevant ones are explained. */
const maxExplained = 6;
const maxContainers = 4;
/** Each layer repeats the image's name before the reason for a failed pull. */
const pullPreamble = /^.*failed to resolve (reference|image)( "[^"]*")?: /s;

function explain({ stage, what, state, download }: StartStage, node: string): Sentence {
  if (stage === 'sandbox' || stage === 'address') return texts[stage]();
  if (stage === 'ready' && what === '') return texts.noProbe();
  if (stage === 'image' && state === 'done' && download === undefined)
    return texts.present({ node, what });
  return texts[stage]({ what });
}

function stateText({ runStage, isRunning }: StartContainer): Sentence {
  if (isRunning) return texts.running();
  if (runStage.state === 'failed') return commonTexts.refused();

  return runStage.state === 'done' ? texts.ended() : texts.notStarted();
}

const backOffText = defineText('start.back-off', {
  en: 'The kubelet waits {{seconds}} s and retries',
  ko: 'kubelet이 {{seconds}}초 기다렸다가 다시 시도해요',
});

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
                {stage.failure?.replace(pullPreamble, '') ?? say(explain(stage, pod.node))}
                {stage.state === 'failed' && model.backOffMs !== undefined && (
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
