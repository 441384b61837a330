// The button that downloads a backup, and the lines that recommend one.
import { useEffect, useState } from 'react';
import { defineTexts } from '#text/text.ts';
import { Button } from '../../design/Button.tsx';
import { useSay } from '../../i18n/say.ts';
import { usePage } from '../../store/hooks/use-page.ts';
import css from './backup.module.css';

const texts = defineTexts('backup', {
  download: 'Download a backup',
  risk: 'This browser may erase your saved work, for example when you stay away for a week.',
  leftOut:
    "The link doesn't have your clusters, files, exam answers or classroom. A backup has everything.",
});

/** With `isQuiet`, it looks like a link in a line of text. */
export function BackupButton({ isQuiet = false }: { readonly isQuiet?: boolean }) {
  const page = usePage();
  const say = useSay();
  const save = async () => (await import('./backup-file.ts')).downloadBackup(page);
  const Press = isQuiet ? 'button' : Button;
  return (
    <Press type="button" onClick={() => page.errors.catch(save())} data-backup>
      {say(texts.download())}
    </Press>
  );
}

/** Shown unless the browser has agreed to keep the storage. Use it where there is work to lose. */
export function StorageRisk({ hasButton = false }: { readonly hasButton?: boolean }) {
  const page = usePage();
  const say = useSay();
  const [isKept, setKept] = useState(true);
  useEffect(() => {
    // Over plain HTTP there is no such agreement, and no `navigator.storage`.
    const check = async () => setKept(isSecureContext && (await navigator.storage.persisted()));
    page.errors.catch(check());
  }, [page]);

  if (isKept) return null;
  return (
    <p className={css.line} data-storage-risk>
      {say(texts.risk())}
      {hasButton && <BackupButton isQuiet />}
    </p>
  );
}

export function LeftOutOfLink() {
  const say = useSay();
  return (
    <p className={css.line}>
      {say(texts.leftOut())}
      <BackupButton isQuiet />
    </p>
  );
}
