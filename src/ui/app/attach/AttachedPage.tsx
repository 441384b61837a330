// The page for a real cluster: the usual picture, story card and subtitle, but no time controls,
// faults, terminal or lessons.
import { maxWholePods } from '#attach/cache.ts';
import type { Connection } from '#attach/reflector.ts';
import { useSay } from '../../i18n/say.ts';
import { Picture, PictureSwitch } from '../../pictures/Picture.tsx';
import { Logo } from '../../design/Logo.tsx';
import { HealthLine } from '../HealthLine.tsx';
import { LanguageButton } from '../TopBar.tsx';
import { useIsWide } from '../../design/wide.ts';
import { SceneCaption } from '../SceneCaption.tsx';
import { StoryPanel } from '../../panels/story/StoryPanel.tsx';
import { useCluster, AttachStore } from './attach-store.ts';
import { ApplyDialog, ChangeDialog } from './ChangeDialog.tsx';
import { CopyDialog } from './CopyDialog.tsx';
import { ObjectCard } from './ObjectCard.tsx';
import { Overview } from './Overview.tsx';
import { useStoreState } from '../../store/base/store.ts';
import { useStory, useView, usePage } from '../../store/hooks/use-page.ts';
import { Announcer } from '../Announcer.tsx';
import { attachLabels } from './labels.ts';
import css from './attach.module.css';

/** On a wide page, the story panel or the picture's tools overlay the bottom of the picture. */
const wideEdges = (hasStory: boolean) => ({
  left: 0,
  top: 0,
  right: 0,
  bottom: hasStory ? 250 : 54,
});

export function AttachedPage() {
  const page = usePage();
  const cluster = page.part(AttachStore);
  const say = useSay();
  const isWide = useIsWide();
  const told = useStory((state) => state.openStory);
  const selected = useView((view) => view.selected);
  const dialog = useStoreState(cluster, (state) => state.dialog);
  return (
    <div className={css.page}>
      <header className={css.top}>
        <Logo />
        <h1>{cluster.settings.context}</h1>
        <span data-write={cluster.settings.canWrite}>
          {say(attachLabels[cluster.settings.canWrite ? 'canWrite' : 'readOnly']())}
        </span>
        <HealthLine />
        <PictureSwitch names={['machines', 'apps']} />
        <LanguageButton />
      </header>
      <aside className={css.card}>
        {selected !== undefined && <ObjectCard key={selected} elementId={selected} />}
        <Overview isHidden={selected !== undefined} />
      </aside>
      <main className={css.main}>
        <Connections />
        <div className={css.picture}>
          {isWide ? <Picture insets={wideEdges(told !== undefined)} explains /> : <Picture />}
        </div>
      </main>
      <div className={css.subtitle}>
        <StoryPanel controls="inside" isSmall />
        <SceneCaption />
      </div>
      <Announcer />
      {dialog === 'copy' && <CopyDialog />}
      {dialog === 'apply' && <ApplyDialog />}
      {typeof dialog === 'object' && <ChangeDialog change={dialog} />}
    </div>
  );
}

/** Explains why the picture is incomplete or out of date. */
function Connections() {
  const page = usePage();
  const cluster = page.part(AttachStore);
  const say = useSay();
  useCluster();

  const having = (state: Connection['state']) =>
    [...cluster.cache.connections].filter(([, connection]) => connection.state === state);
  const isApps = useView(({ picture }) => picture === 'apps');
  const [lost] = having('lost');
  const forbidden = having('forbidden').map(([kind]) => kind);
  return (
    <div className={css.connections} role="status">
      {lost !== undefined && (
        <p data-connection="lost">
          {say(attachLabels['connection.lost']())}{' '}
          <small>
            {lost[0]}: {lost[1].message}
          </small>
        </p>
      )}
      {lost === undefined && having('loading').length > 0 && (
        <p data-connection="loading">{say(attachLabels['connection.loading']())}</p>
      )}
      {isApps && !cluster.cache.hasWholePods && (
        <p data-connection="forbidden">
          {say(attachLabels['connection.tooManyPods']({ count: maxWholePods }))}
        </p>
      )}
      {forbidden.length > 0 && (
        <p data-connection="forbidden">
          {say(attachLabels['connection.forbidden']({ kinds: forbidden.join(', ') }))}{' '}
          {forbidden.includes('Pod') &&
            cluster.settings.namespace === '' &&
            say(attachLabels['connection.tryNamespace']())}
        </p>
      )}
    </div>
  );
}
