// The types for everything that the page narrates: a command's path through the cluster, a fault
// and its consequences, or a lesson's scene.
import type { Blocker } from '../../judge/effects/blocker.ts';
import type { Ref } from '../../model/catalog.ts';
import type { SummaryModel } from '../../model/closeups/summary.ts';
import type { Offer } from '../../model/offer.ts';
import type { Sentence } from '../../record/sentences.ts';
import type { EventId } from '#kernel/host.ts';
import type { Subject } from '../../model/closeups/close-up.ts';
import type { Setting } from '../../judge/settings/setting.ts';
import type { StepKind } from './step-kinds.ts';
import type { PodRecord } from '../../record/records.ts';

/**
 * An element of the picture that a step refers to: `machine:w2-k8s`, `part:m-k8s/kube-scheduler` (a
 * program on a machine), `pod:default/web-q81z` or `object:Service/default/web`.
 */
export type ElementId = string;

export const machineElementId = (machine: string): ElementId => `machine:${machine}`;
export const componentElementId = (machine: string, program: string): ElementId =>
  `part:${machine}/${program}`;
/** `namespacedName` is `namespace/name`. */
export const podElementId = (namespacedName: string): ElementId => `pod:${namespacedName}`;
export const objectElementId = (ref: Ref): ElementId => `object:${ref}`;

/** A labeled message sent during a step: "Deployment web", "web-q81z → w2", "nginx, 72 MB". */
export interface Arrow {
  readonly from: ElementId;
  readonly to: ElementId;
  readonly text: Sentence;
  /** What the message is for, where there is room for more than `text`. */
  readonly purpose?: Sentence | undefined;
  /** For a call from outside the cluster, the node through which it enters. */
  readonly entry?: string | undefined;
  /** The message never arrives, because the connection is cut or the receiver is down. */
  readonly lost: boolean;
  /** It's drawn as stopping at its receiver, instead of somewhere on the way. */
  readonly isLostAtEnd?: boolean;
  /** The API server pushes the message because the receiver watches such objects. */
  readonly isWatch?: boolean;
  /** It's `lost` because the receiver waits in vain, whether or not anything was sent. */
  readonly isSilence?: boolean;
}

/**
 * One sentence of a story. `highlighted` lists the elements to highlight. The scene is shown at
 * `atMs` while the step is narrated.
 */
export interface StoryStep {
  /** Unique within its story, and stable across replays of the run. */
  readonly id: string;
  /** The event that the step is based on, or 0. */
  readonly event: EventId;
  readonly atMs: number;
  /** The beat that it belongs to: one of the story's `beats`. */
  readonly beat: string;
  readonly kind?: StepKind | undefined;
  /** Nearly every lost machine has it. It stops a command, but not the handling of a fault. */
  readonly isUsualInFault?: boolean | undefined;
  readonly sentence: Sentence;
  /** What its chapter says from now on, because this step completes it. */
  readonly chapterSentence?: Sentence | undefined;
  /** The definition of the step's term, which is marked `**like this**`. */
  readonly about?: Sentence | undefined;
  /** The fields of the user's manifest that decided it. */
  readonly settings?: readonly Setting[] | undefined;
  /** The steps that this one expands to. They don't count toward the story's steps. */
  readonly details?: readonly StoryStep[] | undefined;
  readonly highlighted: readonly ElementId[];
  readonly arrows: readonly Arrow[];
  /** The arrows of the sequence diagram, where they differ from the map's. */
  readonly messages?: readonly Arrow[] | undefined;
  /** The map draws these too, but slow motion doesn't play them: other pods' hops, or a silence. */
  readonly stillArrows?: readonly Arrow[] | undefined;
  /** The mechanism that the step is about. Without one, only the map is shown. */
  readonly closeUp?: Subject | undefined;
  /** The close-up's moment, if the map has passed it because a concurrent step came first. */
  readonly closeUpMs?: number;
}

/** A step before folding. `number` is that of the step that shows it, starting at 1. */
export interface NumberedStep extends StoryStep {
  readonly number: number;
  /** Whether it reads the same for most creations. */
  readonly isRoutine: boolean;
  /** It isn't one of the story's steps, but stands for a wave in its chapters. */
  readonly isWave?: true;
}

/** Changes to pods that follow each other at once, from the first at `fromMs` to the last at `toMs`. */
export interface Wave extends Pick<
  StoryStep,
  'sentence' | 'chapterSentence' | 'arrows' | 'highlighted'
> {
  readonly fromMs: number;
  readonly toMs: number;
  /** The most important state that one of its pods has reached. */
  readonly state: PodRecord['mark'] | 'gone';
  /** When the first of them reached it. */
  readonly reachedMs: number;
  /** Whether pods became Ready, and others were stopped for that. */
  readonly replaces: boolean;
}

/** What one actor did for the pods of a birth, from the first pod at `fromMs` to the last at `toMs`. */
export interface BirthBeat extends Pick<StoryStep, 'sentence' | 'arrows' | 'highlighted'> {
  readonly stage: 'created' | 'placed' | 'started';
  readonly actor: ElementId;
  /** The user has created these pods directly, so the actor is the API server. */
  readonly isBare?: true;
  /** The ids of the pods' records. Unlike a name, they tell a StatefulSet's pod from its predecessor. */
  readonly podIds: readonly string[];
  /** The workloads of those pods. A bare pod is its own. */
  readonly workloads: readonly ElementId[];
  readonly fromMs: number;
  readonly toMs: number;
}

/** The beats that one wave of new pods went through at once. Real pods overlap, so the beats may too. */
export interface Birth {
  readonly beats: readonly [BirthBeat, ...BirthBeat[]];
  /** Whether its pods replace those of an older template. */
  readonly isRollout: boolean;
}

/** What happened without a pause. A later wave of a rollout repeats itself, and so has no steps. */
export interface Burst {
  readonly steps: readonly NumberedStep[];
  readonly waves: readonly Wave[];
  readonly births: readonly Birth[];
  /** The number of the latest step so far, which explains a wave that has none of its own. */
  readonly stepNumber: number;
  /** Whether it belongs to the creation of the user's first workload. */
  readonly isFirstCreation: boolean;
}

/** An input's result in about three words. */
export interface Result {
  /** `costly` is a result that would be good or neutral, but has lost requests or left something amiss. */
  readonly tone: 'good' | 'costly' | 'waiting' | 'bad' | 'neutral';
  readonly label: Sentence;
}

/**
 * The step-by-step explanation of one command or fault, covering what has happened so far. It is
 * plain data.
 */
export interface Story {
  /** The event that the story is about, such as a typed command or a power cut. */
  readonly root: EventId;
  readonly title: Sentence;
  /** The command line that started it; '' if it wasn't a command. */
  readonly line: string;
  /** The beats that are known so far, in order. `beats.ts` has their headings. */
  readonly beats: readonly string[];
  /** The steps so far, oldest first. */
  readonly steps: readonly StoryStep[];
  /** The same without folds, grouped by mechanism. */
  readonly unfolded?: readonly NumberedStep[] | undefined;
  /** The unfolded steps by burst. Slow motion plays these. */
  readonly bursts?: readonly Burst[] | undefined;
  /** Whether the story is complete. */
  readonly isOver: boolean;
  /** The last beat failed: the request was rejected, or the pod cannot start. */
  readonly hasFailed: boolean;
  /**
   * The conclusion in one or two sentences, and something to try next. Only set once the story is
   * over.
   */
  readonly end:
    | {
        readonly sentence: Sentence;
        /** That the command failed, in words that stay true. */
        readonly failure?: Sentence | undefined;
        /** That kubectl applied everything but some objects without a CRD. */
        readonly skipped?: Sentence | undefined;
        /** How the command itself ended, if it failed or stored nothing. */
        readonly result?: Result | undefined;
        readonly next: Offer | undefined;
        readonly summary?: SummaryModel | undefined;
        readonly atMs?: number;
      }
    | undefined;

  /** Where the change has stopped or waited, in the order in which that was told. */
  readonly blockers?: readonly Blocker[];
  /** Undoes the story's fault, or the one that it waits for, for as long as that is active. */
  readonly remedy: Offer | undefined;
  /** The objects that a command wrote. */
  readonly subjects?: readonly Ref[];

  /**
   * The stories of the individual workloads that the input changed. Each one references this story
   * in `partOf`.
   */
  readonly objectStories?: readonly { readonly root: EventId; readonly object: Ref }[];
  readonly partOf?: EventId | undefined;
  /**
   * Explainers that threw. Each entry is a bug, and its step fell back to a plain diff.
   */
  readonly errors?: readonly string[];
}

/** Whether its request or its work has ever had to wait. */
export const wasBlocked = ({ blockers = [] }: Story): boolean => blockers.length > 0;
