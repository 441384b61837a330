// Writes what a user did as a scene's markup, for Share → Figure. `outlineRun` chooses the steps.
// Their recording, a rehearsal, lists the moments, from which `writeDraft` chooses the captions.
import { parseDocument, stringify, visit } from 'yaml';
import type { Command, HomeFile } from '#actions/command.ts';
import type { Run } from '#actions/run.ts';
import { isAside } from '#actions/aside.ts';
import type { InputOutcome } from '#session/answers.ts';
import { findScenes } from './markup.ts';
import { limits, readingMs, type Moment } from './script.ts';

/** A draft drops moments, and then its first steps, until it plays for about this long. */
const targetMs = 30_000;
/** Within this time, a fault has had all its effects. */
const faultMs = 7 * 60_000;
/** For a command that is still running, such as a drain that a budget blocks. */
const unfinishedMs = 90_000;

/** A command that only prints something. */
const reading =
  /^((kubectl|k|helm) (-\S+ (\S+ )??)*(get|describe|logs|top|explain|events|version|cluster-info|api-\w+|auth|diff|list|ls|status|history|wait|rollout (status|history))|ls|cat|echo|pwd|clear|help|history|curl|watch|grep|head|tail|wc|jq|sort|less|vim?|nano)( [^>]*)?$/;

const isRead = (line: string): boolean =>
  line.split(/[;|&\n]+/).every((part) => reading.test(part.trim()));

/** A step as it's written in a script. */
type Written = Readonly<Record<string, unknown>>;

/** A hidden step that saves a file on the laptop. */
function write({ name, text }: HomeFile): Written {
  const folder = name.includes('/') ? `mkdir -p "$(dirname '${name}')"; ` : '';
  return { run: `${folder}cat > '${name}' <<'END'\n${text.trimEnd()}\nEND\n`, hide: true };
}

function filesOf(command: Command): readonly HomeFile[] {
  if (command.do === 'save') return command.machine === 'laptop' ? command.files : [];
  return command.do === 'run' && command.file !== undefined ? [command.file] : [];
}

/** Empty if no action can express the command. */
function actionsOf(command: Command): readonly Written[] {
  switch (command.do) {
    case 'run': {
      const { line, stdin, machine } = command;
      if (stdin !== undefined) return [];
      return [machine === 'laptop' ? { run: line } : { run: line, on: machine }];
    }
    case 'power':
      return [{ [command.on ? 'power-on' : 'power-off']: command.machine }];
    case 'kill':
    case 'freeze':
    case 'thaw':
      return [{ [command.do]: `${command.machine}/${command.process}` }];
    case 'traffic':
      return [{ traffic: { target: command.target, rate: command.ratePerSecond } }];
    case 'fault': {
      const { kind, from, to } = command.rule;
      return kind === 'cut' && from.length === 1 && to.join() === '*' ? [{ isolate: from[0] }] : [];
    }
    case 'missing-image':
      return [{ 'missing-image': command.image }];
    case 'heal-all':
      return [{ 'heal-all': true }];
    default:
      return [];
  }
}

/** A line that changes nothing in the cluster may still prepare a later one, as `cd` does. */
function roleOf(
  command: Command,
  outcome: InputOutcome | undefined,
): 'shown' | 'hidden' | 'dropped' {
  if (command.do === 'save' || command.do === 'interrupt') return 'dropped';
  if (command.do === 'missing-image' || command.do === 'traffic') return 'hidden';
  if (command.do !== 'run') return 'shown';

  if (isRead(command.line)) return 'dropped';
  if (outcome?.isChange === true && !isAside(command.line)) return 'shown';
  return outcome?.exitCode === 0 ? 'hidden' : 'dropped';
}

export interface Outline {
  readonly run: Run;
  /** Those that will be shown have empty `captions`. */
  readonly steps: readonly Written[];
  /** The kinds of input that no action can express. */
  readonly leftOut: readonly string[];
}

/** The steps that repeat a run's inputs from the index `first`, up to `untilMs`. */
export function outlineRun(
  run: Run,
  untilMs: number,
  first: number,
  outcomes: readonly (InputOutcome | undefined)[],
): Outline {
  const inputs = run.inputs
    .map((input, at) => ({
      ...input,
      exitCode: outcomes[at]?.exitCode,
      role: roleOf(input.command, outcomes[at]),
    }))
    .filter(({ atMs }, at) => at >= first && atMs <= untilMs);
  const steps: Written[] = [];
  const leftOut = new Set<string>();
  /** A file is written just before the next command, however often it was saved. */
  const unwritten = new Map<string, HomeFile>();

  for (const [at, { atMs, command, role, exitCode }] of inputs.entries()) {
    for (const file of filesOf(command)) unwritten.set(file.name, file);
    if (role === 'dropped') continue;

    if (command.do === 'run') {
      steps.push(...[...unwritten.values()].map(write));
      unwritten.clear();
    }

    const limitMs = exitCode === undefined ? unfinishedMs : Infinity;
    // A fault gets as much time as the user gave it. The last one runs to its end.
    const next = inputs.slice(at + 1).find((each) => each.role === 'shown');
    const pauseMs = command.do === 'run' ? limitMs : (next?.atMs ?? Infinity) - atMs;
    const within = pauseMs < faultMs ? `${Math.max(1, Math.round(pauseMs / 1000))}s` : undefined;

    const [action] = actionsOf(command);
    if (action === undefined) leftOut.add(command.do);
    else
      steps.push(
        role === 'hidden' ? { ...action, hide: true } : { ...action, within, captions: {} },
      );
  }

  return {
    run,
    steps: steps.slice(0, steps.findLastIndex((step) => 'captions' in step) + 1),
    leftOut: [...leftOut],
  };
}

/** The outline as an element. Undefined if it has nothing to show, or can't be written safely. */
export function markupOf({ run, steps }: Outline, direction: Written = {}): string | undefined {
  const { seed, nodes } = run;
  const preset = run.start === 'shop' ? 'shop' : run.preset;
  const attributes = Object.entries({ preset, seed, nodes, ...direction })
    .flatMap(([name, value]) => (value === undefined ? [] : `${name}="${value}"`))
    .join(' ');

  const text = stringify(steps, { lineWidth: 0 });
  // Such a line would end the script element, and the rest of it would be the post's own HTML.
  if (steps.length === 0 || /<\/(script|terrarium-scene)/i.test(text)) return undefined;
  return `<terrarium-scene ${attributes} autoplay><script type="text/steps">\n${text}</script></terrarium-scene>`;
}

const durationOf = (moments: readonly Moment[]): number =>
  moments.reduce((sum, { playedMs, text }) => sum + Math.max(playedMs, readingMs(text)), 0);

/** A step keeps its action and its result for as long as it's shown. The oldest details go first. */
function chooseMoments(steps: readonly (readonly Moment[])[]): readonly Moment[] {
  const details = steps.flatMap((moments) => moments.slice(2, -1));
  // A count that is about to change isn't worth a stop.
  let kept = steps
    .flatMap((moments, at) => moments.slice(at === 0 ? 0 : 1))
    .filter((each) => !details.includes(each) || !each.key.startsWith('ready'));
  for (const detail of details)
    if (durationOf(kept) > targetMs) kept = kept.filter((each) => each !== detail);

  return durationOf(kept) > targetMs && steps.length > 1 ? chooseMoments(steps.slice(1)) : kept;
}

/** `moments` are from the recording of `markupOf(outline)`. The draft draws only what its steps affect. */
export function writeDraft(
  outline: Outline,
  moments: readonly Moment[],
  lang: string,
  view?: 'timeline',
): string | undefined {
  const lines = [...new Set(moments.map(({ line }) => line))];
  const kept = chooseMoments(lines.map((line) => moments.filter((each) => each.line === line)));

  const shown = outline.steps.filter((step) => 'captions' in step);
  const steps = outline.steps.map((step) => {
    const own = kept.filter(({ line }) => line === lines[shown.indexOf(step)]);
    const captions = own.map(({ key, text }) => [key, text.slice(0, limits.captionLength)]);
    return own.length === 0 ? step : { ...step, captions: Object.fromEntries(captions) };
  });

  const names = [...new Set(kept.flatMap(({ show }) => show))];
  const show = names.length > limits.names ? undefined : names.join(' ');
  return markupOf({ ...outline, steps }, view === undefined ? { show, lang } : { view, lang });
}

/** The element in an example's file, with each `{en: …, ko: …}` replaced by its text in one language. */
export function exampleIn(language: 'en' | 'ko', file: string): string {
  const { markup = '', steps = '' } = findScenes(file)[0] ?? {};
  const document = parseDocument(steps);
  visit(document, { Map: (_, map) => (map.has('en') ? map.get(language, true) : undefined) });

  return markup.replace(steps, () => document.toString({ lineWidth: 0 }));
}
