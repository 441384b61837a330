// What `logs`, `exec` and `attach` return, and the pod settings that show up in that output.
import { defineTexts, type Sentence } from '#text/text.ts';
import type { Pod } from '#api/generated/core-v1.ts';
import type { ApiObject } from '#api/meta/object.ts';
import { shorten } from '../../../model/closeups/annotated.ts';
import { effectsOf, type Effect } from '../../../judge/effects/effect.ts';
import { defineExplainer, lastOf, keyOf, nameOf, objectsOf } from '../explainer.ts';
import type { Draft, StoryContext } from '../explainer.ts';
import {
  duringStream,
  findStream,
  hasEnded,
  hasFailed,
  printedBy,
  wasStopped,
} from '../../../judge/effects/printed.ts';
import { sectionsOf, type Section } from '../reference/sections.ts';
import { stateStep } from '../states/states.ts';
import { aboutStandIn } from '../states/workloads.ts';
import { elementIdOf } from '../step.ts';
import { commandCloseUp, lineOfProgram, quoteOutput, quoteWords } from './client.ts';
import { configSteps } from './configuration.ts';
import { sectionSteps } from './fields.ts';
import { claimOf } from './storage.ts';
import { withoutUsual } from '../../../model/closeups/usual-values.ts';

const texts = defineTexts('explain.container-output', {
  exec: 'kubectl asks to run `{{command}}` in container {{container}} of pod {{pod}}.',
  printed: 'In {{pod}}, the command printed `{{text}}`.',
  aboutExec:
    "The command sees the **container's** files and variables. Changes outside a volume are lost on restart.",
  aboutTerminal:
    'The session is **interactive**: what you type goes to this process until it exits.',
  aboutManaged: "The **kubelet** provides `{{path}}`. It doesn't come from the image.",
  aboutEnvironment:
    "**Variables** come from the image, the pod's spec, and Services that existed at startup.",
  log: 'This is the output of container {{container}} in pod {{pod}}.',
  attached: 'kubectl attaches to container {{container}} in pod {{pod}}.',
  empty: 'Container {{container}} in {{pod}} has no log lines to show.',
  logs: 'kubectl streams the logs of {{names, pods}}.',
  aboutPrevious: 'This is the **previous** container. The kubelet keeps its log after a restart.',
  aboutInit: 'An **init container** runs before the main containers. Its log stays after it exits.',
  aboutLog: "A container's **log** is the stdout and stderr of its main process.",
  related: "The pod's spec sets {{fields, and}}.",
});

const managedPaths = [
  '/etc/hosts',
  '/etc/resolv.conf',
  '/run/secrets/kubernetes.io/serviceaccount',
];
/** The settings that a process can observe from inside its container. */
const observable =
  /^(env|envFrom|volumeMounts|securityContext|host\w+|subdomain|dns\w+|lifecycle|workingDir|serviceAccountName)$/;

/**
 * Whether one of a section's values occurs in the text. Very short values would match by chance.
 */
const showsIn = (text: string, { lines }: Section): boolean =>
  lines
    .flatMap((line) => line.text.replace(/^.*?:/, '').split(/[\s,[\]]+/))
    .some((value) => value.length >= 4 && !/^(true|false)$/.test(value) && text.includes(value));

function aboutExec(command: string, isInteractive: boolean, isFailure: boolean) {
  const path = managedPaths.find((each) => command.includes(each));
  if (path !== undefined && !isFailure) return texts.aboutManaged({ path });
  if (/\b(print)?env\b/.test(command)) return texts.aboutEnvironment();
  return isInteractive ? texts.aboutTerminal() : texts.aboutExec();
}

/** An `exec`, `attach` or `logs` request, and what it has printed. */
interface Stream {
  readonly request: Effect<'answer'>;
  readonly pod: Pod;
  readonly container: string;
  /** The command of an `exec`. */
  readonly words: readonly string[];
  readonly options: ReadonlySet<string>;
  /** `stderr` is shown only if the command has ended without printing anything else. */
  readonly label: 'stdout' | 'stderr';
  readonly text: string;
}

function readStream(story: StoryContext): Stream | undefined {
  const { command: effects } = story;
  const request = findStream(effects);
  const pod = request && story.at(request).pod(keyOf(request))?.pod;
  if (request === undefined || pod === undefined) return undefined;

  const { query } = request.data.request;
  const valuesOf = (name: string) => query.flatMap(([key, value]) => (key === name ? value : []));
  const isSilent = printedBy(duringStream(effects), 'stdout') === '';
  const label = isSilent && hasEnded(effects) ? 'stderr' : 'stdout';
  return {
    request,
    pod,
    container: valuesOf('container')[0] ?? pod.spec.containers[0]?.name ?? '',
    words: valuesOf('command'),
    options: new Set(query.map(([key]) => key)),
    label,
    text: printedBy(duringStream(effects), label),
  };
}

/** Whether the output is a short, complete answer, which can head the summary. */
function isShortResult({ options, label, text }: Stream, effects: readonly Effect[]): boolean {
  // An unfinished line from a terminal is a prompt, not a result.
  const isPrompt = options.has('tty') && !text.endsWith('\n');
  const isResult = hasEnded(effects) && !wasStopped(effects) && label === 'stdout' && !isPrompt;
  return isResult && /^.{1,60}$/.test(text.trim());
}

/** Whether the stream goes to a pipe, a variable or a file, so that the terminal shows something else. */
function isDiverted(effects: readonly Effect[]): boolean {
  const [last = 'kubectl'] = effectsOf(effects, 'command.started').at(-1)?.data.words ?? [];
  return (
    !['kubectl', 'timeout'].includes(last) || effectsOf(effects, 'output.redirected').length > 0
  );
}

function aboutLog({ pod, container, options }: Stream): Sentence {
  const init = pod.spec.initContainers?.find(({ name }) => name === container);
  if (init !== undefined && !init.restartPolicy) return texts.aboutInit();
  return options.has('previous') ? texts.aboutPrevious() : texts.aboutLog();
}

function describeStream(stream: Stream, story: StoryContext): Omit<Draft, 'closeUp'> {
  const { request, pod, container, words, options, label, text } = stream;
  const { command: effects } = story;
  const { subresource } = request.data.request;
  const command = quoteWords(words);
  const params = { container, pod: nameOf(request.object), command: shorten(command, 50) };
  const isInteractive = options.has('stdin') && !hasEnded(effects);

  // What a stand-in has, or prints, says nothing about the real image.
  const target = pod.spec.containers.filter(({ name }) => name === container);
  const standIn = aboutStandIn(pod, story.at(request), target);

  if (subresource === 'exec') {
    const printed = isDiverted(effects)
      ? quoteOutput(effects, text).result
      : texts.printed({ ...params, text: shorten(text, 60) });
    const answer = isShortResult(stream, effects) ? printed : undefined;
    const isFailure = hasFailed(effects);
    const about = (isFailure && standIn) || aboutExec(command, isInteractive, isFailure);
    return { sentence: texts.exec(params), about, answer };
  }

  // kubectl's own notices share the terminal with the container's output.
  if (subresource === 'attach' && options.has('tty'))
    return { sentence: texts.attached(params), about: texts.aboutTerminal() };
  if (subresource === 'attach' && (label === 'stderr' || isDiverted(effects)))
    return { sentence: texts.attached(params) };

  const isEmpty = text === '' || label === 'stderr';
  const shown = isEmpty ? texts.empty(params) : texts.log(params);
  return {
    sentence: isDiverted(effects) ? texts.logs(objectsOf([request])) : shown,
    about: isInteractive ? texts.aboutTerminal() : (standIn ?? aboutLog(stream)),
  };
}

/** The pod's settings that show up in the command or in its output, as they are when that is printed. */
function* settingSteps(stream: Stream, printed: Effect, story: StoryContext): Iterable<Draft> {
  const { request, pod, container, words, text } = stream;
  const { subresource } = request.data.request;
  const main = pod.spec.containers.find(({ name }) => name === container);
  const ran = subresource === 'exec' ? words : [...(main?.command ?? []), ...(main?.args ?? [])];
  const seen = [...ran, text].join(' ');

  const own = sectionsOf(undefined, withoutUsual(pod as ApiObject)).filter(
    (section) => section.path[0] === 'spec' && (section.container ?? container) === container,
  );
  const shown = own
    .filter((section) => observable.test(section.field) && showsIn(seen, section))
    .map(({ field }) => field);
  if (shown.includes('volumeMounts')) shown.push('volumes');
  if (subresource === 'log') shown.push('command', 'args');

  const sections = own.filter(({ field }) => shown.includes(field));
  const steps = sectionSteps(pod as ApiObject, sections, (fields) => ({
    sentence: texts.related({ fields }),
  }));
  for (const step of steps.slice(0, 2)) yield { ...step, beat: 'config' };

  const mount = main?.volumeMounts?.find(({ mountPath }) => ran.join(' ').includes(mountPath));
  const claim = mount && stateStep(claimOf(pod, mount.name), printed, story);
  if (claim !== undefined) yield { ...claim, beat: 'storage' };

  const record = { ...printed, object: request.object, pod };
  for (const step of configSteps(record, story, seen)) yield { ...step, beat: 'config' };
}

export const containerOutput = defineExplainer({
  name: 'container-output',
  on: ['printed', 'exit'],
  beat: 'response',
  isToldAtEnd: true,
  matches: (effect, { command: effects }) =>
    findStream(effects) !== undefined && duringStream(effects).includes(effect),
  *explain(group, story) {
    const { command: effects } = story;
    const stream = readStream(story);
    if (stream === undefined) return;

    const { request, words, label, text } = stream;
    const isExec = request.data.request.subresource === 'exec';
    if (!isExec && text === '' && !hasEnded(effects)) return;

    const lines = words.length === 0 ? [] : [lineOfProgram(words)];
    const closeUp = commandCloseUp(effects, label, text, lines);
    const logged = effectsOf(effects, 'answer').filter(
      ({ data }) => data.request.subresource === 'log',
    );
    if (!isExec && logged.length > 1)
      return yield { sentence: texts.logs(objectsOf(logged)), about: texts.aboutLog(), closeUp };

    const highlighted = [elementIdOf(request.object ?? '')];
    yield { ...describeStream(stream, story), closeUp, highlighted };

    // A new pod's own story has already shown its settings, and a request's output comes from
    // elsewhere.
    const isRequest = effects.some(({ data }) => data.type.startsWith('net.'));
    if (story.followed.pod !== undefined || isRequest) return;

    for (const step of settingSteps(stream, lastOf(group), story)) yield { ...step, highlighted };
  },
});
