// The selected picture, and the session's latest description of the application. The store queries
// again whenever the scene changes.
import type { ApiObject } from '#api/meta/object.ts';
import type { Additions } from '#scene/diagnosis/additions.ts';
import type { Apps } from '#scene/answer-apps.ts';
import { parseRef, type Ref } from '#scene/view/catalog.ts';
import { failedPercent } from '#scene/diagnosis/visitors.ts';
import { sameData } from '#scene/history/diff.ts';
import type { Story } from '#scene/story/story.ts';
import type { MapQuestion } from '#scene/map/details.ts';
import { isRowId } from '#scene/map/focus.ts';
import type { FocusStore } from './focus-store.ts';
import type { RunStore } from '../player/run-store.ts';
import type { SceneState, SceneStore } from './scene-store.ts';
import type { SessionClient } from '../connection/session-client.ts';
import type { StoryStore } from '../activity/story-store.ts';
import type { ViewStore } from '../frame/view-store.ts';
import { Store } from '../store.ts';
import type { Address } from '../start/address.ts';
import type { ErrorReporter } from '../errors.ts';
import type { KeyMomentQuery } from '#scene/key-moment.ts';
import type { Subject } from '#scene/closeups/close-up.ts';
import type { EventId } from '../types.ts';
import type { TimelineQuestion, TimelineRange } from '#scene/timeline/model.ts';

/** The pictures, as named in `?view=`. */
export const pictures = ['machines', 'apps', 'timeline'] as const;
export type PictureName = (typeof pictures)[number];

export interface ShownApps extends Omit<Apps, 'health'> {
  /** Undefined until the session has described a run. */
  readonly health: Apps['health'] | undefined;
}

export interface AppsState extends ShownApps {
  /** The add-ons that Apply has added to this run, and whether the user has undone that. */
  readonly addedByApply: Additions;
  readonly refusesAddOns: boolean;
  /** The Apply that added the latest of them. */
  readonly addedBy?: EventId;
  readonly picture: PictureName;
  /** The timeline's range, and the lanes that a lesson or an embed has chosen. */
  readonly timeline: TimelineQuestion;
  /** Whether the open story is shown as a sequence diagram instead of the picture. */
  readonly isSequence: boolean;
  /** A story other than the open one, which that diagram shows in full. */
  readonly sequenceOf: Story | undefined;
  /** The close-up that replaces the picture. */
  readonly closeUp: Subject | undefined;
  /** Once this query finds a moment, that moment replaces the picture and the close-up. */
  readonly held: KeyMomentQuery | undefined;
  /** The object under the editor's cursor. */
  readonly pointed: Ref | undefined;
  /** The objects of an edit that has not been applied yet. */
  readonly plan: readonly ApiObject[];
}

const noAdditions: Additions = { addOns: [], placeholders: [], unblocked: [] };

const pictureNamed = (name: string | undefined) => pictures.find((each) => each === name);

/** Reuses the unchanged parts of `before`, so that only what changed is re-rendered. */
function share<T>(before: unknown, after: T): T {
  if (sameData(before, after)) return before as T;
  if (typeof before !== 'object' || before === null || typeof after !== 'object' || after === null)
    return after;

  const old = before as Readonly<Record<string, unknown>>;
  if (Array.isArray(after)) return after.map((item, index) => share(old[index], item)) as T;
  return Object.fromEntries(
    Object.entries(after).map(([key, item]) => [key, share(old[key], item)]),
  ) as T;
}

const failureRatesOf = ({ traffic }: SceneState) => [...traffic.values()].map(failedPercent);

const leastPauseMs = 120;
/** Describing a large cluster is slow, so limit it to about a tenth of the worker's time. */
const pausePerMs = 9;
const mostPauseMs = 4000;

interface Dependencies {
  readonly address: Address;
  readonly errors: ErrorReporter;
  readonly focus: FocusStore;
  readonly run: RunStore;
  readonly scene: SceneStore;
  readonly session: SessionClient;
  readonly story: StoryStore;
  readonly view: ViewStore;
}

/** `page.apps`: the chosen picture and the application. Components read it with `useApps`. */
export class AppsStore extends Store<AppsState> {
  /** The picture chosen by an embed's author. The reader can't switch it, so it never changes. */
  readonly pinnedPicture: PictureName | undefined;
  private readonly errors: ErrorReporter;
  private readonly focus: FocusStore;
  private readonly run: RunStore;
  private readonly scene: SceneStore;
  private readonly session: SessionClient;
  private readonly story: StoryStore;
  private readonly view: ViewStore;

  constructor({ address, errors, focus, run, scene, session, story, view }: Dependencies) {
    super({
      picture: pictureNamed(address.view) ?? 'machines',
      timeline: { lanes: address.lanes },
      isSequence: false,
      sequenceOf: undefined,
      closeUp: undefined,
      held: undefined,
      pointed: undefined,
      plan: [],
      spaces: [],
      disks: [],
      rates: {},
      dropped: {},
      problems: [],
      sites: [],
      additions: noAdditions,
      health: undefined,
      addedByApply: noAdditions,
      refusesAddOns: false,
    });
    this.errors = errors;
    this.focus = focus;
    this.run = run;
    this.scene = scene;
    this.session = session;
    this.story = story;
    this.view = view;
    this.pinnedPicture = address.embed === undefined ? undefined : pictureNamed(address.view);
    this.refreshOnChange();
  }

  /** Also closes any close-up and the sequence diagram. */
  showPicture(picture: PictureName): void {
    this.setState({ picture, closeUp: undefined, isSequence: false });
  }

  /** Shows the timeline at a range, or with undefined, the whole run. */
  showTimeline(range: TimelineRange | undefined): void {
    this.askTimeline({ ...this.state.timeline, range });
    this.showPicture('timeline');
  }

  /** Sets the timeline's range and lanes, without showing it. */
  askTimeline(timeline: TimelineQuestion): void {
    if (!sameData(timeline, this.state.timeline)) this.setState({ timeline });
  }

  /** Shows the open story as a sequence diagram, or switches back to the picture. */
  showSequence(isSequence: boolean): void {
    this.setState({ isSequence });
  }

  /** Shows another story as a sequence diagram. Pass undefined to close it. */
  showSequenceOf(story: Story | undefined): void {
    this.setState({ sequenceOf: story, isSequence: story !== undefined });
  }

  holdMoment(held: KeyMomentQuery | undefined): void {
    this.setState({ held });
  }

  /** Highlights an object (`Kind/namespace/name`) without selecting it. */
  pointAt(pointed: Ref | undefined): void {
    this.setState({ pointed });
  }

  /** Shows a close-up in place of the picture. Pass undefined to go back to the picture. */
  showCloseUp(closeUp: Subject | undefined): void {
    this.setState({ closeUp, isSequence: false });
    this.view.select(undefined);
  }

  /**
   * Draws the objects of an unapplied edit dashed, where they differ from the stored ones. Pass an
   * empty list to clear them.
   */
  showPlan(plan: readonly ApiObject[]): void {
    if (!sameData(plan, this.state.plan)) this.setState({ plan });
  }

  /** The id of an object's record, if it exists at the displayed moment. */
  recordIdOf(ref: Ref): string | undefined {
    const { kind, namespace, name } = parseRef(ref);
    const { objects, podsByElementId, nodes } = this.scene.state;
    if (kind === 'Pod') return podsByElementId.get(`pod:${namespace}/${name}`)?.id;
    if (kind === 'Node') return `machine:${nodes.get(name)?.machine ?? name}`;
    return [...objects.values()].find(
      (each) => each.kind === kind && each.namespace === namespace && each.name === name,
    )?.id;
  }

  /**
   * Selects an object (`Kind/namespace/name`), or nothing if it doesn't exist at the displayed
   * moment.
   */
  selectObject(ref: Ref): void {
    this.view.select(this.recordIdOf(ref));
  }

  /** Stores a new description of the application. Parts that did not change keep their identity. */
  showApps(apps: ShownApps): void {
    const { spaces, disks, rates, dropped, problems, sites, additions, health, map } = this.state;
    const before = { spaces, disks, rates, dropped, problems, sites, additions, health, map };
    const after = share(before, { map: undefined, ...apps });
    if (after !== before) this.setState(after);
  }

  /** Adds to what Apply has installed. */
  noteAdded(added: Additions, addedBy: EventId): void {
    const before = this.state.addedByApply;
    const addedByApply = {
      ...added,
      addOns: [...new Set([...before.addOns, ...added.addOns])],
      placeholders: [...before.placeholders, ...added.placeholders],
    };

    this.setState({ addedByApply, addedBy });
  }

  /** Stops Apply from installing add-ons in this run. */
  refuseAddOns(): void {
    this.setState({ addedByApply: noAdditions, refusesAddOns: true });
  }

  /** Queries the application now, and shows the result. */
  async refresh(): Promise<void> {
    const { plan } = this.state;
    const { epoch } = this.scene.state;
    const apps = this.run.state.isRecorded
      ? undefined
      : await this.session.query({ query: 'apps', plan, map: this.mapQuestion() });
    if (apps !== undefined && epoch === this.scene.state.epoch) this.showApps(apps);
  }

  /** Undefined if the scene's records are all that the map needs. */
  private mapQuestion(): MapQuestion | undefined {
    const { subject, layer } = this.focus.state.focus;
    if (layer === 'status' && !subject.some(isRowId)) return undefined;
    return { subject, layer, selected: this.view.state.selected };
  }

  private refreshOnChange(): void {
    let [isAsking, isStale] = [false, false];
    const ask = async (): Promise<void> => {
      isStale = true;
      if (isAsking) return;
      isAsking = true;
      while (isStale) {
        isStale = false;

        const startMs = performance.now();
        await this.refresh();

        const isLarge = this.scene.state.pods.size > 150;
        const pauseMs = isLarge
          ? Math.min(mostPauseMs, pausePerMs * (performance.now() - startMs))
          : 0;
        await new Promise((resolve) => setTimeout(resolve, Math.max(leastPauseMs, pauseMs)));
      }

      isAsking = false;
    };

    // Some changes, such as an edited ConfigMap, don't affect the scene's records, so also query
    // once per second.
    const secondOf = ({ nowMs, playing }: { readonly nowMs: number; readonly playing: boolean }) =>
      playing ? Math.floor(nowMs / 1000) : nowMs;
    this.run.subscribe(
      (now, before) =>
        (secondOf(now) !== secondOf(before) || now.run !== before.run) && this.errors.catch(ask()),
    );
    this.run.subscribe(
      (now, before) =>
        now.run !== before.run &&
        this.setState({ addedByApply: noAdditions, refusesAddOns: false }),
    );
    // An entry or a span of the past would hide what the next input does.
    this.run.subscribe((now, before) => {
      const { range, lanes } = this.state.timeline;
      const isNews = now.inputs !== before.inputs || now.run !== before.run;
      if (isNews && range !== undefined) this.askTimeline({ lanes });
    });
    // The diagnosis of one cluster must not stand beside the picture of another.
    this.run.subscribe((now, before) => {
      if (now.run !== before.run && !before.isRecorded)
        this.setState({ problems: [], additions: noAdditions, health: undefined });
    });
    this.scene.subscribe(
      (now, before) =>
        (now.podsByNode !== before.podsByNode ||
          now.objects !== before.objects ||
          now.machines !== before.machines) &&
        this.errors.catch(ask()),
    );
    // The map shows a new failure rate at once, and the health line mustn't contradict it.
    this.scene.subscribe((now, before) => {
      if (!sameData(failureRatesOf(now), failureRatesOf(before))) this.errors.catch(ask());
    });
    this.subscribe((now, before) => now.plan !== before.plan && this.errors.catch(ask()));
    // These follow a click, so they don't wait for the pause between two queries.
    this.focus.subscribe(
      (now, before) => now.focus !== before.focus && this.errors.catch(this.refresh()),
    );
    this.view.subscribe(
      (now, before) =>
        now.selected !== before.selected &&
        this.state.map !== undefined &&
        this.errors.catch(this.refresh()),
    );
    this.story.subscribe(
      ({ openStory }, before) =>
        openStory === undefined && before.openStory !== undefined && this.showSequence(false),
    );
  }
}
