// Draws the chain from a pod through its claim to a volume and its disk, and what outlives what.
import { Database } from 'lucide-react';
import { defineTexts, verbatim, type Sentence } from '#text/text.ts';
import type { VolumeModel } from '#scene/model/closeups/configuration/volume.ts';
import { useSay } from '../../../i18n/say.ts';
import { Arrow, Breakable, commonTexts, PodChip } from '../parts.tsx';
import parts from '../parts.module.css';
import css from './volume.module.css';

const texts = defineTexts('volume', {
  noPod: 'No pod uses it now',
  former: {
    one: 'An earlier pod was deleted. The claim remains.',
    other: '{{count}} earlier pods were deleted. The claim remains.',
  },
  mounts: 'mounts',
  claim: 'PersistentVolumeClaim',
  asks: 'requests {{size}}',
  names: 'names',
  bound: 'bound to',
  noClass: 'No such StorageClass',
  waits: 'waits until a pod is scheduled',
  makes: 'creates',
  volume: 'PersistentVolume',
  noVolume: 'No volume',
  onNode: '{{size}} on node {{name}}',
  inZone: '{{size}} in zone {{name}}',

  deleted: 'The data is deleted with the claim.',
  retained: 'The data stays if the claim is deleted.',
  gone: 'Its policy was to delete the data too.',
});

type StoredVolume = NonNullable<VolumeModel['volume']>;

function placeText({ place, size }: StoredVolume): Sentence {
  if (place === undefined) return verbatim(size);
  return texts[place.kind === 'node' ? 'onNode' : 'inZone']({ size, name: place.name });
}

/**
 * Deleting a retained volume leaves its data on the disk. So does a failed cleanup, and a volume that
 * was made by hand has no provisioner to clean it up.
 */
function fateText(
  { phase, reclaimPolicy }: StoredVolume,
  isProvisioned: boolean,
): Sentence | undefined {
  if (reclaimPolicy === 'Retain') return phase === 'Deleted' ? undefined : texts.retained();
  if (!isProvisioned || phase === 'Failed') return undefined;
  return phase === 'Deleted' ? texts.gone() : texts.deleted();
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
  const isBound = volume !== undefined && claim.phase !== 'Deleted' && claim.phase !== 'Lost';
  const fate = volume && fateText(volume, storageClass !== undefined);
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
            {fate && say(fate)}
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
