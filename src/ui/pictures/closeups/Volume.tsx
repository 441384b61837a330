// Draws the chain from a pod through its claim to a volume and its disk, and what outlives what.
import { Database } from 'lucide-react';
import { defineTexts, type Sentence } from '#actions/text.ts';
import type { VolumeModel } from '#scene/closeups/volume.ts';
import { useSay } from '../../i18n/say.ts';
import { Arrow, Breakable, commonTexts, PodChip } from './parts.tsx';
import parts from './parts.module.css';
import css from './volume.module.css';

const texts = defineTexts('volume', {
  noPod: { en: 'No pod uses it now', ko: '지금 쓰는 파드 없음' },
  former: {
    en: {
      one: 'An earlier pod was deleted. The claim remains.',
      other: '{{count}} earlier pods were deleted. The claim remains.',
    },
    ko: '이전 파드 {{count}}개가 사라져도 클레임은 남았어요.',
  },
  mounts: { en: 'mounts', ko: '마운트' },
  claim: { en: 'PersistentVolumeClaim', ko: '퍼시스턴트볼륨클레임' },
  asks: { en: 'requests {{size}}', ko: '{{size}} 요청' },
  names: { en: 'names', ko: '지정' },
  bound: { en: 'bound to', ko: '연결' },
  noClass: { en: 'No such StorageClass', ko: '해당 클래스가 없어요' },
  waits: { en: 'waits until a pod is scheduled', ko: '파드의 노드가 정해질 때까지 기다려요' },
  makes: { en: 'creates', ko: '생성' },
  volume: { en: 'PersistentVolume', ko: '퍼시스턴트볼륨' },
  noVolume: { en: 'No volume yet', ko: '아직 볼륨 없음' },
  onNode: { en: '{{size}} on node {{name}}', ko: '{{name}} 노드의 {{size}}' },
  inZone: { en: '{{size}} in zone {{name}}', ko: '{{name}} 영역의 {{size}}' },
  anywhere: { en: '{{size}}, for any node', ko: '어느 노드에서나 쓰는 {{size}}' },
  deleted: { en: 'The data is deleted with the claim.', ko: '클레임을 지우면 데이터도 지워져요.' },
  retained: {
    en: 'The data stays if the claim is deleted.',
    ko: '클레임을 지워도 데이터는 남아요.',
  },
  gone: { en: 'The volume and its data are gone.', ko: '볼륨과 데이터가 사라졌어요.' },
});

type StoredVolume = NonNullable<VolumeModel['volume']>;

function placeText({ place, size }: StoredVolume): Sentence {
  if (place === undefined) return texts.anywhere({ size });
  return texts[place.kind === 'node' ? 'onNode' : 'inZone']({ size, name: place.name });
}

function fateText({ phase, reclaimPolicy }: StoredVolume): Sentence {
  if (phase === 'Deleted') return texts.gone();
  return reclaimPolicy === 'Delete' ? texts.deleted() : texts.retained();
}

const claimLooks = {
  Pending: 'planned',
  Bound: 'followed',
  Lost: 'gone',
  Terminating: 'gone',
  Deleted: 'gone',
};

export function Volume({ model }: { readonly model: VolumeModel }) {
  const say = useSay();
  const { pods, formerPods, claim, storageClass, volume } = model;
  const isBound = volume !== undefined && claim.phase !== 'Deleted';
  const volumeLook = volume?.phase === 'Deleted' ? 'gone' : undefined;
  return (
    <div className={css.volume}>
      <div className={css.pods}>
        {pods.shown.map((pod) => (
          <PodChip key={pod.key} pod={pod} note={pod.state === 'ready' ? pod.node : pod.status} />
        ))}
        {pods.more > 0 && say(commonTexts.more({ count: pods.more }))}
        {pods.shown.length === 0 && <span className={parts.faint}>{say(texts.noPod())}</span>}
      </div>
      {formerPods > 0 && claim.phase === 'Bound' && (
        <p className={css.former}>{say(texts.former({ count: formerPods }))}</p>
      )}
      <div className={css.mounts}>
        {pods.shown.length > 0 && <Arrow to="down" label={say(texts.mounts())} />}
      </div>
      <div className={`${parts.card} ${css.claim}`} data-state={claimLooks[claim.phase]}>
        <p className={parts.cardHead}>
          <span className={parts.title} translate="no">
            {claim.name}
          </span>
          <span className={parts.faint}>{say(texts.claim())}</span>
        </p>
        <p className={parts.cardHead}>
          {say(texts.asks(claim))}
          <b>{claim.phase}</b>
        </p>
      </div>
      <div className={css.bound}>{isBound && <Arrow to="down" label={say(texts.bound())} />}</div>
      <div
        className={`${parts.card} ${css.disk}`}
        data-state={volume === undefined ? 'planned' : volumeLook}
      >
        <Database size="2.6em" strokeWidth={1.3} aria-hidden="true" />
        {volume === undefined ? (
          say(texts.noVolume())
        ) : (
          <p>
            <span className={parts.faint}>
              {say(texts.volume())} · {volume.phase}
            </span>
            <span className={parts.title}>{say(placeText(volume))}</span>
            {say(fateText(volume))}
          </p>
        )}
      </div>
      {storageClass !== undefined && (
        <>
          <div className={css.names}>
            <Arrow to="right" tone="quiet" label={say(texts.names())} />
          </div>
          <div className={css.makes}>
            {volume !== undefined && <Arrow to="left" tone="quiet" label={say(texts.makes())} />}
          </div>
          <div className={`${parts.well} ${css.storageClass}`}>
            <span className={parts.faint}>StorageClass</span>
            <span className={parts.title} translate="no">
              {storageClass.name}
            </span>
            {storageClass.provisioner === undefined ? (
              <b className={parts.bad}>{say(texts.noClass())}</b>
            ) : (
              <code>
                <Breakable text={storageClass.provisioner} />
              </code>
            )}
            {storageClass.waitsForPod && volume === undefined && (
              <b className={parts.accent}>{say(texts.waits())}</b>
            )}
          </div>
        </>
      )}
    </div>
  );
}
