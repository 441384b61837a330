// The text on cards and pills. When a function returns several options, they're ordered from
// longest to shortest, and the first that fits is drawn.
import type {
  DataPlace,
  Card,
  Chip,
  PolicyBoundary,
  Pill,
  PodMark,
  PodSet,
} from '#scene/model/apps/graph.ts';
import { shortMachine } from '#scene/record/names.ts';
import { appsLabels } from '../../labels/apps.ts';
import type { Say } from '../../i18n/say.ts';

export type Tone = 'good' | 'warn' | 'bad' | 'quiet' | 'planned';

export function toneOf({ health, planned }: Pick<Card, 'health' | 'planned'>): Tone {
  if (planned !== undefined) return 'planned';
  if (health === 'failing' || health === 'failed') return 'bad';
  if (health === 'starting' || health === 'updating' || health === 'impaired') return 'warn';
  return health === 'stopped' || health === 'suspended' ? 'quiet' : 'good';
}

/** Whether it's short of pods because some are without power or frozen. A rollout or a start isn't that. */
export const hasLostPods = ({ ready, wanted, sets }: Card): boolean =>
  ready < wanted && sets.some(({ pods }) => pods.some(({ verdict }) => verdict === 'down'));

export function healthWords(
  say: Say,
  { health, ready, wanted, planned, nextInMinutes, sets }: Card,
): readonly string[] {
  const count = say(appsLabels.count({ ready, wanted }));
  if (planned !== undefined) return [say(appsLabels[`planned.${planned}`]())];
  if (health === 'ready') return [count, `${ready}/${wanted}`];
  if (health === 'scheduled') {
    if (nextInMinutes === undefined) return [say(appsLabels['health.scheduled']())];

    const next =
      nextInMinutes < 120
        ? say(appsLabels.next({ minutes: nextInMinutes }))
        : say(appsLabels.nextHours({ hours: Math.round(nextInMinutes / 60) }));

    return [next, say(appsLabels['health.scheduled']())];
  }

  const all = sets.flatMap(({ pods }) => pods);
  // After scaling to zero, the last pods take their time to go.
  if (health === 'stopped' && all[0] !== undefined) return [podWord(say, all[0])];

  const isShort = health === 'starting' || health === 'impaired';
  if (!isShort && health !== 'updating' && health !== 'failing')
    return [say(appsLabels[`health.${health}`]())];

  // "down · 2 of 3" would say that the workload is down, or that two pods are.
  const withCount = (word: string) => {
    const alike = all.filter((pod) => podWord(say, pod) === word).length;
    return ready > 0 && alike > 0
      ? say(appsLabels.countAndRest({ ready, wanted, count: alike, word }))
      : `${word} · ${count}`;
  };

  const failing = all.find(({ verdict }) => verdict === 'failing');
  if (!isShort) {
    const word =
      failing === undefined ? say(appsLabels[`health.${health}`]()) : podWord(say, failing);

    return [withCount(word), word, `${ready}/${wanted}`];
  }

  // A workload may be short of pods for a long time, so show the state of a pod that isn't ready.
  const behind = all.find(({ verdict, mark }) => verdict !== 'ready' && mark !== 'terminating');
  const word = behind === undefined ? say(appsLabels.noPods()) : podWord(say, behind);
  if (ready > 0 || (behind === undefined && sets.some(({ pods }) => pods.length > 0)))
    return behind === undefined
      ? [count, `${ready}/${wanted}`]
      : [withCount(word), count, `${ready}/${wanted}`];
  return [`${word} · ${count}`, word, `${ready}/${wanted}`];
}

/** Where a pod runs, or why it isn't ready. */
export function podWord(say: Say, { verdict, node, status, restarts }: PodMark): string {
  if (verdict === 'ready')
    return node.length > 20
      ? shortMachine(node)
      : say(appsLabels['pod.on']({ node: shortMachine(node) }));
  // Such a pod may be blocked for good, so neither of its words promises that it will start.
  if (verdict === 'creating' && status.startsWith('Init:')) return status;
  if (verdict !== 'failing') return say(appsLabels[`pod.${verdict}`]());
  if (/Image/.test(status)) return say(appsLabels['pod.noImage']());

  const hasEnded = /OOM|^(Init:)?Error/.test(status);
  // Without a restart, don't call it crashing: the container may never be started again.
  if (hasEnded && restarts === 0) return say(appsLabels['pod.failed']());
  return say(appsLabels[hasEnded || status.includes('Crash') ? 'pod.crashing' : 'pod.failing']());
}

/** The last part of a pod's name. The card already shows the rest. */
export function podEnding({ name }: PodMark, card: Card): string {
  if (name === card.name) return '';

  // A name such as `db-0` takes no more room than the usual ending.
  return name.length <= 6 ? name : `…${(name.split('-').at(-1) ?? '').slice(-5)}`;
}

export function setWords(say: Say, { kind, age, image }: PodSet): readonly string[] {
  if (kind === 'none' || (kind === 'revision' && age === 'only')) return [image];

  const name =
    age === 'only'
      ? kind
      : say(
          appsLabels[`set.${age}`]({
            kind: kind === 'revision' ? say(appsLabels['set.revision']()) : kind,
          }),
        );

  return [
    `${name} · ${image}`,
    image,
    name,
    age === 'only' ? '' : say(appsLabels[`set.${age}`]({ kind: '' })).trim(),
  ];
}

const shortKinds: Readonly<Record<string, string>> = {
  PersistentVolumeClaim: 'PVC',
  HorizontalPodAutoscaler: 'HPA',
  PodDisruptionBudget: 'PDB',
};

export function chipWord(say: Say, { kind, detail, isMissing }: Chip): string {
  if (kind === 'Data') return say(appsLabels[`data.${detail as DataPlace}`]());
  return [
    shortKinds[kind] ?? kind,
    isMissing ? say(appsLabels.missing()) : detail.length <= 28 && detail,
  ]
    .filter(Boolean)
    .join(' · ');
}

const longNameLength = 10;

/** The label for one of a card's Services. It omits a name that would only widen the card. */
export function badgeWord(service: Pill, card: Card, badges: readonly Pill[]): string {
  const port = service.isHeadless === true ? '(headless)' : service.port && `:${service.port}`;
  const omitsName =
    badges.length > 1 || (service.name === card.name && card.name.length > longNameLength);

  return [service.publicType ?? 'Service', omitsName ? '' : service.name, port]
    .filter(Boolean)
    .join(' ');
}

export const holdsData = ({ kind }: Chip): boolean =>
  kind === 'Data' || kind === 'PersistentVolumeClaim';

/**
 * Descriptions of where a compact card's data is stored, from longest to shortest. Empty if it
 * isn't known to have any.
 */
export function dataWords(say: Say, { chips }: Card): readonly string[] {
  const [first, ...others] = chips.filter(holdsData);
  if (first === undefined) return [];

  // If the data isn't on a claim, say so instead of listing the claims.
  const data = chips.find(({ kind }) => kind === 'Data');
  if (data !== undefined) return [say(appsLabels[`data.short.${data.detail as DataPlace}`]())];

  const count = say(appsLabels['data.claims']({ count: others.length + 1 }));
  return others.length > 0 || first.isMissing ? [count] : [`PVC ${first.detail}`, count];
}

export function fenceWords(say: Say, { from, to, policies }: PolicyBoundary): readonly string[] {
  const name = (peers: readonly string[]) =>
    peers.length === 0
      ? say(appsLabels['fence.nobody']())
      : peers.map((peer) => (peer === '*' ? say(appsLabels['fence.anybody']()) : peer)).join(', ');
  const count = (peers: readonly string[]) =>
    peers.length < 2 ? name(peers) : say(appsLabels['fence.several']({ count: peers.length }));
  const both = (list: typeof name) =>
    [
      from && say(appsLabels['fence.from']({ peers: list(from) })),
      to && say(appsLabels['fence.to']({ peers: list(to) })),
    ]
      .filter(Boolean)
      .join(' · ');

  return [both(name), both(count), say(appsLabels['fence.policies']({ count: policies.length }))];
}

/** `percent` of the requests fail, or with `code`, get that 3xx or 4xx status. */
export function visitorWord(
  say: Say,
  { detail: rate }: Pill,
  percent: number | undefined,
  code?: number,
): string {
  if (code !== undefined)
    return say(appsLabels['visitors.status']({ percent: percent ?? '', code }));
  if (percent === undefined) return say(appsLabels['visitors.rate']({ rate }));
  if (percent === 0) return say(appsLabels['visitors.answered']({ rate }));
  return say(appsLabels[percent === 100 ? 'visitors.none' : 'visitors.some']({ rate, percent }));
}

export function pillWords(
  say: Say,
  pill: Pill,
  percent?: number,
  code?: number,
): { readonly title: string; readonly detail: string } {
  if (pill.role === 'visitors')
    return {
      title: say(appsLabels['visitors.title']()),
      detail: visitorWord(say, pill, percent, code),
    };
  if (pill.role === 'missing')
    return {
      title: pill.title,
      detail:
        pill.title === ''
          ? say(appsLabels.noPods())
          : `${pill.detail} · ${say(appsLabels.missing())}`,
    };
  if (pill.role === 'elsewhere') return { title: pill.title, detail: `${pill.detail} ›` };
  return pill;
}
