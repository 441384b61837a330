// Finds the error that a problem about a node or a component should quote.
import { defineTexts, type Sentence } from '#actions/text.ts';
import { findRelevantLine } from '../apps/pod-interior.ts';
import { shortMachine } from '../history/names.ts';
import type { Application } from '../view/application.ts';
import { lastingPrograms } from '../view/infrastructure.ts';
import type { Finding, Problem } from './problem.ts';

const texts = defineTexts('problem.component', {
  unmounted: {
    en: '`{{path}}` exists on {{machine}}, but isn’t mounted in the {{program, part}} container',
    ko: '`{{path}}` 경로는 {{machine}}에 있지만 {{program, part}} 컨테이너에 마운트돼 있지 않아요',
  },
});

interface Component {
  readonly machine: string;
  readonly program: string;
}

/** A running component's error counts for this long. A connection takes 30 s to time out. */
const freshMs = 60_000;
/** A kubelet tries a failing static pod again after at most five minutes. */
const retryMs = 360_000;

/** Says that a path in this text is on the component's machine, but not in its container. */
export function findUnmounted(
  { observed }: Application,
  { machine, program }: Component,
  text: string,
): readonly Sentence[] {
  return observed.components
    .unmountedPathsOf(machine, program)
    .filter((path) => text.includes(path))
    .map((path) => texts.unmounted({ path, machine: shortMachine(machine), program }));
}

/** The latest error of a component, or of the kubelet that runs it, unless it may be out of date. */
function lastErrorOf(app: Application, { machine, program }: Component): string | undefined {
  const { infrastructure, observed } = app;
  const { epochMs } = infrastructure;
  const [outage] = infrastructure.outagesOf(machine, program);
  if (outage !== undefined && outage.kind !== 'stopped') return undefined;

  // A component that has stopped only explains that with its last words.
  const oldestMs = outage === undefined ? app.nowMs - freshMs : outage.sinceMs - 1000;
  const failure = outage && observed.components.lastFailureOf(machine, program);
  const error = observed.components.lastErrorOf(machine, program);
  const isByKubelet = error !== undefined && error.author !== program;
  const isCurrent =
    error !== undefined && epochMs + error.atMs >= (isByKubelet ? app.nowMs - retryMs : oldestMs);
  if (failure === undefined || epochMs + failure.atMs < oldestMs)
    return isCurrent ? error.text : undefined;

  // The kubelet's error is the later one if it has since failed to start the container at all.
  return isCurrent && error.atMs > failure.atMs ? error.text : findRelevantLine(failure.lastLines);
}

/** The components whose logs may explain a finding. Those that have stopped come first. */
function componentsOf(app: Application, finding: Finding): readonly Component[] {
  const { about, outages = [], evidence } = finding;
  const stopped = outages.flatMap(({ kind, machines: [machine = ''], program = '' }) =>
    kind === 'stopped' ? { machine, program } : [],
  );
  // A power or network fault is its own explanation, and the errors are only its effects.
  if (evidence !== undefined || outages.some(({ kind }) => kind !== 'clock')) return stopped;

  if (about.kind === 'Node') return [{ machine: about.name, program: 'kubelet' }];
  if (about.kind !== 'Cluster' || !lastingPrograms.has(about.name)) return [];
  return app.infrastructure.machines.map(({ name }) => ({ machine: name, program: about.name }));
}

/** Undefined if the finding isn't about a node or a component, or if none has logged an error. */
export function quoteComponent(
  app: Application,
  finding: Finding,
): Pick<Problem, 'evidence' | 'facts'> | undefined {
  for (const component of componentsOf(app, finding)) {
    const text = lastErrorOf(app, component);
    if (text !== undefined)
      return { evidence: { source: 'log', text }, facts: findUnmounted(app, component, text) };
  }

  return undefined;
}
