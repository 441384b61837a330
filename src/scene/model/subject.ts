// What the user cares about. Sentences, captions, countdowns, forecasts and drafts all choose their
// subject by this ranking, and nothing else decides what the demo shop (`api/add-ons/shop.ts`) is.
import { joinSentences } from '#text/formats.ts';
import { defineText, type Sentence } from '#text/text.ts';
import { matchesMap } from '#api/meta/labels.ts';
import { memoizeByIdentity } from '#lib/memoize.ts';
import { serviceOfTarget } from '#wire/address.ts';
import { shortList } from '../record/names.ts';
import type { ObjectRecord, PodRecord, SceneRecord, TrafficRecord } from '../record/records.ts';
import { isOwn, isSystemNamespace, type Application } from './application.ts';

/** Where the demo is installed. A namespace of this name isn't always the demo: ask `isDemo`. */
export const demoNamespace = 'shop';
const demoWorkloads = ['web', 'catalog', 'cart'];
/** The first screen's example. It isn't yet an app of the user's own. */
const exampleKey = 'default/hello';
const demoImagePrefix = 'example.com/shop/';

/** Most important first. What the input itself names comes before all of these. */
export const ranks = { visited: 0, own: 1, visitedDemo: 2, demo: 3, system: 4 } as const;
export type Rank = (typeof ranks)[keyof typeof ranks];

/** A record, a catalog's entry, an object's metadata or a parsed ref. */
export interface Named {
  readonly namespace?: string | undefined;
  readonly name?: string | undefined;
}

/** A workload outside the cluster's own namespaces, with the image of its first container. */
interface Installed extends Named {
  readonly image?: string | undefined;
}

const keyOf = ({ namespace, name }: Named): string => `${namespace}/${name}`;

/** Whether the cluster or an add-on has made the object. */
export const isBuiltIn = ({ namespace = '', name }: Named): boolean =>
  isSystemNamespace(namespace) || name === 'kubernetes' || name === 'kube-root-ca.crt';

/** The order of a cluster's objects at one moment. Its functions can be passed on by themselves. */
export class Ranking {
  /** `background` means that the user has moved on to workloads of their own. */
  readonly demo: 'absent' | 'alone' | 'background';
  /** Whether a fault's story includes the demo. It does until the user brings an app, or sends visitors to one. */
  readonly isDemoInStory: boolean;
  private readonly visited: ReadonlySet<string>;

  /**
   * `visited` are the Services that have visitors, with their pods and those pods' workloads. A demo that
   * the page hides is in no story.
   */
  constructor(
    workloads: readonly Installed[] = [],
    visited: readonly Named[] = [],
    readonly hidesDemo = false,
  ) {
    const shop = workloads.filter(({ namespace }) => namespace === demoNamespace);
    const hasDemoImage = shop.some(({ image }) => image?.startsWith(demoImagePrefix));
    // Once the user adds a workload to the shop, it's their application.
    const isUntouched = shop.every(({ name = '' }) => demoWorkloads.includes(name));

    if (hasDemoImage && isUntouched)
      this.demo = workloads.length > shop.length ? 'background' : 'alone';
    else this.demo = 'absent';
    this.visited = new Set(visited.map(keyOf));

    const hasOwnApp = workloads.some((each) => !shop.includes(each) && keyOf(each) !== exampleKey);
    const hasOwnVisitors = visited.some(({ namespace }) => namespace !== demoNamespace);
    this.isDemoInStory = this.demo !== 'absent' && !hidesDemo && !hasOwnApp && !hasOwnVisitors;
  }

  readonly isDemo = ({ namespace }: Named): boolean =>
    namespace === demoNamespace && this.demo !== 'absent';

  /** Whether it's the demo's, which the map may have folded away for the user's own app. */
  readonly isBackgroundDemo = (object: Named): boolean =>
    this.isDemo(object) && this.demo !== 'alone';

  /** Whether it's the demo's, and the page draws nothing of that. */
  readonly isHidden = (object: Named): boolean => this.hidesDemo && this.isDemo(object);

  readonly rankOf = (object: Named): Rank => {
    const isVisited = this.visited.has(keyOf(object));
    if (this.isDemo(object)) return isVisited ? ranks.visitedDemo : ranks.demo;
    if (isVisited) return ranks.visited;
    return isBuiltIn(object) ? ranks.system : ranks.own;
  };

  /** A comparator that puts what matters most first. */
  readonly compare = (a: Named, b: Named): number => this.rankOf(a) - this.rankOf(b);

  /** Says where these objects are, if all of them are in the demo and that is in the background. */
  readonly locate = (sentence: Sentence, objects: readonly Named[]): Sentence =>
    objects.length > 0 && objects.every(this.isBackgroundDemo) ? inDemoShop(sentence) : sentence;
}

const visitedServices = (traffic: readonly TrafficRecord[]) =>
  traffic.flatMap(({ target, ratePerSecond }) =>
    ratePerSecond > 0 ? serviceOfTarget(target) : [],
  );

/** The ranking for the scene's records. It reads them all, so don't call it for each object. */
export function rankRecords(all: Iterable<SceneRecord>, hidesDemo = false): Ranking {
  const records = [...all];
  const objects = records.filter((each) => each.table === 'object');
  const pods = records.filter((each) => each.table === 'pod');

  // A pod from `kubectl run -it` is a tool for exploring, not an application.
  const workloads = [
    ...objects.filter(({ image }) => image !== undefined),
    ...pods.filter(({ isInteractive }) => !isInteractive),
  ].filter((each) => each.owner === null && isOwn(each));

  const services = visitedServices(records.filter((each) => each.table === 'traffic'));
  const behind = services.flatMap((service) => {
    const { selector } =
      objects.find(({ id }) => id === `object:/services/${keyOf(service)}`) ?? {};

    return pods.filter(
      (pod) => pod.namespace === service.namespace && selector && matchesMap(selector, pod.labels),
    );
  });

  const ownersOf = (owned: readonly (PodRecord | ObjectRecord)[]) => {
    const uids = new Set(owned.map(({ owner }) => owner?.uid));
    return objects.filter(({ uid }) => uids.has(uid));
  };

  const owners = ownersOf(behind);
  return new Ranking(
    workloads,
    [...services, ...behind, ...owners, ...ownersOf(owners)],
    hidesDemo,
  );
}

/** The same for an application, which may be a plan or a file, and so have no records. */
export const rankApplication = memoizeByIdentity((app: Application): Ranking => {
  const workloads = app.workloads
    .filter(isOwn)
    .filter(({ kind, spec }) => kind !== 'Pod' || !spec.containers.some(({ stdin }) => stdin))
    .map(({ namespace, name, spec }) => ({ namespace, name, image: spec.containers[0]?.image }));

  const services = visitedServices(app.infrastructure.traffic);
  const behind = services
    .flatMap(({ namespace, name }) => app.catalog.get('Service', namespace, name) ?? [])
    .flatMap((service) => app.selectedBy(service));

  return new Ranking(workloads, [...services, ...behind, ...behind.flatMap(({ pods }) => pods)]);
});

/** What a fault leaves of a workload's or a Service's pods. */
interface Loss {
  readonly rank: Rank;
  readonly left: number;
}

/**
 * A comparator. Within the user's app, and within the demo, a part that loses all of its pods comes
 * first, because the visited part probably needs it.
 */
export function worstLossFirst(a: Loss, b: Loss): number {
  const ownerOf = ({ rank }: Loss) => Number(rank > ranks.own) + Number(rank > ranks.demo);
  return ownerOf(a) - ownerOf(b) || Math.sign(a.left) - Math.sign(b.left) || a.rank - b.rank;
}

/** An object's name in a sentence. Without a rank, it counts as the user's. */
export interface Mention {
  readonly name: string;
  readonly rank?: Rank | undefined;
}

/** A comparator for what a story names and draws. The demo's and the system's keep their order. */
export function usersFirst(a: Pick<Mention, 'rank'>, b: Pick<Mention, 'rank'>): number {
  const placeOf = ({ rank = ranks.own }: typeof a) => Math.min(rank, ranks.own + 1);
  return placeOf(a) - placeOf(b);
}

/** Like `shortList`. It names the user's objects if there are any, and then only counts the others. */
export function listByRank(mentions: readonly Mention[]): string {
  const namesOf = (some: readonly Mention[]) => [...new Set(some.map(({ name }) => name))];
  const sorted = mentions.toSorted(usersFirst);

  const own = namesOf(sorted.filter(({ rank = ranks.own }) => rank <= ranks.own));
  const others = namesOf(sorted).slice(own.length);
  if (own.length === 0 || others.length === 0) return shortList([...own, ...others]);

  const named = own.slice(0, 2);
  return [...named, `+${own.length + others.length - named.length}`].join(', ');
}

const demoShop = defineText('subject.demo', 'Demo shop');

/** Labels a sentence as the demo's. It keeps its key, which links quote. */
export const inDemoShop = (sentence: Sentence): Sentence => ({
  ...joinSentences([demoShop(), sentence], ' · '),
  key: sentence.key,
});
