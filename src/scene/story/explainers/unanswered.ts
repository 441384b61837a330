// What becomes of a command's request that still had no answer at a repair.
import { defineTexts, type Sentence } from '#actions/text.ts';
import type { RequestOutcome } from '../effects/effect.ts';
import { isLateWrite, senderNameOf } from '../effects/unanswered.ts';
import { defineExplainer } from '../explainer.ts';
import { machineElementId } from '../story.ts';
import { resumeMs } from './blocked.ts';

const texts = defineTexts('explain.unanswered', {
  hanging: {
    en: '`{{command}}` is still waiting for an answer.',
    ko: '`{{command}}` 명령이 아직 응답을 기다리고 있어요.',
  },
  answered: {
    en: '`{{command}}` now gets its answer.',
    ko: '`{{command}}` 명령이 이제 응답을 받아요.',
  },
  stored: {
    en: '`{{command}}` gets through, and etcd stores its change.',
    ko: '`{{command}}` 명령이 처리되고, 변경 내용이 etcd에 저장돼요.',
  },
  'stored-late': {
    en: '`{{command}}` has already ended, but etcd now commits its write.',
    ko: '`{{command}}` 명령은 이미 끝났지만, etcd가 이제 그 쓰기를 커밋해요.',
  },
  failed: { en: '`{{command}}` fails anyway.', ko: '`{{command}}` 명령은 결국 실패해요.' },
  aboutLate: {
    en: "A **timeout** only means that the client stopped waiting. It doesn't cancel the write.",
    ko: '**타임아웃**은 클라이언트가 기다리기를 그만뒀다는 뜻일 뿐, 쓰기를 취소하지는 않아요.',
  },
  aboutRetry: {
    en: 'A client **retries** only for a short time. Nothing runs a failed command again for you.',
    ko: '클라이언트는 잠깐 동안만 **재시도**해요. 실패한 명령은 저절로 다시 실행되지 않아요.',
  },
});

const definitions: Partial<Record<RequestOutcome['outcome'], () => Sentence>> = {
  failed: texts.aboutRetry,
  'stored-late': texts.aboutLate,
};

export const hangingCommand = defineExplainer({
  name: 'hanging-command',
  on: ['resumed'],
  beat: 'recovery',
  matches: ({ data }) => data.command !== undefined,
  key: ({ data }) => data.command ?? '',
  *explain([{ data }]) {
    yield {
      sentence: texts.hanging({ command: data.command ?? '' }),
      closeUp: undefined,
      highlighted: data.blocker.machines.map(machineElementId),
      waitMs: resumeMs,
    };
  },
});

export const requestOutcome = defineExplainer({
  name: 'request-outcome',
  on: ['request-outcome'],
  beat: 'recovery',
  // Most commands read before they write, and both make one step.
  key: ({ data: { command, outcome } }) =>
    `${command} ${outcome === 'stored' ? 'answered' : outcome}`,
  *explain(group) {
    const effect = group.find(({ data }) => data.outcome === 'stored') ?? group[0];
    const { command, outcome } = effect.data;

    yield {
      at: effect,
      sentence: texts[outcome]({ command }),
      about: definitions[outcome]?.(),
      closeUp: undefined,
      highlighted: [machineElementId(effect.place.machine)],
      waitMs: outcome.startsWith('stored') ? resumeMs : 0,
    };
  },
});

/** In the command's own story, which had already told its failure. */
export const lateWrite = defineExplainer({
  name: 'late-write',
  on: ['write'],
  beat: 'etcd',
  isExclusive: true,
  matches: (effect, { effects }) => isLateWrite(effect, effects),
  *explain([write], story) {
    yield {
      sentence: texts['stored-late']({ command: senderNameOf(write, story.effects) }),
      about: texts.aboutLate(),
      closeUp: 'change',
      arrows: [],
    };
  },
});
