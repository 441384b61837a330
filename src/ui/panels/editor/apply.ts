// Applies the open file, or its whole folder, with the command that a user would type.
import type { HomeFile } from '#actions/command.ts';
import { Demo } from '../../clusters/leave-demo.ts';
import { awaitsFirstVisitors, sendFirstVisitors } from './first-visitors.ts';
import { runLine } from '../../store/commands/terminal-commands.ts';
import { addUsualAddOns, whenFinished } from '../../store/commands/add-ons.ts';
import { isEditorDraft } from '../../store/files/draft-store.ts';
import { byName, nameOf, pathOf } from '../../store/files/files-store.ts';
import { firstPrompt, promptOf } from '../../store/mirror/terminal-store.ts';
import { TypeAhead } from '../../store/commands/type-ahead.ts';
import {
  commandOf,
  isInside,
  projectOf,
  type Files,
  type Project,
} from '../../store/files/project.ts';
import { saveChanged } from '../../store/commands/file-actions.ts';
import type { Page } from '../../store/page.ts';
import { showResult } from '../../store/commands/show-panel.ts';
import type { Accepted } from '../../store/connection/session-client.ts';
import { openFileOf, type OpenFile } from './open-file.ts';
import type { Part } from './parts.ts';
import { UploadStore } from './upload-store.ts';

const isAtHome = (page: Page): boolean =>
  promptOf(page.terminal.state, 'laptop') === firstPrompt('laptop');

/** Gives the user's first app a cluster without the demo. True if it does. */
async function leaveDemoFor(page: Page, texts: readonly string[]): Promise<boolean> {
  const demo = page.part(Demo);
  if (demo.state.phase !== 'offered') return false;

  // Most first files are the example, whose Apply shouldn't wait for a YAML parser.
  const mayBelong = texts.some((text) => /namespace|\.shop/.test(text));
  if (mayBelong && (await import('./belongs-with-demo.ts')).belongsWithDemo(texts)) return false;
  return !page.hasLeft && demo.leave();
}

function textsOf(page: Page, { name, kind }: Project): readonly string[] {
  return Object.entries(page.files.textsByName())
    .filter(([each]) => (kind === 'manifest' ? each === name : isInside(each, name)))
    .map(([, text]) => text);
}

type Verb = 'apply' | 'diff';

/**
 * During an upload, the user means its files, so `send` waits for them. If it brings none, nothing
 * is sent.
 */
async function afterUploads(page: Page, send: (page: Page) => Promise<void>): Promise<void> {
  page = page.forThisCluster();

  const uploads = page.part(UploadStore);
  while (uploads.pending !== undefined) if (!(await uploads.pending) || page.hasLeft) return;
  await send(page);
}

/** Applies or diffs the open file's project, after asking which one is meant if that isn't clear. */
export const sendOpenFile = (page: Page, how: Verb): Promise<void> =>
  afterUploads(page, (here) => sendFile(here, openFileOf(here).file, how));

async function sendFile(page: Page, { path, project }: OpenFile, how: Verb): Promise<void> {
  if (project === undefined) return;
  // A lesson says what to apply.
  if (project.kind === 'manifest' || page.lesson.state.phase !== 'list')
    return sendProject(page, path, project, how);

  const { chooseParts, chooseOverlay } = await import('./questions.ts');
  const uploads = page.part(UploadStore);
  const isGuess =
    how === 'apply' && uploads.state.guessed === nameOf(path) && !page.files.unapplied.has(path);
  const parts = isGuess ? await chooseParts(page) : 'only';
  if (parts === 'only') {
    const meant = project.kind === 'chart' ? project : await chooseOverlay(page, project.name);
    return meant && sendProject(page, path, meant, how);
  }

  const [target, ...others] = parts ?? [];
  if (target === undefined) return;

  uploads.noteChosen();
  page.files.open(pathOf(target.file));
  if (others.length > 0) return applyParts(page, [target, ...others]);
  if (target.manifests !== undefined) return applyAll(page, target.manifests);

  const chosen = projectOf(target.file, page.files.textsByName());
  return chosen && sendProject(page, pathOf(target.file), chosen, how);
}

/** An overlay reads its base, and a chart reads its values. The command itself saves the file at `path`. */
const saveOthers = (page: Page, path: string): Promise<void> =>
  saveChanged(
    page,
    Object.keys(page.drafts.state).filter((other) => other !== path && !isEditorDraft(other)),
  );

/** Applies an upload's charts, kustomizations and manifests with one line. */
async function applyParts(page: Page, parts: readonly [Part, ...Part[]]): Promise<void> {
  const [{ commandForParts }, { includeSkipped }] = await Promise.all([
    import('./parts.ts'),
    import('./questions.ts'),
  ]);
  for (const part of parts)
    if (part.kind !== 'manifest' && !(await includeSkipped(page, part))) return;

  page.part(UploadStore).noteApplied();

  const isNewCluster = await leaveDemoFor(
    page,
    parts.map(({ text }) => text),
  );
  const [{ file: name }] = parts;
  await saveOthers(page, pathOf(name));

  const files = page.files.textsByName();
  const line = commandForParts(parts, files, isNewCluster || isAtHome(page));
  await applyWith(page, line, { name, text: files[name] ?? '' });
}

async function sendProject(page: Page, path: string, project: Project, how: Verb): Promise<void> {
  if (!(await page.files.areStillCurrent([path])) || page.hasLeft) return;

  page.files.open(path);
  if (project.kind !== 'manifest') {
    const { includeSkipped } = await import('./questions.ts');
    if (!(await includeSkipped(page, project))) return;
  }

  const isNewCluster = how === 'apply' && (await leaveDemoFor(page, textsOf(page, project)));
  if (project.kind !== 'manifest') await saveOthers(page, path);

  const line = commandOf(project, how, isNewCluster || isAtHome(page));
  const file = { name: nameOf(path), text: page.files.texts()[path] ?? '' };
  if (how === 'apply') return applyWith(page, line, file);

  page.terminal.choose('laptop');
  page.view.report({ type: 'outputExpected' });
  await runLine(page, line, 'laptop', { file });
}

/** Saves and applies several manifests. */
async function applyAll(page: Page, all: Files): Promise<void> {
  const [{ commandForAll }, { withoutConflicts }] = await Promise.all([
    import('./file-set.ts'),
    import('./questions.ts'),
  ]);
  const files = await withoutConflicts(page, all);
  if (files === undefined) return;

  page.part(UploadStore).noteApplied();

  const isNewCluster = await leaveDemoFor(page, Object.values(files));
  await saveChanged(page, Object.keys(files).map(pathOf));

  // Slow motion knows an Apply button by its file.
  const [file] = Object.entries(files).map(([name, text]) => ({ name, text }));
  if (file !== undefined)
    await applyWith(page, commandForAll(files, isNewCluster || isAtHome(page)), file);
}

/** Runs `line` on the laptop, and then installs the add-ons that its objects need. */
async function applyWith(page: Page, line: string, file: HomeFile): Promise<void> {
  page.terminal.choose('laptop');
  page.files.unapplied.delete(pathOf(file.name));

  // In a lesson the result replaces the editor, which a rejected file still needs.
  const waitsForVerdict = page.lesson.state.phase === 'running';
  if (!waitsForVerdict) showResult(page);

  // While another command runs, what the user types is its input.
  const isIdle = page.terminal.state.busy['laptop'] !== true;
  const awaitsVisitors = awaitsFirstVisitors(page);
  const accepted = await runLine(page, line, 'laptop', { file });
  if (accepted === undefined) return;

  const rest = finish(page, accepted, line, waitsForVerdict);
  if (awaitsVisitors) sendFirstVisitors(page, line, rest);

  const mayAddAddOns = isIdle && page.lesson.state.phase === 'list';
  await (mayAddAddOns ? page.part(TypeAhead).holdDuring(rest) : rest);
}

async function finish(page: Page, accepted: Accepted, line: string, waitsForVerdict: boolean) {
  await whenFinished(page, accepted);
  if (waitsForVerdict) {
    const { entries } = page.terminal.state;
    const hasFailed =
      entries['laptop']?.findLast(({ kind }) => kind === 'line' || kind === 'stderr')?.hasFailed ===
      true;
    // An incident or an exam has no tutor to repeat the error.
    const { lesson, attempt } = page.lesson.state;
    if (!hasFailed) showResult(page);
    else if ((lesson?.incident ?? attempt.question) !== undefined)
      page.view.report({ type: 'outputExpected' });
  }

  await addUsualAddOns(page, accepted.event, line);
}

/** Apply all: the open file, with the manifests that belong with it. */
export const applyFileSet = (page: Page): Promise<void> =>
  afterUploads(page, async (here) => {
    const { file, texts } = openFileOf(here);
    const { fileSetOf } = await import('./file-set.ts');
    const all = fileSetOf(nameOf(file.path), byName(texts), here.part(UploadStore).state.names);
    // An upload may have opened a chart, or a file on its own.
    const isSet = file.project?.kind === 'manifest' && Object.keys(all).length > 1;
    await (isSet ? applyAll(here, all) : sendFile(here, file, 'apply'));
  });
