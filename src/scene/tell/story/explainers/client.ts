// What kubectl and the shell do on the user's own machine, before and after any request.
import { defineTexts, verbatim } from '#text/text.ts';
import {
  fitLines,
  maxRows,
  rowsOf,
  shorten,
  type AnnotatedLine,
  type AnnotatedModel,
} from '../../../model/closeups/annotated.ts';
import { shortList } from '../../../record/names.ts';
import {
  errorOf,
  failureCodeOf,
  findStream,
  hasFailed,
  outputOf,
  printedBy,
} from '../../../judge/effects/printed.ts';
import { describePrintedColumns } from '../reference/printed-columns.ts';
import { describeTool } from '../reference/tools.ts';
import { effectsOf, hasType, type Effect } from '../../../judge/effects/effect.ts';
import { defineExplainer, type Draft, type StoryContext } from '../explainer.ts';
import { terms } from './kinds.ts';

const texts = defineTexts('explain.client', {
  dryRun: 'The dry run works out the change on your machine, without sending it.',
  aboutDryRun: 'A **client-side dry run** with `-o yaml` is the usual way to generate a manifest.',
  readsConfig: '`{{command}}` only reads your kubeconfig file.',
  serverSide:
    'In a server-side apply, the API server merges objects and tracks who owns each field.',
  rm: 'With `--rm`, kubectl attaches to the pod and deletes it when the session ends.',
  force: "With `--force`, the API server won't wait for a kubelet to confirm the shutdown.",
  proxy:
    'kubectl listens on a local port and forwards requests to the API server with your credentials.',
  drain: 'By default, a drain cordons the node, and then evicts its pods, except DaemonSet pods.',
  diff: '`kubectl diff` compares the stored object with the result of a server-side dry run.',
  explain: "kubectl looks up the documentation in the API server's OpenAPI schema.",
  cp: 'kubectl copies files by running `tar` in the container.',
  wait: 'kubectl waits until the condition is met or time runs out. It changes nothing.',
  'rollout status':
    "By default, kubectl watches the workload's status and waits for the rollout to finish.",
  'rollout history':
    'kubectl builds the history from the old pod templates that the controller has kept.',
  'rollout undo':
    "A rollback is an ordinary update: kubectl restores an earlier revision's pod template.",
  'rollout restart':
    'kubectl adds a timestamp to the pod template, which by default starts a rollout.',
  top: 'kubectl queries the Metrics API, which needs an add-on such as metrics-server.',
  expose: "kubectl builds a Service from the object's selector or labels, and from your flags.",
  'cluster-info':
    "kubectl reads the control plane's address from your kubeconfig and looks up the cluster's add-on Services.",
  'api-resources':
    'kubectl lists the resource types that this API server serves, with their short names and scope.',
  'api-versions':
    "kubectl lists the API groups and versions that you can use as a manifest's `apiVersion`.",
  version:
    'kubectl and the API server have separate versions. They may differ by one minor release.',
  whole: 'kubectl prints the details as `{{format}}`, instead of a summary.',
  aboutWhole: '**spec** is the desired state, and **status** is what components have reported.',
  template: 'kubectl prints only what your {{format}} selects: `{{template}}`.',
  aboutTemplate: 'kubectl does this **formatting** itself. The API server sends whole objects.',
  runs: 'The shell runs {{programs, and}}.',
  prints: 'The command prints `{{text}}`.',
  formats: "This is the command's output.",
  columns: 'This is what the columns mean.',
  aboutSorting:
    'kubectl does the **sorting**, in ascending order. Objects without that field come first.',
  withFlag: 'With `--{{flag}}`, kubectl prints this.',
  builds: '`{{program}}` builds the request from your arguments.',
  options: 'These options change what `{{program}}` does.',
  aboutBuilds:
    'An **imperative command** needs no manifest. It uses the same API as `kubectl apply`.',
  aboutPipe: 'Other programs in the command line run **on your machine**, not in the cluster.',
  stores: 'The shell stores the value in `${{name}}`, for later commands.',
  aboutVariable: "A **shell variable** holds a copy. It doesn't change when the cluster does.",
  unset: "`${{name}}` isn't set, so the shell replaces it with nothing.",
  expanded: 'This is what actually runs.',
  aboutUnset:
    "**Expansion** happens before the command runs. Single quotes leave it to a container's shell.",
  assigns: 'Sets a shell variable for later commands.',
  warns: 'kubectl warns you: `{{warning}}`',
  filters: '`grep` filters the lines by your pattern.',
  noMatch: '`{{command}}` finds no lines, so it prints nothing and exits with 1.',
  aboutStops: "A command isn't a **transaction**. Changes it already made aren't rolled back.",
  aboutWarning: "A **warning** doesn't stop the request.",
  saved: 'The shell writes the output to `{{path}}` instead of the terminal.',
  didSave: 'The output is in `{{path}}`.',
  aboutSaved: 'A **file** on your machine has no effect on the cluster until you apply it.',
  local: 'The command runs without contacting the API server.',
  failed: 'The command ends with an error.',
  refused: 'kubectl itself rejects the command. No request reaches the API server.',
  unreadable: "kubectl can't use one of its input files.",
  aboutInput:
    'kubectl reads **files** on your machine. The API server only receives the objects in them.',
  unknownType: "kubectl can't find `{{type}}` among the API server's resource types.",
  aboutUnknownType:
    'Check the spelling. A custom **resource type** exists only after its CRD is installed.',
  aboutVersion:
    'This cluster serves that kind with the **apiVersion** `{{version}}`. Its fields may differ.',
  syntax: 'This is how to write `kubectl {{command}}`.',
  aboutSyntax:
    'In a **usage line**, you replace the capitalized words. Parts in brackets are optional.',
  aboutSeparator:
    "The **separator** `--` ends kubectl's own arguments. The rest goes to the container.",
});

const describedCommands = [
  'proxy',
  'drain',
  'diff',
  'explain',
  'cp',
  'wait',
  'top',
  'expose',
  'cluster-info',
  'api-resources',
  'api-versions',
  'version',
  'rollout status',
  'rollout history',
  'rollout undo',
  'rollout restart',
] as const;
const printsNoObject = /^(config |version|api-resources)/;
/** These flags need no note. */
const plainFlags = [
  'namespace',
  'filename',
  'image',
  'replicas',
  'kustomize',
  'output',
  'wait',
  'overwrite',
];

function linesOfKubectl({
  command,
  usage,
  flags,
}: Effect<'kubectl.parsed'>['data']): readonly AnnotatedLine[] {
  const noted = flags.filter(({ name }) => !plainFlags.includes(name));
  return [
    { text: `kubectl ${command}`, note: verbatim(usage) },
    ...noted.map((flag) => ({
      text: `  ${flag.short && `-${flag.short}, `}--${flag.name}`,
      note: verbatim(flag.usage),
    })),
  ];
}

/** A command line with these arguments. The shell's own quotes are gone by now. */
export const quoteWords = (words: readonly string[]): string =>
  words
    .map((word) => {
      const quote = word.includes("'") ? '"' : "'";
      return /\s/.test(word) ? `${quote}${word}${quote}` : word;
    })
    .join(' ');

/** The variable that these words set. Without a value, `export` sets none. */
const assignedName = ([first = '', second = '']: readonly string[]): string | undefined =>
  (first === 'export' ? /^(\w+)=/.exec(second) : /^(\w+)=$/.exec(first))?.[1];

/** A program with its arguments, and what it does. */
export function lineOfProgram(words: readonly string[]): AnnotatedLine {
  const [program = ''] = words;
  const note = assignedName(words) ? texts.assigns() : describeTool(program.replace(/.*\//, ''));
  return { text: shorten(quoteWords(words), 70), note };
}

/** The programs other than kubectl that the shell ran. A loop counts once. */
export function otherPrograms(effects: readonly Effect[]): readonly (readonly string[])[] {
  const all = effectsOf(effects, 'command.started').map(({ data }) => data.words);
  return all.filter(
    ([name], at) =>
      name !== 'kubectl' && name !== 'timeout' && all.findIndex(([other]) => other === name) === at,
  );
}

/** The command's programs and their flags, shown above some of its output. */
export function commandCloseUp(
  effects: readonly Effect[],
  label = '',
  text = '',
  inner: readonly AnnotatedLine[] = [],
): AnnotatedModel {
  const parsed = effectsOf(effects, 'kubectl.parsed').map(({ data }) => data);
  const distinct = [...new Map(parsed.map((each) => [each.command, each])).values()];
  const all = [
    ...distinct.flatMap(linesOfKubectl),
    ...inner,
    ...otherPrograms(effects).map(lineOfProgram),
  ];
  const { lines, more } = fitLines(all, text === '' ? maxRows : maxRows - 8);
  return {
    name: 'annotated',
    lines,
    more,
    output: outputOf(label, text, maxRows - 4 - rowsOf(lines)),
  };
}

const hasWritten = (effects: readonly Effect[]) => effects.some((each) => hasType(each, 'write'));
/** A shell on a node is in the cluster, and its files may be the kubelet's. */
const isOnLaptop = (effects: readonly Effect[]) =>
  effectsOf(effects, 'command.started').every(({ place }) => place.machine === 'laptop');
const isStream = ({ data }: Effect) =>
  data.type === 'answer' && ['exec', 'log'].includes(data.request.subresource);

function describeCommand(
  { data: { command, flags: given, dryRun } }: Effect<'kubectl.parsed'>,
  effects: readonly Effect[],
): Pick<Draft, 'sentence' | 'about'> | undefined {
  const flags = given.map(({ name }) => name);
  if (dryRun === 'client') return { sentence: texts.dryRun(), about: texts.aboutDryRun() };
  if (/^config (view|get|current)/.test(command))
    return {
      sentence: texts.readsConfig({ command: `kubectl ${command}` }),
      about: terms.context(),
    };

  const known = describedCommands.find((name) => name === command.replace(/^top .*/, 'top'));
  if (known !== undefined) return { sentence: texts[known]() };
  if (flags.includes('server-side')) return { sentence: texts.serverSide() };
  if (flags.includes('rm')) return { sentence: texts.rm() };

  const deletesPod =
    command === 'delete' && effects.some(({ actor, pod }) => actor === 'user' && pod);

  return deletesPod && flags.includes('force') ? { sentence: texts.force() } : undefined;
}

export const clientWork = defineExplainer({
  name: 'client-work',
  on: ['kubectl.parsed'],
  beat: 'command',
  isSupplementary: true,
  key: ({ data }) => data.command,
  *explain([effect], { command: effects, effects: all }) {
    // A command that failed immediately never did any work.
    const isError = hasFailed(effects) && errorOf(effects) !== '';
    if (isError && !hasWritten(effects) && !/^(diff|top )/.test(effect.data.command)) return;

    const step = { at: effect, closeUp: commandCloseUp([effect]) };
    const words = describeCommand(effect, effects);
    if (words !== undefined) return yield { ...step, ...words };

    const { command, flags } = effect.data;
    const isImperative =
      !['get', 'exec', 'logs'].includes(command) &&
      !flags.some(({ name }) => name === 'filename' || name === 'kustomize');
    const isFirst =
      effectsOf(all, 'kubectl.parsed').find(({ data }) => data.command === command) === effect;
    if (isFirst && step.closeUp.lines.length > 1 && command !== 'get' && hasWritten(effects))
      yield {
        ...step,
        sentence: (isImperative ? texts.builds : texts.options)({ program: `kubectl ${command}` }),
        about: isImperative ? texts.aboutBuilds() : undefined,
      };
  },
});

export const unsetVariable = defineExplainer({
  name: 'unset-variable',
  on: ['command.started'],
  beat: 'command',
  isSupplementary: true,
  matches: ({ data }) => data.unset.length > 0,
  *explain([effect]) {
    const { words, unset } = effect.data;
    yield {
      at: effect,
      sentence: texts.unset({ name: unset[0] ?? '' }),
      about: texts.aboutUnset(),
      closeUp: {
        name: 'annotated',
        lines: [{ text: shorten(quoteWords(words), 160), note: texts.expanded() }],
      },
    };
  },
});

type OutputWords = Pick<Draft, 'sentence' | 'about' | 'answer'>;

/** The output itself as a sentence if it's short, and as the summary's heading if it says anything. */
export function quoteOutput(effects: readonly Effect[], text: string) {
  const isShort = /^.{1,90}$/.test(text.trim());
  const result = isShort
    ? texts.prints({ text: shorten(text, 90).replace(/\.+$/, '') })
    : undefined;
  const isEmptyAnswer = effects.some(
    ({ data }) =>
      (data.type === 'result' && data.count === 0) ||
      (data.type === 'kubectl.reported' && data.operation === 'unchanged'),
  );

  return { result, answer: isEmptyAnswer ? undefined : result };
}

/** The output of a program other than kubectl, which may be the end of a pipeline. */
function describeProgramOutput(effects: readonly Effect[], text: string): OutputWords {
  const words = effectsOf(effects, 'command.started').at(-1)?.data.words ?? [];
  const last = words[0] === 'sudo' && !words[1]?.startsWith('-') ? words.slice(1) : words;
  const [program = ''] = last;
  const name = assignedName(last);
  if (name !== undefined) {
    const sentence = texts.stores({ name });
    return { sentence, about: texts.aboutVariable(), answer: sentence };
  }

  const { result, answer } = quoteOutput(effects, text);
  const isLocalPipe = effectsOf(effects, 'kubectl.parsed').length > 0 && isOnLaptop(effects);
  const about = isLocalPipe ? texts.aboutPipe() : undefined;
  const programs = shortList(otherPrograms(effects).map(([name]) => `\`${name}\``));
  const ran = text === '' ? texts.runs({ programs }) : texts.formats();
  if (program !== 'grep') return { sentence: result ?? ran, about, answer };

  // grep exits with 1, and no error, when nothing matches. With `-c`, it still prints a count.
  // With `-q` it prints nothing either way, and the 1 may come from a `!` in front.
  const isSilent = errorOf(effects) === '' && text === '' && !last.includes('-q');
  const hasNoMatch = failureCodeOf(effects) === 1 && isSilent;
  if (!hasNoMatch) return { sentence: result ?? texts.filters(), about, answer };

  const sentence = texts.noMatch({ command: shorten(quoteWords(last), 40) });
  return { sentence, about, answer: sentence };
}

function describeOutput(effects: readonly Effect[], text: string): OutputWords | undefined {
  const parsed = effectsOf(effects, 'kubectl.parsed').at(-1)?.data;
  if (parsed === undefined || otherPrograms(effects).length > 0)
    return describeProgramOutput(effects, text);

  const [format = '', ...rest] = (parsed.output ?? '').split('=');
  const template = shorten(rest.join('='), 60);
  const { result, answer } = quoteOutput(effects, text);
  if (template !== '' && !format.endsWith('-file'))
    return {
      sentence: texts.template({ format, template }),
      about: texts.aboutTemplate(),
      answer,
    };
  if ((format === 'yaml' || format === 'json') && !printsNoObject.test(parsed.command))
    return {
      sentence: texts.whole({ format }),
      about: text.includes('spec') ? texts.aboutWhole() : undefined,
    };

  const flag = parsed.flags.find(({ name }) => ![...plainFlags, 'selector'].includes(name));
  if (parsed.command === 'get' && flag !== undefined)
    return {
      sentence: texts.withFlag({ flag: flag.name }),
      about: flag.name === 'sort-by' ? texts.aboutSorting() : undefined,
    };

  // Earlier steps have shown what these commands print, in more detail.
  const isConfigEdit = effectsOf(effects, 'kubectl.configured').length > 0;
  if (
    isConfigEdit ||
    (['describe', 'label', 'annotate'].includes(parsed.command) && !flag) ||
    (parsed.command === 'get' && format !== 'name')
  )
    return undefined;

  return { sentence: result ?? texts.formats(), answer };
}

export const clientOutput = defineExplainer({
  name: 'client-output',
  on: ['exit'],
  beat: 'response',
  isSupplementary: true,
  isToldAtEnd: true,
  matches: (_, { command: effects }) => !hasWritten(effects),
  *explain(_, { command: effects }) {
    const saved = effectsOf(effects, 'output.redirected').map((each) => each.data);
    const path = saved.at(-1)?.path;
    if (path !== undefined) {
      const content = saved.map((each) => (each.path === path ? each.text : '')).join('');
      return yield {
        sentence: texts.saved({ path }),
        answer: effects.some(isStream) ? undefined : texts.didSave({ path }),
        about: isOnLaptop(effects) ? texts.aboutSaved() : undefined,
        closeUp: commandCloseUp(effects, path, content),
      };
    }

    const text = printedBy(effects, 'stdout');
    const closeUp = commandCloseUp(effects, 'stdout', text);
    // The steps for a stream or a plain table have already shown the output.
    const isPlainTable =
      closeUp.lines.length === 1 &&
      effectsOf(effects, 'result').some((each) => each.data.columns.length > 0);
    const isPipeline =
      otherPrograms(effects).length > 0 && effectsOf(effects, 'kubectl.parsed').length > 0;
    const isSilent =
      effectsOf(effects, 'kubectl.forwarding').length > 0 ||
      (errorOf(effects) === '' ? text === '' && !isPipeline : text === '' || hasFailed(effects));
    if (effects.some(isStream) || isPlainTable || isSilent) return;

    const words = describeOutput(effects, text);
    if (words !== undefined) yield { ...words, closeUp };

    const { command = '' } = effectsOf(effects, 'kubectl.parsed').at(-1)?.data ?? {};
    const columns = describePrintedColumns(command, text);
    if (columns.length > 0)
      yield { sentence: texts.columns(), closeUp: { name: 'annotated', ...fitLines(columns) } };
  },
});

export const clientWarning = defineExplainer({
  name: 'client-warning',
  on: ['printed'],
  beat: 'response',
  isSupplementary: true,
  isToldAtEnd: true,
  matches: ({ data }, { command: effects }) =>
    data.stream === 'stderr' &&
    data.text.startsWith('Warning: ') &&
    effectsOf(effects, 'kubectl.parsed').length > 0 &&
    !effects.some(isStream),
  *explain(group) {
    const lines = group.map(({ data }) => ({ text: shorten(data.text, 400) }));
    // The close-up has all of it, so a long warning is quoted up to its first list or period.
    const whole = group[0].data.text.replace('Warning: ', '').trim();
    const warning = shorten(
      whole.length > 80 ? whole.replace(/(?<=\w \S+)[:.] [^]*/, '') : whole,
      80,
    );
    yield {
      sentence: texts.warns({ warning }),
      about: texts.aboutWarning(),
      closeUp: { name: 'annotated', ...fitLines(lines) },
    };
  },
});

/** Why kubectl couldn't use a type or a file that it was given, if that is why it failed. */
function describeUnusable(
  effects: readonly Effect[],
): Pick<Draft, 'sentence' | 'about'> | undefined {
  const refusal = effectsOf(effects, 'kubectl.refused').at(-1)?.data;
  if (refusal?.reason === 'input')
    return { sentence: texts.unreadable(), about: texts.aboutInput() };
  if (refusal?.reason !== 'unknown-type') return undefined;

  const { unknownType: type, servedVersion: version } = refusal;
  const about = version === '' ? texts.aboutUnknownType() : texts.aboutVersion({ version });
  return { sentence: texts.unknownType({ type }), about };
}

/** An error of the client itself, after it has read or written something. A rejection has its own step. */
export const clientFailure = defineExplainer({
  name: 'client-failure',
  on: ['exit'],
  beat: 'response',
  isSupplementary: true,
  isToldAtEnd: true,
  matches: (_, { command: effects }) =>
    failureCodeOf(effects) !== 0 &&
    (hasWritten(effects) || effectsOf(effects, 'result').length > 0) &&
    errorOf(effects) !== '' &&
    findStream(effects) === undefined &&
    !effectsOf(effects, 'rejection').some(
      ({ actor, data }) => actor === 'user' && data.request.verb !== 'get',
    ),
  *explain(_, { command: effects }) {
    // Helm can roll back what it has changed.
    const isKubectl = effectsOf(effects, 'kubectl.parsed').length > 0;
    const about = isKubectl && hasWritten(effects) ? texts.aboutStops() : undefined;
    yield {
      ...(describeUnusable(effects) ?? { sentence: texts.failed(), about }),
      closeUp: commandCloseUp(effects, 'stderr', printedBy(effects, 'stderr')),
    };
  },
});

/** Whether the client's own steps fully explain the command without an API request. */
export const isToldByClient = ({ command: effects }: StoryContext): boolean =>
  effectsOf(effects, 'kubectl.parsed').some((each) => describeCommand(each, effects)) ||
  effects.some(({ data }) =>
    ['output.redirected', 'kubectl.configured', 'helm.parsed'].includes(data.type),
  );

function syntaxStep({ command, syntax, examples }: Effect<'kubectl.refused'>['data']): Draft {
  const lines = [...examples.matchAll(/# (.*)\n\s*(\S.*)/g)].map(([, note = '', text = '']) => ({
    text,
    note: verbatim(note),
  }));

  return {
    sentence: texts.syntax({ command }),
    about: syntax.includes(' -- ') ? texts.aboutSeparator() : texts.aboutSyntax(),
    closeUp: { name: 'annotated', ...fitLines([{ text: syntax, isMarked: true }, ...lines]) },
  };
}

export const localCommand = defineExplainer({
  name: 'local-command',
  on: ['exit'],
  beat: 'command',
  isLastResort: true,
  *explain(_, story) {
    const { command: effects } = story;
    // Without an error message, the exit code of `kubectl diff` is its answer.
    if (!hasFailed(effects) || (isToldByClient(story) && errorOf(effects) === '')) {
      if (!isToldByClient(story))
        yield { sentence: texts.local(), closeUp: commandCloseUp(effects) };
      return;
    }

    const closeUp = commandCloseUp(effects, 'stderr', printedBy(effects, 'stderr'));
    const refusal = effectsOf(effects, 'kubectl.refused').at(-1)?.data;
    const unusable = describeUnusable(effects);
    if (unusable !== undefined) return yield { ...unusable, closeUp };

    const hasSent = effects.some(({ data }) => /^(answer|rejection|net\.)/.test(data.type));
    if (refusal?.reason !== 'usage' || hasSent) return yield { sentence: texts.failed(), closeUp };
    yield { sentence: texts.refused(), closeUp };
    if (refusal.command !== 'kubectl') yield syntaxStep(refusal);
  },
});
