// Encodes the current moment for links and images.
import type { HomeFile } from '#actions/command.ts';
import { textsIn } from '#actions/credentials.ts';
import { Mask } from '#actions/mask.ts';
import type { Run } from '#actions/run.ts';
import { findSecretValues } from '#actions/secret-values.ts';
import { definedFields, nonEmpty } from '#lib/defined-fields.ts';
import { defineText } from '#text/text.ts';
import { say } from '../../i18n/say.ts';
import { encodeLinkIfItFits } from '#session/links/encode-link.ts';
import { decodeLink, maxOpenFiles } from '#session/links/link.ts';
import { problemText } from '../../clusters/read-run.ts';
import { helloPath, nameOf } from '../../store/files/files-store.ts';
import { linkLimits } from '#session/run/opening.ts';
import type { Page } from '../../store/page.ts';
import { isMadeByHand } from '../editor/clean-objects.ts';

export const tooLarge = defineText(
  'share.tooLarge',
  'This run is too large for a link. The limit is {{characters, number}} characters, and {{megabytes}} MB before compression.',
);

export interface Shared {
  /** What a link replays: `watched`, and then an input that saves the editor's unsaved text. */
  readonly run: Run;
  /** The page's run, up to the moment shown. */
  readonly watched: Run;
  /** Whether the page has inputs after that moment. */
  readonly isCut: boolean;
  /** The text after `#run=`. */
  readonly packed: string;
  readonly momentMs: number;
  /** The indexes of the inputs that failed and changed nothing. */
  readonly mistakes: readonly number[];
  /** The names of the user's Secrets, some of which no search of the inputs would find. */
  readonly secrets: readonly string[];
  /** For pictures of this moment. */
  readonly mask: Mask;
  /** Why the link could not be opened. */
  readonly problem: string | undefined;
}

/** The editor's texts that the laptop doesn't have. The one in front is last, and so opens first. */
function unsavedFiles({ files, drafts }: Page): readonly HomeFile[] {
  const { saved, chosen } = files.state;
  const texts = files.texts();
  // Every page has the untouched hello.yaml.
  const isUnsaved = (path: string) =>
    path in drafts.state || (!(path in saved) && path !== helloPath && texts[path] !== '');

  return files
    .tabs()
    .filter(isUnsaved)
    .toSorted((a, b) => Number(a === chosen) - Number(b === chosen))
    .map((path) => ({ name: nameOf(path), text: texts[path] ?? '' }));
}

/** The one in front is last. An earlier moment's link must not name a file from after it. */
function openFiles({ files }: Page, { inputs }: Run, isCut: boolean): readonly string[] {
  const { chosen } = files.state;
  // A link that names no file opens the applied ones, which the user has closed.
  if (chosen !== undefined && files.tabs().length === 0 && !isCut) return [nameOf(helloPath)];

  const sent = isCut ? JSON.stringify(inputs) : undefined;
  return files
    .tabs()
    .toSorted((a, b) => Number(a === chosen) - Number(b === chosen))
    .map(nameOf)
    .filter((name) => sent?.includes(name) ?? true)
    .slice(-maxOpenFiles);
}

function withFiles(run: Run, files: readonly HomeFile[], atMs: number): Run {
  if (files.length === 0) return run;

  const command = { do: 'save', machine: 'laptop', files } as const;
  return { ...run, inputs: [...run.inputs, { atMs, command }] };
}

/** Packs the run up to the displayed moment, the editor's text and the open step into the text of a link. */
export async function packMoment(page: Page): Promise<Shared> {
  // After a crash there is no session to ask.
  const stopped = page.run.state.phase === 'crashed' ? page.saver.place : undefined;

  // The session responds in order, so the frame from an earlier pause has arrived by then. The
  // picture may still lag behind it.
  const whole = stopped?.run ?? (await page.session.readRun());
  page.presentation.applyPending();

  const told = page.story.state.openStory?.story;
  const momentMs = Math.max(page.run.state.nowMs, stopped?.atMs ?? 0);
  const watched = { ...whole, inputs: whole.inputs.filter(({ atMs }) => atMs <= momentMs) };
  const run = withFiles(watched, unsavedFiles(page), momentMs);
  const isCut = watched.inputs.length < whole.inputs.length;
  const story =
    told === undefined ? undefined : { root: told.root, step: Math.max(1, told.steps.length) };
  const landmark = await page.session.query({ query: 'landmark', atMs: momentMs, told: story });
  const outcomes = (await page.session.query({ query: 'input-outcomes' })) ?? [];
  const secrets = (await page.session.query({ query: 'objects', kinds: ['Secret'] })) ?? [];
  const packed = encodeLinkIfItFits({
    run,
    momentMs,
    language: page.settings.state.language,
    ...definedFields({
      landmark,
      files: nonEmpty(openFiles(page, run, isCut)),
      view: page.view.state.picture === 'machines' ? undefined : page.view.state.picture,
    }),
  });

  return {
    run,
    watched,
    isCut,
    packed: packed ?? '',
    momentMs,
    mistakes: watched.inputs.flatMap((_, at) => (outcomes[at]?.isMistake ? at : [])),
    secrets: secrets.filter(isMadeByHand).flatMap(({ metadata }) => metadata.name ?? []),
    mask: new Mask(findSecretValues(textsIn(run), secrets)),
    problem:
      packed === undefined
        ? say(tooLarge(linkLimits))
        : decodeLink(packed).problems.map(problemText)[0],
  };
}
