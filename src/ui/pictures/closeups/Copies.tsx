// Draws what is stored where: the copies of an image, and those of etcd's data.
import { Fragment } from 'react';
import { defineTexts } from '#text/text.ts';
import type {
  BackupsModel,
  EtcdContents,
  SnapshotFile,
} from '#scene/model/closeups/control-plane/backups.ts';
import type { ImagePlace, ImagesModel } from '#scene/model/closeups/workloads/images.ts';
import { useSay } from '../../i18n/say.ts';
import { Arrow, Breakable, commonTexts, More, Place } from './parts.tsx';
import css from './copies.module.css';
import parts from './parts.module.css';

const texts = defineTexts('copies', {
  registry: 'registry',
  node: 'node',
  noCopy: 'No copy',
  nothingPushed: 'Nothing pushed',
  differs: "differs from the registry's",
  disk: "etcd's data",
  snapshots: 'Snapshots',
  revision: 'revision {{revision}}',
  deployments: 'Your Deployments:',
  none: 'none',
  inUse: 'etcd is using it',
  unused: 'not in use',
  pointsTo: 'points to',
  saved: 'saved',
  restored: 'restored',
  restoredTo: 'Restored into {{path}}',
  damaged: 'Damaged: it fails its integrity check',
});

const hasCopy = (places: readonly ImagePlace[]) =>
  places.some(({ copies }) => copies.shown.length > 0);

interface StoresProps {
  readonly places: readonly ImagePlace[];
  readonly kind?: 'registry' | 'node';
  readonly more?: number;
}

function ImageStores({ places, kind, more = 0 }: StoresProps) {
  const say = useSay();
  return (
    <div className={css.column}>
      {places.map(({ machine, isOff, copies }) => (
        <Place key={machine} title={machine} note={kind && say(texts[kind]())}>
          {isOff && <b className={parts.bad}>{say(commonTexts.off())}</b>}
          {copies.shown.map(({ name, digest, differs, isNewest }) => (
            <div key={name} className={parts.item} data-tone={isNewest ? 'accent' : undefined}>
              <p className={parts.cardHead}>
                <b>
                  <Breakable text={name} />
                </b>
                <code>{digest}</code>
              </p>
              {differs && <b className={parts.bad}>{say(texts.differs())}</b>}
            </div>
          ))}
          {copies.shown.length === 0 && (
            <p className={parts.faint}>
              {say(kind === 'registry' ? texts.nothingPushed() : texts.noCopy())}
            </p>
          )}
          <More count={copies.more} />
        </Place>
      ))}
      <More count={more} />
    </div>
  );
}

/** An arrow appears once an image has gone that way. */
export function Images({
  model: { builders, registries, nodes },
}: {
  readonly model: ImagesModel;
}) {
  return (
    <div className={css.images}>
      <ImageStores places={builders} />
      <div>
        {hasCopy(registries) && <Arrow to="right" turnsTo="down" tone="quiet" label="push" />}
      </div>
      <ImageStores places={registries} kind="registry" />
      <div>
        {hasCopy(nodes.shown) && <Arrow to="right" turnsTo="down" tone="quiet" label="pull" />}
      </div>
      <ImageStores places={nodes.shown} kind="node" more={nodes.more} />
    </div>
  );
}

function Contents({ contents: { revision, deployments } }: { readonly contents: EtcdContents }) {
  const say = useSay();
  return (
    <p className={parts.cardHead}>
      <span>
        {say(texts.deployments())} <b>{deployments.shown.join(', ') || say(texts.none())}</b>{' '}
        <More count={deployments.more} />
      </span>
      {revision !== undefined && <span>{say(texts.revision({ revision }))}</span>}
    </p>
  );
}

/** Its arrows are beside it, so that it's clear which of several files they belong to. */
function SnapshotItem({ file }: { readonly file: SnapshotFile }) {
  const say = useSay();
  const { machine, path, contents, isSaved, restoredTo } = file;
  const isRestored = restoredTo.length > 0;

  return (
    <div className={`${parts.item} ${css.snapshot}`} data-tone={contents ? undefined : 'bad'}>
      <div className={css.link}>
        {isRestored && <Arrow to="left" label={say(texts.restored())} />}
        {isSaved && !isRestored && <Arrow to="right" tone="quiet" label={say(texts.saved())} />}
      </div>
      <b>
        <Breakable text={`${machine}:${path}`} />
      </b>
      {contents ? <Contents contents={contents} /> : say(texts.damaged())}
      {isRestored && (
        <b className={parts.accent}>{say(texts.restoredTo({ path: restoredTo.join(', ') }))}</b>
      )}
    </div>
  );
}

export function Backups({ model }: { readonly model: BackupsModel }) {
  const say = useSay();
  const { manifest, directories, snapshots } = model;
  const isNamed = (path: string) => path === manifest?.directory;

  // The oldest snapshot is the one that is usually restored, so its arrow leads to the first rows.
  const restored = snapshots.shown.flatMap(({ restoredTo }) => restoredTo);
  const listed = directories.shown.toSorted(
    (a, b) => Number(restored.includes(b.path)) - Number(restored.includes(a.path)),
  );
  const manifestCard = manifest && (
    <div className={parts.item}>
      <code>
        <Breakable text={manifest.path} />
      </code>
      <p>
        {say(texts.pointsTo())} <b>{manifest.directory}</b>
      </p>
    </div>
  );

  return (
    <div className={css.backups}>
      <Place title={model.machine} note={say(texts.disk())}>
        {!directories.shown.some(({ path }) => isNamed(path)) && manifestCard}
        {listed.map(({ path, contents, isInUse }) => (
          <Fragment key={path}>
            {isNamed(path) && (
              <div className={css.named}>
                {manifestCard}
                <Arrow to="down" />
              </div>
            )}
            <div className={parts.item} data-tone={isInUse ? 'accent' : undefined}>
              <p className={parts.cardHead}>
                <b>
                  <Breakable text={path} />
                </b>
                <span className={isInUse ? parts.accent : parts.faint}>
                  {say(isInUse ? texts.inUse() : texts.unused())}
                </span>
              </p>
              {contents && <Contents contents={contents} />}
            </div>
          </Fragment>
        ))}
        <More count={directories.more} />
      </Place>
      <Place title={say(texts.snapshots())}>
        {snapshots.shown.map((file) => (
          <SnapshotItem key={file.machine + file.path} file={file} />
        ))}
        {snapshots.shown.length === 0 && <p className={parts.faint}>{say(texts.none())}</p>}
        <More count={snapshots.more} />
      </Place>
    </div>
  );
}
