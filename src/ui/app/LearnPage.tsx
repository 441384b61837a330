// Learn, with those of the page's controls that need no cluster.
import { Ellipsis } from 'lucide-react';
import { MenuButton } from '../design/MenuButton.tsx';
import { useSay } from '../i18n/say.ts';
import { Learn } from '../panels/learn/Learn.tsx';
import { usePage } from '../store/hooks/use-page.ts';
import { pageItems } from './more-items.ts';
import css from './page.module.css';
import { LanguageButton } from './TopBar.tsx';
import { pageLabels } from '../labels/page.ts';

export function LearnPage() {
  const page = usePage();
  const say = useSay();

  return (
    <Learn>
      <LanguageButton />
      <MenuButton
        label={say(pageLabels['top.more']())}
        items={() => pageItems(page, true)}
        className={css.square}
        data-more
      >
        <Ellipsis size={18} aria-hidden="true" />
      </MenuButton>
    </Learn>
  );
}
