// Says which files and Secrets a link carries, before it is passed on.
import { useTranslation } from 'react-i18next';
import type { Command } from '#actions/command.ts';
import type { Run } from '#actions/run.ts';
import { nameOf } from '../../store/files-store.ts';
import { objectsIn } from '#scene/apps/manifest-lines.ts';
import { useAnswer } from '../../store/use-answer.ts';
import { isMadeByHand } from '../editor/clean-objects.ts';
import css from './share.module.css';

/** `name` is undefined for text that was written in vi or nano. */
function textsIn(command: Command): readonly { readonly name?: string; readonly text: string }[] {
  if (command.do === 'save') return command.files;
  if (command.do === 'edit') return command.text === undefined ? [] : [{ text: command.text }];
  if (command.do !== 'run') return [];
  const fetched = (command.downloads ?? []).map(({ url, text }) => ({ name: url, text }));
  return command.file === undefined ? fetched : [command.file, ...fetched];
}

export function Carried({ run }: { readonly run: Run }) {
  const { t } = useTranslation('desk');
  const onDisk = Object.keys(useAnswer({ query: 'files' }) ?? {}).map(nameOf);
  const stored = (useAnswer({ query: 'objects', kinds: ['Secret'] }) ?? [])
    .filter(isMadeByHand)
    .map(({ metadata }) => metadata.name);
  // A link holds every input, so also the files that were deleted, and the Secrets that were never
  // applied.
  const texts = run.inputs.flatMap(({ command }) => textsIn(command));
  const written = texts
    .flatMap(({ text }) => (text.includes('Secret') ? objectsIn(text) : []))
    .filter(({ kind }) => kind === 'Secret');
  const lists = {
    files: [...new Set([...texts.flatMap(({ name }) => name ?? []), ...onDisk])],
    secrets: [...new Set([...stored, ...written.map(({ name }) => name)])],
  };
  if (run.inputs.length === 0) return null;
  return (
    <section className={css.carried} data-carried>
      <p>{t('carried.about')}</p>
      {(['secrets', 'files'] as const).map(
        (kind) =>
          lists[kind].length > 0 && (
            <details key={kind} open={lists[kind].length < 6} data-kind={kind}>
              <summary>{t(`carried.${kind}`, { count: lists[kind].length })}</summary>
              <code>{lists[kind].toSorted().join(', ')}</code>
            </details>
          ),
      )}
    </section>
  );
}
