// Tells an input in a few chapters, each with one actor and one sentence. The playback and Activity
// share this list. A step opens a chapter if its kind is news, and otherwise joins the one that has it.
import { defineTexts, type Sentence } from '#text/text.ts';
import type { Setting } from '../../judge/settings/setting.ts';
import { arrowsOfStep, withArrows } from './diagram.ts';
import { atOnceMs, hopsOf, restMs, type Detail, type Hop, type StagedBeat } from './hops.ts';
import { chapterKindOf as kindOf } from './step-kinds.ts';
import type { BirthBeat, Burst, ElementId, NumberedStep } from './story.ts';

/** For the stages that read the same for any workload. Other chapters use their step's sentence. */
const texts = defineTexts('chapter', {
  request: 'The API server checks your request.',
  etcd: 'etcd stores your request as the desired state.',
  started: 'The kubelet reports each new pod that becomes Ready.',
  replaced: 'As new pods become Ready, old ones stop.',
});

export interface Chapter {
  /** Counts from 1. */
  readonly number: number;
  /** A beat, or a finer kind from `step-kinds.ts`. */
  readonly kind: string;
  /** Gives it its short name in Step through. */
  readonly beat: string;
  readonly sentence: Sentence;
  /**
   * `usual` is a stage that went as it does for any workload. `ongoing` is a sentence that holds for every
   * later wave of pods too.
   */
  readonly scope?: 'usual' | 'ongoing' | undefined;
  /** The component or the machine that acted, if the story names one. */
  readonly actor: ElementId | undefined;
  /** Everything that its first hop lights, and that hop's messages. */
  readonly acting: Hop['acting'];
  readonly arrows: Hop['arrows'];
  /** The arrows that it leaves on the map, from all of its hops so far. */
  readonly diagram: Hop['arrows'];
  /** The fields of the user's manifest that have decided in it so far. */
  readonly settings: readonly Setting[];
  /** The 1-based step at which Step through opens it, and when that happened. */
  readonly step: number;
  readonly atMs: number;
}

type Telling = Pick<Chapter, 'sentence' | 'scope'>;

/** A hop, with the story's chapters as they stand once it has begun. */
export interface ToldHop extends Hop {
  readonly chapters: readonly Chapter[];
  /** The one under which it plays. The flash of a familiar trip to etcd has none. */
  readonly chapter: Chapter | undefined;
}

/** These happen once for each object or pod, so they never get a second chapter. */
const stages = new Set([
  'request',
  'etcd',
  'controllers',
  'scheduler',
  'kubelet',
  'endpoints',
  'stop',
]);
/** What every wave of a rollout repeats. */
const rolloutKinds = new Set([
  'controllers',
  'scheduler',
  'kubelet',
  'service',
  'endpoints',
  'deletion',
  'hold',
]);
/** A step of these kinds names the sender first, although the receiver acts. */
const receivers: Readonly<Record<string, string>> = {
  request: '/kube-apiserver',
  etcd: '/etcd',
  kubelet: '/kubelet',
};

/** The cost counts the visitors' requests, and the terminal has a command's output. */
const isToldElsewhere = (step: NumberedStep): boolean =>
  ['traffic', 'response'].includes(kindOf(step));

const isVictory = ({ kind }: NumberedStep): boolean => kind === 'victory';

const podsOf = ({ highlighted }: NumberedStep) => highlighted.filter((id) => id.startsWith('pod:'));

/** A story follows one workload, or one of its pods, but a beat's arrows count all of them. */
function speaksForAll(step: NumberedStep, { workloads, podIds }: BirthBeat): boolean {
  if (podsOf(step).length === 1 && podIds.length > 1) return false;
  return workloads.length === 1 || workloads.every((id) => step.highlighted.includes(id));
}

const isProxy = (id: ElementId): boolean => id.endsWith('/kube-proxy');

function actorOf(step: NumberedStep): ElementId | undefined {
  const { beat, highlighted, arrows } = step;
  if (step.kind === 'failing-pods' || kindOf(step) === 'unowned') return podsOf(step)[0];

  const stoppedAt = arrows.find(({ isLostAtEnd }) => isLostAtEnd)?.to;
  const receiver = receivers[beat];
  const actor =
    stoppedAt ??
    highlighted.find((id) => receiver !== undefined && id.endsWith(receiver)) ??
    highlighted.find((id) => /^(part|machine):/.test(id) && id !== 'machine:laptop') ??
    highlighted[0];
  if (actor === undefined || !isProxy(actor)) return actor;

  // Every node has a kube-proxy, but only a worker's is drawn. The arrows lead to those first.
  return arrows.find(({ to }) => isProxy(to))?.to ?? actor;
}

class ChapterList {
  private readonly hops: readonly Hop[];
  private chapters: readonly Chapter[] = [];
  private hasNewPods = false;
  /** The user's request, if it has no chapter of its own. The next chapter's diagram starts with it. */
  private leadIn: Hop['arrows'] = [];
  /** The number of the chapter under which a rollout's waves play. */
  private rollout: number | undefined;
  /** The chapter that each beat of a birth has opened, and when that beat began. */
  private readonly birthChapters = new Map<
    BirthBeat['stage'],
    { number: number; fromMs: number }
  >();

  constructor(hops: readonly Hop[]) {
    this.hops = hops;
  }

  /** Call for each hop in order. One that has several pieces of news becomes one hop for each. */
  tell(hop: Hop): readonly ToldHop[] {
    if (hop.birth !== undefined) return [this.tellBirth(hop, hop.birth)];

    const isLeadIn = this.isLeadIn(hop);
    if (isLeadIn) this.leadIn = hop.arrows;

    const steps = isLeadIn ? [] : hop.steps.filter((step) => !isToldElsewhere(step));
    const openings: ToldHop[] = [];
    this.hasNewPods ||= hop.wave?.state === 'creating';

    for (const step of steps) {
      const isNews = this.isNews(step, hop);
      if (isNews) this.open(step, hop, this.usualTelling(step, hop) ?? step);
      this.addSettings(step);
      this.addArrows(this.chapterOf(step)?.number, arrowsOfStep(step));
      if (!isNews) this.complete(step);
      if (isNews) openings.push(this.openingOf(step, hop));
    }

    const { chapters } = this;
    const last = openings.pop();
    if (last !== undefined) return [...openings, { ...last, chapters, atMs: hop.atMs }];

    // Going back to an earlier chapter would be a second voice. Only a change to pods is worth that,
    // and not the end of a pod whose stop has been told.
    const lead = steps.find((step) => this.chapterOf(step) !== undefined);
    const chapter = lead && this.chapterOf(lead);
    const isCurrent = chapter !== undefined && chapter === chapters.at(-1);
    const isToldEnd = chapter !== undefined && hop.wave?.state === 'gone';
    const isPodNews = hop.wave !== undefined && !isToldEnd;
    const isWanted = isCurrent || hop.isFlash === true || isPodNews;
    const isPlayed = (isWanted && !hop.isOptional) || this.leadsToVictory(hop);
    const told = { ...hop, chapters, chapter, durationMs: isPlayed ? hop.durationMs : 0 };

    return [lead ? this.withTitle(told, lead) : told];
  }

  /** A hop gets its own sentence as the title, unless its chapter's sentence is about the same thing. */
  private withTitle(hop: ToldHop, step: NumberedStep): ToldHop {
    const { chapter, wave } = hop;
    if (chapter === undefined) return hop;

    const own = { ...hop, chapter: { ...chapter, sentence: step.sentence, actor: actorOf(step) } };
    const isOfBirth = [...this.birthChapters.values()].some(
      ({ number }) => number === chapter.number,
    );
    if (!isOfBirth) return this.isOvertaken(chapter) ? own : hop;

    // A birth's chapter names its pods.
    const pods = podsOf(step);
    if (pods.length === 0 || pods.some((pod) => !chapter.acting.includes(pod))) return own;

    // A first creation's steps follow one pod, but its chapter speaks of them all.
    return wave ? hop : { ...hop, acting: [...hop.acting, ...chapter.acting] };
  }

  /** Whether it tells of one event, such as a container's exit, and a later chapter has moved on from that. */
  private isOvertaken({ number, scope }: Chapter): boolean {
    return number < this.chapters.length && number !== this.rollout && scope !== 'ongoing';
  }

  /** Each beat opens a chapter once, and a later wave returns to it. */
  private tellBirth(hop: Hop, birth: StagedBeat): ToldHop {
    const { stage, actor } = birth;
    const [lead] = hop.steps as [NumberedStep];
    const joins = this.chapterJoinedBy(birth, lead);
    this.hasNewPods = true;

    // The scheduler may have said why it rules out some nodes, long before a volume lets it bind the pod.
    const earlier = stage === 'placed' && joins === undefined ? this.chapterOf(lead) : undefined;
    if (earlier?.actor === actor && !this.birthChapters.has(stage))
      this.birthChapters.set(stage, { number: earlier.number, fromMs: earlier.atMs });

    if (joins === undefined && !this.birthChapters.has(stage)) {
      const usual: Telling = { sentence: birth.sentence, scope: 'usual' };
      const telling = this.particularStep(hop, birth) ?? usual;
      this.open({ ...lead, arrows: birth.arrows, highlighted: hop.acting }, hop, telling, actor);
      this.birthChapters.set(stage, { number: this.chapters.length, fromMs: birth.fromMs });
    }

    for (const step of hop.steps) this.addSettings(step);

    const { number = 0, fromMs } = this.birthChapters.get(stage) ?? {};
    this.addArrows(joins?.number ?? number, birth.arrows);

    const { chapters } = this;
    const chapter = chapters[(joins?.number ?? number) - 1] as Chapter;
    // The chapter names the pods of its first wave, which aren't the ones on the screen now.
    const isRepeat = joins ? birth.isBare && joins !== chapters.at(-1) : fromMs !== birth.fromMs;
    const sentence = isRepeat ? birth.sentence : chapter.sentence;
    return { ...hop, chapters, chapter: { ...chapter, actor, sentence } };
  }

  /** A rollout's beats play under its chapters, and a bare pod's creation under its request. */
  private chapterJoinedBy(birth: StagedBeat, lead: NumberedStep): Chapter | undefined {
    const { stage, isBare, isRollout, isInFull } = birth;
    const latest = this.chapters.at(-1);
    if (isBare) return this.chapterOf(lead) ?? latest;
    if (this.rollout !== undefined) return this.chapters[this.rollout - 1];

    const followsCreation = latest?.number === this.birthChapters.get('created')?.number;
    return isRollout && !isInFull && stage !== 'created' && followsCreation ? latest : undefined;
  }

  /** A step that says more than its beat's usual sentence: a setting, or a controller's answer to a command. */
  private particularStep({ steps }: Hop, birth: StagedBeat) {
    const { stage, isInFull } = birth;
    const isAnswer = stage === 'created' && !isInFull && !this.isAboutFault;
    const isUnusual = ({ kind, isRoutine }: NumberedStep) =>
      kind === 'daemons' || (isInFull && !isRoutine && kind !== 'scheduling');

    return steps
      .filter((step) => !step.isWave && !isToldElsewhere(step) && speaksForAll(step, birth))
      .find((step) => isAnswer || step.settings !== undefined || isUnusual(step));
  }

  /** An election's votes play before its chapter, which names a winner that they don't have yet. */
  private leadsToVictory({ steps, stepMs }: Hop): boolean {
    return steps.some(({ kind }) => kind === 'vote') && this.stepsAround(stepMs).some(isVictory);
  }

  /** The trip to etcd is familiar by now, so it gets a chapter only if no controller acts on it. */
  private isLeadIn({ isFlash, stepMs }: Hop): boolean {
    return (
      isFlash === true &&
      this.stepsAround(stepMs).some((step) => kindOf(step) === 'controllers' && !step.isWave)
    );
  }

  private stepsAround(atMs: number): readonly NumberedStep[] {
    return this.hops
      .flatMap(({ steps }) => steps)
      .filter((step) => Math.abs(step.atMs - atMs) < atOnceMs && !isToldElsewhere(step));
  }

  private chapterOf(step: NumberedStep): Chapter | undefined {
    const kind = kindOf(step);
    if (this.rollout !== undefined && rolloutKinds.has(kind))
      return this.chapters[this.rollout - 1];
    return this.chapters.findLast((each) => each.kind === kind);
  }

  private get isAboutFault(): boolean {
    return ['fault', 'recovery'].includes(this.chapters[0]?.kind ?? '');
  }

  /** A pod is unschedulable for an instant while its claim is bound, or a taint is removed. */
  private isOverAtOnce(step: NumberedStep): boolean {
    if (step.kind !== 'unschedulable') return false;

    const placed = this.stepsAround(step.atMs)
      .filter((each) => each.kind === 'scheduling')
      .flatMap(podsOf);

    return podsOf(step).every((pod) => placed.includes(pod));
  }

  private isNews(step: NumberedStep, { wave }: Hop): boolean {
    const isMinor = kindOf(step) === 'minor' || (this.isAboutFault && step.isUsualInFault);
    if ((isMinor && step.settings === undefined) || this.isOverAtOnce(step)) return false;
    // A vote has no winner yet, and the usual choice of a node is told by its binding.
    if (step.kind === 'vote' || (step.kind === 'scheduling' && step.isRoutine)) return false;
    if (step.isWave && wave?.replaces === true && this.hasNewPods)
      return this.rollout === undefined;

    const earlier = this.chapterOf(step);
    // The scheduler and the controller manager each have a Lease of their own.
    if (step.kind === 'takeover' && earlier?.actor !== actorOf(step)) return true;
    if (step.kind === 'retry') return true;
    if (earlier !== undefined) {
      const mayRecur = !stages.has(earlier.kind) && !step.isWave;
      return mayRecur && !step.isRoutine && step.atMs - earlier.atMs > restMs;
    }

    if (wave === undefined || step.settings !== undefined || this.chapters.length === 0)
      return true;

    // A wave stands for the usual stages, except for a controller's answer to a command.
    if (kindOf(step) === 'controllers') return !this.isAboutFault;
    return !step.isRoutine && step.kind !== 'scheduling';
  }

  private open(step: NumberedStep, { wave }: Hop, telling: Telling, actor = actorOf(step)): void {
    const kind = kindOf(step);
    const number = this.chapters.length + 1;
    if (kind === 'kubelet' && wave?.replaces === true) this.rollout = number;

    const chapter: Chapter = {
      number,
      kind,
      beat: kind === 'stop' ? 'problem' : step.beat,
      sentence: telling.sentence,
      scope: telling.scope,
      actor,
      acting: step.highlighted,
      arrows: step.arrows,
      diagram: this.leadIn,
      settings: [],
      step: step.number,
      // Concurrent steps can be a few milliseconds out of order.
      atMs: Math.max(step.atMs, this.chapters.at(-1)?.atMs ?? 0),
    };
    this.chapters = [...this.chapters, chapter];
    this.leadIn = [];
  }

  /** Undefined unless the steps prove that the stage went as usual. */
  private usualTelling(step: NumberedStep, { wave, isFlash }: Hop): Telling | undefined {
    const kind = kindOf(step);
    if (wave?.state === 'ready' && kind === 'kubelet' && this.hasNewPods)
      return { sentence: wave.replaces ? texts.replaced() : texts.started(), scope: 'ongoing' };
    if (step.kind !== 'trip' || wave !== undefined || isFlash === true) return undefined;

    return { sentence: kind === 'etcd' ? texts.etcd() : texts.request(), scope: 'usual' };
  }

  private addSettings(step: NumberedStep): void {
    const own = this.chapterOf(step);
    const added = step.settings?.filter((each) => !own?.settings.includes(each)) ?? [];
    if (own === undefined || added.length === 0) return;

    const settings = [...own.settings, ...added];
    this.chapters = this.chapters.with(own.number - 1, { ...own, settings });
  }

  private complete(step: NumberedStep): void {
    const own = this.chapterOf(step);
    const sentence = step.chapterSentence;
    // A wave adds only to a chapter that an earlier wave has opened.
    const isOwn = !step.isWave || own?.sentence.key === sentence?.key;
    if (sentence !== undefined && own?.kind === kindOf(step) && isOwn)
      this.chapters = this.chapters.with(own.number - 1, { ...own, sentence });
  }

  private addArrows(number: number | undefined, arrows: Hop['arrows']): void {
    const own = this.chapters[(number ?? 0) - 1];
    const diagram = withArrows(own?.diagram ?? [], arrows);
    if (own !== undefined && diagram !== own.diagram)
      this.chapters = this.chapters.with(own.number - 1, { ...own, diagram });
  }

  /** A wave's hop shows its last actor, so it's redrawn for the step that opens the chapter. */
  private openingOf(step: NumberedStep, hop: Hop): ToldHop {
    const { chapters } = this;
    const told = {
      ...hop,
      chapters,
      chapter: chapters.at(-1),
      atMs: Math.min(hop.atMs, step.atMs),
    };
    if (hop.wave === undefined && step === hop.steps[0]) return told;

    const arrows = step.arrows.filter(({ isWatch }) => isWatch !== true);
    return { ...told, arrows, acting: step.highlighted };
  }
}

/** Groups a story's hops into chapters. More hops only add to the end of the result. */
export function inChapters(hops: readonly Hop[]): readonly ToldHop[] {
  const list = new ChapterList(hops);
  return hops.flatMap((hop) => list.tell(hop));
}

/** The chapters of a story so far. */
export const chaptersOf = (bursts: readonly Burst[] = [], detail: Detail = 'changes') =>
  inChapters(hopsOf(bursts, detail)).at(-1)?.chapters ?? [];
