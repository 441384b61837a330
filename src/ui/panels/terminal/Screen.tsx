// One terminal: the output, followed by a real input line (so that Hangul and on-screen keyboards
// work), or the editor that runs in it.
import { lazy, useEffect, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { shortPod } from '#scene/story/names.ts';
import { Button } from '../../design/Button.tsx';
import { runLine, typeIn } from '../../store/actions.ts';
import { showPanel } from '../../store/show-panel.ts';
import { openLine, type TerminalEntry } from '../../store/terminal-screen.ts';
import { placeOf, promptOf, type TerminalId } from '../../store/terminal-store.ts';
import { openSite } from '../browser/request.ts';
import { CommandLine } from './CommandLine.tsx';
import { fetchAddresses, type Ask } from './fetch-addresses.ts';
import { FirstSteps } from './FirstSteps.tsx';
import { Output } from './Output.tsx';
import type { Page } from '../../store/page.ts';
import { useTerminal, usePage, useScene } from '../../store/use-page.ts';
import { Part } from '../../design/Part.tsx';
import css from './terminal.module.css';

const TextEditor = lazy(() => import('./TextEditor.tsx'));

/**
 * Hands lines to the shell. While a command runs they are typed ahead: that command's input, or the
 * next commands. This is the only way to `fetchAddresses`, so the page fetches nothing that a
 * person has not entered here.
 */
async function submit(page: Page, id: TerminalId, text: string, ask: Ask): Promise<void> {
  const { busy, prompts } = page.terminal.state;
  if (busy[id] === true) return typeIn(page, id, `${text}\n`);
  if (text.trim() === '' && prompts[id] !== '> ') return;
  const downloads = text.includes('https://')
    ? await fetchAddresses(page, text, placeOf(id).machine, ask)
    : [];
  page.terminal.setBusy(id, true);
  page.errors.catch(
    runLine(page, text, id, downloads.length > 0 ? { downloads } : {}).then((accepted) => {
      if (accepted === undefined) page.terminal.setBusy(id, false);
    }),
  );
}

interface Props {
  readonly id: TerminalId;
  readonly isActive: boolean;
}

export function Screen(props: Props) {
  const page = usePage();
  const edit = useTerminal((state) => state.edits[props.id]);
  const hadEditor = useRef(false);
  // The shell gets the keys back from the editor.
  useEffect(() => {
    if (hadEditor.current && edit === undefined) showPanel(page, 'terminal');
    hadEditor.current = edit !== undefined;
  }, [page, edit]);
  if (edit === undefined) return <Shell {...props} />;
  return (
    <div className={css.editor} data-edit={edit.what}>
      <Part name="editor">
        <TextEditor key={edit.turn} edit={edit} />
      </Part>
    </div>
  );
}

function Shell({ id, isActive }: Props) {
  const page = usePage();
  const { t } = useTranslation();
  const { machine } = placeOf(id);
  const entries = useTerminal((state) => state.entries[id]);
  const prompt = useTerminal((state) => promptOf(state, id));
  const isBusy = useTerminal((state) => state.busy[id] === true);
  const isNode = useScene((scene) => scene.machines.get(machine)?.role !== 'client');
  const [question, setQuestion] = useState<{
    readonly host: string;
    readonly answer: (isAllowed: boolean) => void;
  }>();
  const screen = useRef<HTMLDivElement>(null);
  const isAtEnd = useRef(true);
  const submitted = useRef(Promise.resolve());
  const toEnd = () => {
    if (screen.current !== null) screen.current.scrollTop = screen.current.scrollHeight;
  };
  // Follow new output only if the user has not scrolled up.
  useEffect(() => {
    if (isAtEnd.current && (entries !== undefined || question !== undefined)) toEnd();
  }, [entries, question]);
  const ask: Ask = (host) =>
    new Promise<boolean>((answer) => setQuestion({ host, answer })).finally(() => {
      setQuestion(undefined);
      showPanel(page, 'terminal');
    });
  const send = (text: string) => {
    isAtEnd.current = true;
    // A line waits for an earlier one whose files are still being fetched.
    submitted.current = submitted.current
      .then(() => submit(page, id, text, ask))
      .catch((error: unknown) => page.errors.report(error));
  };
  return (
    <div
      className={css.screen}
      ref={screen}
      role="presentation"
      onScroll={({ currentTarget: { scrollTop, scrollHeight, clientHeight } }) => {
        isAtEnd.current = scrollHeight - scrollTop - clientHeight < 40;
      }}
      onClick={({ currentTarget, target }) => {
        // As in any terminal, a click goes to the line; one that ends a selection, or meant a
        // button, does not.
        if (getSelection()?.isCollapsed !== false && !(target as Element).closest('button'))
          currentTarget.querySelector('input')?.focus({ preventScroll: true });
      }}
    >
      <div
        className={css.log}
        role="log"
        aria-label={t('terminal.label', { machine: id.replace('#', ' ') })}
        tabIndex={0}
      >
        {entries === undefined ? (
          <FirstSteps isNode={isNode} run={send} />
        ) : (
          <Output entries={entries} hasOpenLine={isBusy} />
        )}
      </div>
      <FullName output={entries?.at(-1)?.text ?? ''} />
      {isBusy && !isNode && <ForwardedPorts entries={entries ?? []} />}
      {question === undefined ? (
        <CommandLine
          terminal={id}
          inputId={isActive ? 'terminal-line' : 'terminal-line-beside'}
          prompt={isBusy ? openLine(entries) : prompt}
          isBusy={isBusy}
          send={send}
          onGrown={() => (entries === undefined ? undefined : toEnd())}
        />
      ) : (
        <Question {...question} />
      )}
    </div>
  );
}

const focusFirstButton = (box: HTMLElement | null): void => box?.querySelector('button')?.focus();

function Question({
  host,
  answer,
}: {
  readonly host: string;
  readonly answer: (isAllowed: boolean) => void;
}) {
  const { t } = useTranslation('desk');
  return (
    <div
      className={css.question}
      ref={focusFirstButton}
      role="alertdialog"
      aria-label={t('fetch.question', { host })}
    >
      <p>{t('fetch.question', { host })}</p>
      <Button kind="primary" onClick={() => answer(true)}>
        {t('fetch.yes')}
      </Button>
      <Button onClick={() => answer(false)}>{t('fetch.no')}</Button>
    </div>
  );
}

/** Links to the ports that the running `kubectl port-forward` has opened. */
function ForwardedPorts({ entries }: { readonly entries: readonly TerminalEntry[] }) {
  const page = usePage();
  const { t } = useTranslation('desk');
  const output = entries.slice(entries.findLastIndex(({ kind }) => kind === 'line') + 1);
  const ports = output.flatMap(({ text }) =>
    [...text.matchAll(/^Forwarding from 127\.0\.0\.1:(\d+)/gm)].map(([, port]) => port),
  );
  return ports.map((port) => (
    <button
      key={port}
      type="button"
      className={css.hint}
      onClick={() => page.errors.catch(openSite(page, `localhost:${port}`))}
    >
      {t('terminal.openPort', { port })}
    </button>
  ));
}

/**
 * Helps a reader who typed a pod's name as the picture shows it. It stands outside the log, because
 * kubectl did not print it.
 */
function FullName({ output }: { readonly output: string }) {
  const { t } = useTranslation();
  const short = /pods "(\S+)" not found/.exec(output)?.[1];
  const name = useScene(
    ({ pods }) =>
      short &&
      [...pods.values()].find((pod) => pod.name !== short && shortPod(pod.name) === short)?.name,
  );
  return (
    name !== undefined && (
      <p role="status" className={css.hint}>
        {t('terminal.fullName', { short, name })}
      </p>
    )
  );
}
