// Watches a playback frame by frame, as a visitor would, and judges the birth of each pod that the
// scheduler placed for its input. It reads the recorded writes, and nothing that stages a birth.
import { effectsOf, versionsOf, type Effect } from '#scene/judge/effects/effect.ts';
import { hopsOf } from '#scene/tell/story/hops.ts';
import type { Motion } from '#session/protocol.ts';
import type { LiveRun } from '#session/run/live-run.ts';
import { isSystem } from '../../../store/mirror/system-pods.ts';
import { withHeld } from '../content/tray.ts';

/** The program that was lit when the pod appeared and when it got its node, and whether its kubelet was lit after that. */
interface Sighting {
  created?: string;
  placed?: string;
  isStarted?: boolean;
}

/** Writes this close together are one wave. */
const waveGapMs = 100;
/** Slow motion catches up when it's about 20 s behind, less the time for the next chapter. */
const farBehindMs = 12_000;

const programOf = (actor = '') => actor.slice(actor.indexOf('/') + 1);
const idOf = (write: Effect<'write'>) => `pod:${write.data.object.metadata.uid}`;

function waveOf(write: Effect, all: readonly Effect[]): number {
  const earlier = all.slice(0, all.indexOf(write) + 1);
  return earlier.filter((each, at) => each.atMs - (earlier[at - 1]?.atMs ?? -Infinity) >= waveGapMs)
    .length;
}

export class BirthWatch {
  private readonly live: LiveRun;
  private readonly sightings = new Map<string, Sighting>();
  private root = 0;
  private last = { shownMs: Infinity, hasHop: false };
  private caughtUpFromMs = Infinity;

  constructor(live: LiveRun) {
    this.live = live;
  }

  /** Call for each frame. */
  look(motion: Motion | undefined, shownMs: number): void {
    const { last, live } = this;
    if (last.hasHop && shownMs === live.nowMs && shownMs - last.shownMs > farBehindMs)
      this.caughtUpFromMs = Math.min(this.caughtUpFromMs, last.shownMs - waveGapMs);
    this.last = { shownMs, hasHop: motion?.hop !== undefined };
    this.root = motion?.root ?? this.root;

    const { acting = [], chapter } = motion?.hop ?? {};
    const lit = programOf(chapter?.actor);
    for (const { id, node } of withHeld(
      live.scene.snapshot(shownMs).records('pod'),
      motion?.heldPods ?? [],
    )) {
      const seen = this.sightings.get(id) ?? {};
      this.sightings.set(id, seen);

      // A bare pod appears on its trip to etcd, of which the API server is a part.
      const isTrip = lit === 'etcd' && acting.some((each) => programOf(each) === 'kube-apiserver');
      if (node === '') seen.created ??= isTrip ? 'kube-apiserver' : lit;
      else seen.placed ??= lit;
      seen.isStarted ||= lit === 'kubelet' && acting.includes(`part:${node}/kubelet`);
    }
  }

  /** `seen`, `unseen`, or the exception that applies. */
  judge() {
    const { scene } = this.live;
    const { effects = [] } = scene.effects.get(this.root) ?? {};
    const { bursts = [], end } = scene.story(this.root) ?? {};
    const writes = effectsOf(effects, 'write').filter(({ data }) => data.object.kind === 'Pod');
    const creations = writes.filter(({ data }) => data.action === 'create');
    const bindings = writes.filter((write) => {
      const { before, after } = versionsOf(write, 'Pod');
      return before && !before.spec.nodeName && after?.spec.nodeName;
    });

    const isOfSystem = ({ data }: Effect<'write'>) =>
      isSystem({ namespace: data.object.metadata.namespace ?? '' });
    const isDrawn = (write: Effect<'write'>) => !isOfSystem(write);
    const overLimit = hopsOf(bursts, 'changes').flatMap(({ places = [], durationMs }) =>
      durationMs === 0 ? places : [],
    );

    const verdictOf = (binding: Effect<'write'>) => {
      const { created, placed, isStarted } = this.sightings.get(idOf(binding)) ?? {};
      const creation = creations.find((each) => idOf(each) === idOf(binding));
      const creator =
        creation?.actor === 'user' ? 'kube-apiserver' : programOf(`/${creation?.place.process}`);
      const hasKubelet = effectsOf(effects, 'kubelet.pod-seen').some(
        ({ data }) => `pod:${data.uid}` === idOf(binding),
      );

      const isRefused = effectsOf(effects, 'kubelet.rejected').some(
        ({ data }) => `pod:${data.uid}` === idOf(binding),
      );
      const isPlaced = placed === 'kube-scheduler' && (created === creator || !creation);

      if (isOfSystem(binding)) return 'a system pod';
      if (isPlaced && isRefused) return 'seen, but refused by its kubelet';
      if (isPlaced && (isStarted || !hasKubelet))
        return creation && hasKubelet ? 'seen' : 'seen, but created earlier or without a kubelet';
      if (waveOf(binding, bindings.filter(isDrawn)) > 2) return 'after the second wave';
      if (creation && waveOf(creation, creations.filter(isDrawn)) > 2)
        return 'after the second wave';
      if (overLimit.includes(idOf(binding)) || binding.atMs > this.caughtUpFromMs)
        return 'caught up';
      return binding.atMs > Math.min(this.last.shownMs, end?.atMs ?? Infinity)
        ? 'after the story'
        : 'unseen';
    };

    return bindings.map((binding) => ({
      pod: binding.object,
      verdict: verdictOf(binding),
      ...this.sightings.get(idOf(binding)),
    }));
  }
}
