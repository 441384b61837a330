// What becomes of a command's request that still had no answer at a repair.
import { defineTexts, type Sentence } from '#text/text.ts';
import type { RequestOutcome } from '../../../judge/effects/effect.ts';
import { isLateWrite, senderNameOf } from '../../../judge/effects/unanswered.ts';
import { defineExplainer } from '../explainer.ts';
import { machineElementId } from '../story.ts';
import { resumeMs } from './blocked.ts';

const texts = defineTexts('explain.unanswered', {
  hanging: '`{{command}}` is still waiting for an answer.',
  answered: '`{{command}}` now gets its answer.',
  stored: '`{{command}}` gets through, and etcd stores its change.',
  'stored-late': '`{{command}}` has already ended, but etcd now commits its write.',
  failed: '`{{command}}` fails anyway.',
  aboutLate:
    "A **timeout** only means that the client stopped waiting. It doesn't cancel the write.",
  aboutRetry:
    'A client **retries** only for a short time. Nothing runs a failed command again for you.',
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
