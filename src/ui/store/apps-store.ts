// Which picture is shown, and the application as the session last described it. `followApps` asks
// again whenever the scene has moved.
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import type { ApiObject } from '#api/meta/object.ts';
import type { Apps } from '#scene/apps/apps.ts';
import { parseRef, type Ref } from '#scene/apps/catalog.ts';
import { sameData } from '#scene/diff.ts';
import type { Story } from '#scene/story/story.ts';
import { runStore } from './run-store.ts';
import { scene } from './scene-store.ts';
import { session } from './session-client.ts';
import { storyStore } from './story-store.ts';
import { select } from './view-store.ts';

export const pictures = ['machines', 'apps'] as const;
export type PictureName = (typeof pictures)[number];

interface AppsState extends Apps {
  readonly picture: PictureName;
  /** The told story is shown as a sequence diagram instead of the picture. */
  readonly isSequence: boolean;
  /** A story that is not told, but shown whole in that diagram. */
  readonly sequenceOf: Story | undefined;
  /** The pod that is shown from inside. */
  readonly inside: Ref | undefined;
  /** The object under the editor's cursor. */
  readonly pointed: Ref | undefined;
  readonly plan: readonly ApiObject[];
}

const parameters = new URLSearchParams(globalThis.location?.search);
const namedPicture = pictures.find((name) => name === parameters.get('view'));
/**
 * The picture that an embed's author has chosen. Its reader has no switch, so no story changes it.
 */
export const pinnedPicture = parameters.has('embed') ? namedPicture : undefined;

const store = createStore<AppsState>(() => ({
  picture: namedPicture ?? 'machines',
  isSequence: false,
  sequenceOf: undefined,
  inside: undefined,
  pointed: undefined,
  plan: [],
  spaces: [],
  disks: [],
  rates: {},
  dropped: {},
  problems: [],
}));

export const appsStore = { getState: store.getState, subscribe: store.subscribe };

export function useApps<T>(select: (state: AppsState) => T): T {
  return useStore(store, select);
}

export const showPicture = (picture: PictureName): void =>
  store.setState({ picture, inside: undefined, isSequence: false });
export const showSequence = (isSequence: boolean): void => store.setState({ isSequence });
export const showSequenceOf = (story: Story | undefined): void =>
  store.setState({ sequenceOf: story, isSequence: story !== undefined });
export const pointAt = (pointed: Ref | undefined): void => store.setState({ pointed });

/** Shows a pod from inside; undefined goes back to the whole application. */
export function lookInside(inside: Ref | undefined): void {
  store.setState({ inside, picture: 'apps', isSequence: false });
  select(undefined);
}

/**
 * Draws the objects of an unapplied edit dashed, where they differ from the stored ones. An empty
 * list ends that.
 */
export function showPlan(plan: readonly ApiObject[]): void {
  if (!sameData(plan, store.getState().plan)) store.setState({ plan });
}

/** The id of an object's record, if the shown moment has it. */
export function recordIdOf(ref: Ref): string | undefined {
  const { kind, namespace, name } = parseRef(ref);
  const { objects, podsByThing, nodes } = scene.store.getState();
  if (kind === 'Pod') return podsByThing.get(`pod:${namespace}/${name}`)?.id;
  if (kind === 'Node') return `machine:${nodes.get(name)?.machine ?? name}`;
  return [...objects.values()].find(
    (each) => each.kind === kind && each.namespace === namespace && each.name === name,
  )?.id;
}
export const selectObject = (ref: Ref): void => select(recordIdOf(ref));

/** Keeps the parts of `before` that did not change, so that only what changed is rendered again. */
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

export function showApps(apps: Apps): void {
  const { spaces, disks, rates, dropped, problems, interior } = store.getState();
  const before: Apps = { spaces, disks, rates, dropped, problems, interior };
  const after = share(before, { interior: undefined, ...apps });
  if (after !== before) store.setState(after);
}

const leastPauseMs = 120;
/**
 * A large cluster takes long to describe. The worker spends at most about a tenth of its time on
 * that.
 */
const pausePerMs = 9;
const mostPauseMs = 4000;

/** Asks for the application now, and shows the answer. */
export async function refreshApps(): Promise<void> {
  const { plan, inside } = store.getState();
  const { epoch } = scene.store.getState();
  const apps = runStore.getState().isRecorded
    ? undefined
    : await session.query({ query: 'apps', plan, pod: inside });
  if (apps !== undefined && epoch === scene.store.getState().epoch) showApps(apps);
}

/** Call this once. */
export function followApps(): void {
  let [isAsking, isStale] = [false, false];
  const ask = async (): Promise<void> => {
    isStale = true;
    if (isAsking) return;
    isAsking = true;
    while (isStale) {
      isStale = false;
      const startMs = performance.now();
      await refreshApps();
      const isLarge = scene.store.getState().pods.size > 150;
      const pauseMs = isLarge
        ? Math.min(mostPauseMs, pausePerMs * (performance.now() - startMs))
        : 0;
      await new Promise((resolve) => setTimeout(resolve, Math.max(leastPauseMs, pauseMs)));
    }
    isAsking = false;
  };
  // Some changes, such as an edited ConfigMap, leave the scene's records as they are. So each new
  // second asks too.
  const secondOf = ({ nowMs, playing }: { readonly nowMs: number; readonly playing: boolean }) =>
    playing ? Math.floor(nowMs / 1000) : nowMs;
  runStore.subscribe(
    (now, before) => (secondOf(now) !== secondOf(before) || now.run !== before.run) && void ask(),
  );
  scene.store.subscribe(
    (now, before) =>
      (now.podsByNode !== before.podsByNode || now.objects !== before.objects) && void ask(),
  );
  store.subscribe(
    (now, before) => (now.plan !== before.plan || now.inside !== before.inside) && void ask(),
  );
  storyStore.subscribe(
    ({ told }, before) => told === undefined && before.told !== undefined && showSequence(false),
  );
}
