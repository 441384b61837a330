// Shares this run: as a figure or a live cluster for a post, as a link, or as an image.
import { useEffect, useState } from 'react';
import { Tabs } from 'radix-ui';
import { DialogFrame } from '../../design/DialogFrame.tsx';
import { onDemand } from '../../design/on-demand.tsx';
import { Part } from '../../design/Part.tsx';
import { useSay } from '../../i18n/say.ts';
import { usePage } from '../../store/hooks/use-page.ts';
import { LinkTab } from './LinkTab.tsx';
import { LiveTab } from './LiveTab.tsx';
import { packMoment, type Shared } from './pack-moment.ts';
import { useOptions } from './use-choices.ts';
import { shareTabs as tabs } from '../../storage/share.ts';
import { panelsLabels } from '../../labels/panels.ts';
import css from './share.module.css';

// The dialog and its link don't wait for the code that films and encodes.
const PostTab = onDemand(() => import('./PostTab.tsx').then((module) => module.PostTab));
const ImageTab = onDemand(() => import('./ImageTab.tsx').then((module) => module.ImageTab));

export function ShareDialog() {
  const page = usePage();
  const say = useSay();
  const [shared, setShared] = useState<Shared>();
  useEffect(() => {
    // The previews draw the page's cluster, which has to stay at the moment that is shared.
    page.session.hold('share');
    page.errors.catch(packMoment(page).then(setShared));
    return () => page.session.release('share');
  }, [page]);

  const [{ tab: lastTab = 'post' }, setOptions] = useOptions();
  const [chosen, setChosen] = useState<string>();
  const choose = (name: string) => {
    setChosen(name);
    setOptions({ tab: tabs.find((each) => each === name) });
  };

  const isAboutLink =
    page.view.state.dialog === 'share-link' ||
    page.lesson.state.phase !== 'list' ||
    page.run.state.phase === 'crashed' ||
    shared?.problem !== undefined;

  // Leaving the tab would cancel the export without a word.
  const [isExporting, setIsExporting] = useState(false);

  const bodies = shared && {
    post: <PostTab shared={shared} onExporting={setIsExporting} />,
    live: <LiveTab {...shared} />,
    link: <LinkTab {...shared} />,
    picture: <ImageTab {...shared} />,
  };

  return (
    <DialogFrame
      title={say(panelsLabels['share.title']())}
      closeLabel={say(panelsLabels['share.close']())}
      close={() => page.view.closeDialog()}
      focusAfter="[data-share]"
    >
      <Tabs.Root
        className={css.tabs}
        value={chosen ?? (isAboutLink ? 'link' : lastTab)}
        onValueChange={choose}
      >
        <Tabs.List className={css.switch}>
          {tabs.map((name) => (
            <Tabs.Trigger
              key={name}
              value={name}
              disabled={isExporting && name !== 'post'}
              data-share-tab={name}
            >
              {say(panelsLabels[`share.${name}`]())}
            </Tabs.Trigger>
          ))}
        </Tabs.List>
        {tabs.map((name) => (
          <Tabs.Content key={name} value={name} className={css.tab}>
            <Part name="share">
              {bodies?.[name] ?? (
                <p className={css.split} role="status">
                  {say(panelsLabels['share.making']())}
                </p>
              )}
            </Part>
          </Tabs.Content>
        ))}
      </Tabs.Root>
    </DialogFrame>
  );
}
