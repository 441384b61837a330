// Ctrl-K: finds an object by its name or label, a machine, a file, a lesson or an action, and
// searches the course's notes. Loaded lazily.
import { useEffect, useEffectEvent, useState } from 'react';
import { Command } from 'cmdk';
import { say, useSay } from '../i18n/say.ts';
import { useFirstItems } from '../design/ShowMore.tsx';
import { DialogFrame } from '../design/DialogFrame.tsx';
import type { MenuItems } from '../design/Menu.tsx';
import { useNotebook } from '../panels/learn/notebook.ts';
import { findResults, ResultText } from '../panels/learn/SearchResults.tsx';
import { isInExam } from '../store/lesson/lesson-store.ts';
import { isHiddenByTeacher } from '../store/address/address.ts';
import { continueLesson, openNotes } from '../panels/lesson/lesson-player.ts';
import { undo } from '../store/commands/player-controls.ts';
import { nameOf } from '../store/files/files-store.ts';
import { proseOf } from '../store/lesson/lesson-library.ts';
import { moreItems } from './more-items.ts';
import { findEntries, isEnter, type Entry, type Query } from './search.ts';
import type { Page } from '../store/page.ts';
import { usePage } from '../store/hooks/use-page.ts';
import { hidesProblems } from '../store/hooks/shown-problems.ts';
import { abilitiesTitle } from '../labels/abilities.ts';
import { deskLabels } from '../labels/desk.ts';
import { pageLabels } from '../labels/page.ts';
import { uiLabels } from '../labels/ui.ts';
import { chooseTab } from '../store/commands/show-panel.ts';
import css from './search.module.css';

function inCluster(page: Page): readonly Entry[] {
  const { objects, pods, machines } = page.scene.state;
  const stored = [
    ...objects.values(),
    ...[...pods.values()].map((pod) => ({ ...pod, kind: 'Pod' })),
  ];
  // List the user's objects before the system's.
  const isOwn = ({ namespace }: { readonly namespace: string }): number =>
    Number(namespace !== '' && !namespace.startsWith('kube-'));

  return [
    ...[...machines.values()].map(({ id, name }) => ({
      title: name,
      about: say(deskLabels['search.machine']()),
      run: () => page.view.select(id),
    })),
    ...stored
      .toSorted((a, b) => isOwn(b) - isOwn(a))
      .map(({ id, kind, namespace, name, labels }) => ({
        title: name,
        about: `${kind} ${namespace}`.trim(),
        labels: Object.entries(labels).map((label) => label.join('=')),
        run: () => page.view.select(id),
      })),
  ];
}

function ofMenu(items: MenuItems, about: string): readonly Entry[] {
  return items
    .filter((item) => item !== false)
    .flatMap(({ label, run, items: inner = [] }) =>
      run === undefined ? ofMenu(inner, label) : [{ title: label, about, run }],
    );
}

function actions(page: Page): readonly Entry[] {
  const tools = (['files', 'terminal', 'browser', 'etcd'] as const).map((name) => ({
    label: say(pageLabels[`dock.${name}`]()),
    run: () => chooseTab(page, name),
  }));
  const hasAbilities = page.apps.state.abilities.length > 0 && !hidesProblems(page.lesson.state);
  const others = [
    hasAbilities && {
      label: say(abilitiesTitle()),
      run: () => page.view.report({ type: 'abilitiesRequested' }),
    },
    { label: say(pageLabels['top.break']()), run: () => page.view.openDialog('break') },
    { label: say(pageLabels['time.undoLong']()), run: () => undo(page) },
  ];

  return ofMenu(
    [...tools, ...others, ...moreItems(page, false)],
    say(deskLabels['search.action']()),
  );
}

async function filesAndLessons(page: Page): Promise<readonly Entry[]> {
  const [library] = await Promise.all([page.lesson.loadLibrary(), page.files.refresh()]);
  const openFile = (path: string) => () => {
    page.files.open(path);
    page.view.report({ type: 'fileOpened' });
  };

  const lessons = isHiddenByTeacher('course') ? [] : Object.values(library.lessons);

  return [
    ...Object.keys(page.files.texts()).map((path) => ({
      title: nameOf(path),
      about: say(deskLabels['search.file']()),
      run: openFile(path),
    })),
    ...lessons.map((lesson) => ({
      title: proseOf(lesson, page.settings.state.language).title,
      about: say(deskLabels['search.lesson']()),
      run: () => page.errors.catch(continueLesson(page, lesson.id)),
    })),
  ];
}

/** The user may be in the middle of a word. */
function focusAtEnd(input: HTMLInputElement | null): void {
  input?.focus();
  input?.setSelectionRange(input.value.length, input.value.length);
}

interface Props {
  readonly query: Query;
  readonly setQuery: (query: Query) => void;
}

export function SearchDialog({ query: { text, isEntered = false }, setQuery }: Props) {
  const page = usePage();
  const say = useSay();
  const [entries, setEntries] = useState(() => [...actions(page), ...inCluster(page)]);
  const [hasAllEntries, setHasAllEntries] = useState(false);
  useEffect(() => {
    const add = (more: readonly Entry[]) => setEntries((before) => [...before, ...more]);
    const loading = filesAndLessons(page).then(add);
    page.errors.catch(loading.finally(() => setHasAllEntries(true)));
  }, [page]);

  const notebook = useNotebook();
  const hasNotes = notebook && !isHiddenByTeacher('course') && !isInExam(page.lesson.state);
  const results = hasNotes ? findResults(notebook, text).results : [];

  const [found, more] = useFirstItems(findEntries(entries, text), 40);

  const choose = (run: () => void) => {
    page.view.closeDialog();
    // Let the dialog restore focus first, so that the entry can then move it.
    setTimeout(run, 50);
  };

  // A file or a lesson may rank first, but the notes always come last.
  const [note] = results;
  const best = found[0]?.entry.run ?? (note && (() => openNotes(page, note.place)));
  const isDue = isEntered && hasAllEntries && best !== undefined;
  const chooseBest = useEffectEvent(() => best && choose(best));
  useEffect(() => {
    if (isDue) chooseBest();
  }, [isDue]);

  return (
    <DialogFrame
      title={say(deskLabels['search.title']())}
      closeLabel={say(uiLabels['help.close']())}
      close={() => page.view.closeDialog()}
    >
      <Command
        className={css.search}
        label={say(deskLabels['search.title']())}
        shouldFilter={false}
        vimBindings={false}
      >
        <Command.Input
          value={text}
          onValueChange={(typed) => setQuery({ text: typed })}
          onKeyDown={({ nativeEvent }) => {
            if (isEnter(nativeEvent) && best === undefined) setQuery({ text, isEntered: true });
          }}
          placeholder={say(deskLabels['search.hint']())}
          ref={focusAtEnd}
        />
        <Command.List label={say(deskLabels['search.title']())}>
          <Command.Empty>{say(deskLabels['search.nothing']())}</Command.Empty>
          {found.map(({ entry, label }) => {
            const key = String(entries.indexOf(entry));
            return (
              <Command.Item key={key} value={key} onSelect={() => choose(entry.run)}>
                <b>{entry.title}</b> <code>{label}</code> <span>{entry.about}</span>
              </Command.Item>
            );
          })}
          {results.map((result) => (
            <Command.Item
              key={result.key}
              value={result.key}
              onSelect={() => choose(() => openNotes(page, result.place))}
            >
              <ResultText result={result} />
            </Command.Item>
          ))}
        </Command.List>
      </Command>
      {more}
    </DialogFrame>
  );
}
