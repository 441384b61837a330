// Sums up what a burst did to pods. A story explains each mechanism once, but slow motion shows
// every wave of a rollout.
import { defineTexts, type Sentence } from '#actions/text.ts';
import type { Pod } from '#api/generated/core-v1.ts';
import { podRecord } from '../history/reducers/pods.ts';
import type { PodRecord } from '../history/records.ts';
import { effectsOf, versionsOf, type Effect } from './effects/effect.ts';
import { lastOf, objectsOf } from './explainer.ts';
import { atOnceMs } from './hops.ts';
import { toStep } from './step.ts';
import type { Wave } from './story.ts';

const texts = defineTexts('wave', {
  failing: {
    en: { one: '{{names}} is failing.', other: '{{names, and}} are failing.' },
    ko: '{{names, and, 이}} 실패하고 있어요.',
  },
  ready: {
    en: { one: '{{names}} is Ready.', other: '{{names, and}} are Ready.' },
    ko: '{{names, and, 이}} Ready가 됐어요.',
  },
  done: {
    en: { one: '{{names}} has completed.', other: '{{names, and}} have completed.' },
    ko: '{{names, and, 이}} 완료됐어요.',
  },
  creating: {
    en: { one: '{{names}} is starting.', other: '{{names, and}} are starting.' },
    ko: '{{names, and, 이}} 시작되고 있어요.',
  },
  pending: {
    en: {
      one: '{{names}} is waiting for a node.',
      other: '{{names, and}} are waiting for a node.',
    },
    ko: '{{names, and, 이}} 노드 배정을 기다려요.',
  },
  terminating: {
    en: { one: '{{names}} is terminating.', other: '{{names, and}} are terminating.' },
    ko: '{{names, and, 이}} 종료되고 있어요.',
  },
  running: {
    en: { one: "{{names}} isn't Ready.", other: "{{names, and}} aren't Ready." },
    ko: '{{names, and, 이}} Ready 상태가 아니에요.',
  },
  gone: {
    en: { one: '{{names}} is gone.', other: '{{names, and}} are gone.' },
    ko: '{{names, and, 이}} 삭제됐어요.',
  },
  replaces: {
    en: 'Kubernetes starts {{started, pod|pods}} and stops {{stopped}}.',
    ko: '쿠버네티스가 파드 {{started}}개를 시작하고 {{stopped}}개를 종료해요.',
  },
  readyThenReplaces: {
    en: {
      one: '{{names}} is Ready. Kubernetes starts {{started, pod|pods}} and stops {{stopped}}.',
      other:
        '{{names, and}} are Ready. Kubernetes starts {{started, pod|pods}} and stops {{stopped}}.',
    },
    ko: '{{names, and, 이}} Ready가 됐어요. 이어서 파드 {{started}}개를 시작하고 {{stopped}}개를 종료해요.',
  },
  readyThenStops: {
    en: {
      one: '{{names}} is Ready. Kubernetes stops {{stopped, pod|pods}}.',
      other: '{{names, and}} are Ready. Kubernetes stops {{stopped, pod|pods}}.',
    },
    ko: '{{names, and, 이}} Ready가 됐어요. 이어서 파드 {{stopped}}개를 종료해요.',
  },
});

type State = PodRecord['mark'] | 'gone';
type PodChange = Effect & { readonly state: State };

/** A wave is named after the first of these that one of its pods has reached. */
const statesByImportance: readonly State[] = [
  'failing',
  'ready',
  'done',
  'creating',
  'pending',
  'terminating',
  'running',
  'gone',
];

/** The pod's mark on the map. */
const stateOf = (pod: Pod | undefined): State =>
  pod === undefined ? 'gone' : podRecord(pod, '', 0).mark;

/** Adds the place of these pods to a sentence about them, if it needs that. */
type Locate = (sentence: Sentence, about: readonly Effect[]) => Sentence;

/** What one burst did to pods, as far as the map shows it. */
export function wavesOf(burst: readonly Effect[], locate: Locate): readonly Wave[] {
  const groups: [PodChange, ...PodChange[]][] = [];
  for (const write of effectsOf(burst, 'write')) {
    const { before, after } = versionsOf(write, 'Pod');
    const change = { ...write, state: stateOf(after) };
    if (change.state === stateOf(before)) continue;

    const group = groups.at(-1);
    if (group !== undefined && change.atMs - (group.at(-1) ?? change).atMs < atOnceMs)
      group.push(change);
    else groups.push([change]);
  }

  return groups.map((changes) => toWave(changes, locate));
}

function toWave(changes: readonly [PodChange, ...PodChange[]], locate: Locate): Wave {
  const [first] = changes;
  const lastOfEachPod = [...new Map(changes.map((change) => [change.object, change])).values()];
  const reached = (state: State) => lastOfEachPod.filter((change) => change.state === state);
  const [main = first, ...others] = statesByImportance.flatMap(reached);

  const sentence = locate(describe(main.state, reached), reached(main.state));
  const { arrows, highlighted } = toStep('wave', 'rollout', { sentence, closeUp: undefined }, [
    main,
    ...others,
  ]);

  // The kubelet only reports a failure. Lit, it would look like the cause.
  const isFailure = main.state === 'failing';
  return {
    sentence,
    arrows: isFailure ? [] : arrows.filter(({ isWatch }) => isWatch !== true),
    highlighted: highlighted.filter((id) => !(isFailure && id.endsWith('/kubelet'))),
    fromMs: first.atMs,
    toMs: lastOf(changes).atMs,
  };
}

function describe(state: State, reached: (state: State) => readonly Effect[]): Sentence {
  const pods = objectsOf(reached(state));
  const started = reached('creating').length;
  const stopped = reached('terminating').length;

  if (state === 'creating' && stopped > 0) return texts.replaces({ started, stopped });
  if (state !== 'ready' || stopped === 0) return texts[state](pods);
  return started > 0
    ? texts.readyThenReplaces({ ...pods, started, stopped })
    : texts.readyThenStops({ ...pods, stopped });
}
