// The shape of everything that the page tells: a command's way through the cluster, a fault and
// what follows from it, a lesson's scene.
import type { Command } from '#actions/command.ts';
import type { Ref } from '../apps/catalog.ts';
import type { SummaryModel } from '../closeups/summary.ts';
import type { Sentence } from '../sentences.ts';
import type { EventId } from '#kernel/host.ts';
import type { Subject } from '../closeups/subject.ts';

/**
 * Something in the picture that a step speaks of: `machine:w2-k8s`, `part:m-k8s/kube-scheduler` (a
 * program on a machine), `pod:default/web-q81z` or `object:Service/default/web`.
 */
export type Thing = string;

export const machineThing = (machine: string): Thing => `machine:${machine}`;
export const partThing = (machine: string, program: string): Thing => `part:${machine}/${program}`;
/** `namespacedName` is `namespace/name`. */
export const podThing = (namespacedName: string): Thing => `pod:${namespacedName}`;
export const objectThing = (ref: Ref): Thing => `object:${ref}`;

/** A labelled message that travels in a step: "Deployment web", "web-q81z → w2", "nginx, 72 MB". */
export interface Letter {
  readonly from: Thing;
  readonly to: Thing;
  readonly text: Sentence;
  /** It never arrives: the wire is cut, or the receiver is down. */
  readonly lost: boolean;
  /** The API server sends it unasked, because the receiver watches such objects. */
  readonly isWatch?: boolean;
}

/**
 * One sentence of a story. `highlighted` lists the things that stand out. The scene is shown at
 * `atMs` while
 * it is told.
 */
export interface StoryStep {
  /** Unique in its story, and the same whenever the run is replayed. */
  readonly id: string;
  /** The event that made it true, or 0. */
  readonly event: EventId;
  readonly atMs: number;
  /** The beat that it belongs to: one of the story's `beats`. */
  readonly beat: string;
  readonly sentence: Sentence;
  /** The definition of the step's term, which is marked `**like this**`. */
  readonly about?: Sentence | undefined;
  /** The steps that this one expands to. They don't count among the story's. */
  readonly details?: readonly StoryStep[] | undefined;
  readonly highlighted: readonly Thing[];
  readonly letters: readonly Letter[];
  /** The mechanism that the step is about. Without one, only the map is shown. */
  readonly closeUp?: Subject | undefined;
}

/** A command that the page offers, with the label of its button. */
export interface Offer {
  readonly label: Sentence;
  readonly command: Command;
  /** Further commands that run right after it, such as to power on three masters. */
  readonly then?: readonly Command[];
}

/** The outcome for one object of a command. `idle` is a Service without a ready pod. */
export interface Row {
  readonly object: Ref;
  readonly state:
    | 'refused'
    | 'stuck'
    | 'waiting'
    | 'warning'
    | 'idle'
    | 'running'
    | 'ready'
    | 'done'
    | 'stored'
    | 'unchanged';
  readonly why?: Sentence | undefined;
}

/**
 * The step-by-step explanation of one command or fault, as far as it has happened. It is plain
 * data.
 */
export interface Story {
  /** The event that the story is about: a line typed, a plug pulled. */
  readonly root: EventId;
  readonly title: Sentence;
  /** The command line that began it; '' when it was no command. */
  readonly line: string;
  /** The beats that are known so far, in order. `beats.ts` has their headings. */
  readonly beats: readonly string[];
  /** The steps so far, oldest first. */
  readonly steps: readonly StoryStep[];
  /** Nothing more will come. */
  readonly isOver: boolean;
  /** The last beat did not succeed: the request was refused, or the pod cannot start. */
  readonly hasFailed: boolean;
  /**
   * The conclusion in one or two sentences, and something to try next. Only there once it is over.
   */
  readonly end:
    | {
        readonly sentence: Sentence;
        readonly next: Offer | undefined;
        readonly summary?: SummaryModel;
        readonly atMs?: number;
      }
    | undefined;
  /** Takes the fault back: heal the wire, give the power back. */
  readonly remedy: Offer | undefined;
  /** The objects that a command wrote, and once it is over, what became of each. */
  readonly subjects?: readonly Ref[];
  readonly rows?: readonly Row[];
  /**
   * The stories of the single workloads of a file. Each of them names the file's story in `partOf`.
   */
  readonly objectStories?: readonly { readonly root: EventId; readonly object: Ref }[];
  readonly partOf?: EventId | undefined;
  /** What explainers have thrown. Each entry is a bug, and its step fell back to a plain change. */
  readonly errors?: readonly string[];
}
