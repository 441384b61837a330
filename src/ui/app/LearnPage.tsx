// Learn, with those of the page's controls that need no cluster.
import { Ellipsis } from 'lucide-react';
import { MenuButton } from '../design/MenuButton.tsx';
import { useTranslation } from '../i18n/translate.ts';
import { Learn } from '../panels/learn/Learn.tsx';
import { usePage } from '../store/use-page.ts';
import { pageItems } from './more-items.ts';
import css from './page.module.css';
import { LanguageButton } from './TopBar.tsx';

export function LearnPage() {
  const page = usePage();
  const { t } = useTranslation('page');

  return (
    <Learn>
      <LanguageButton />
      <MenuButton
        label={t('top.more')}
        items={() => pageItems(page, true)}
        className={css.square}
        data-more
      >
        <Ellipsis size={18} aria-hidden="true" />
      </MenuButton>
    </Learn>
  );
}
