// How a command itself ended, in about three words. That is history, so a story stores it. What its
// objects are doing now is computed for each moment (`../outcomes/badge.ts`).
import { defineTexts } from '#text/text.ts';
import { isUntrackedWrite } from '../../record/request.ts';
import { shortList, shortMachine } from '../../record/names.ts';
import type { Blocker } from '../../judge/effects/blocker.ts';
import { effectsOf, isHelmRecord, userWrites } from '../../judge/effects/effect.ts';
import type { Effect } from '../../judge/effects/effect.ts';
import { hasLateWrite } from '../../judge/effects/unanswered.ts';
import type { StoryContext } from './explainer.ts';
import type { Result } from './story.ts';
import { wasStopped } from '../../judge/effects/printed.ts';

const texts = defineTexts('title.result', {
  rejected: 'Rejected',
  partlyRejected: 'Partly rejected',
  incomplete: 'Incomplete',
  failed: 'Failed',
  storedLate: 'Stored after all',
  interrupted: 'Interrupted',
  answered: 'Answered',
  unchanged: 'Unchanged',
});

const waits = defineTexts('title.result.waiting', {
  balancer: 'Waiting for the load balancer',
  'api-server': 'Waiting for the API server',
  etcd: 'Waiting for etcd',
  controller: 'Waiting for the controllers',
  scheduler: 'Waiting for the scheduler',
  kubelet: 'Waiting for {{machines, and}}',
  registry: 'Waiting for the registry',
  endpoints: 'Waiting for endpoints',
  'kube-proxy': 'Waiting for kube-proxy',
  node: 'Waiting for a node',
});

export function waitingResult({ stage, state, machines }: Blocker): Result {
  let label = waits[stage]({ machines: shortList(machines.map(shortMachine).sort()) });
  if (state === 'no-node') label = waits.node();
  if (state === 'no-quorum' || state === 'electing') label = waits.etcd();
  if (state === 'not-ready') label = waits['api-server']();
  return { tone: 'waiting', label };
}

/** The result of a command that ended in an error. A 5xx status is a failure, and no verdict on the request. */
export function errorResult(command: readonly Effect[]): Result {
  if (hasLateWrite(command)) return { tone: 'neutral', label: texts.storedLate() };

  const last = effectsOf(command, 'rejection').findLast(({ actor }) => actor === 'user');
  const isRejected = last !== undefined && last.data.code < 500 && last.data.code !== 404;
  if (!isRejected) return { tone: 'bad', label: texts.failed() };

  const hasWritten = !userWrites(command).every(isHelmRecord);
  if (!hasWritten) return { tone: 'bad', label: texts.rejected() };

  // A 429, as for an eviction that a budget doesn't allow yet, only asks the client to wait.
  return {
    tone: 'bad',
    label: last.data.code === 429 ? texts.incomplete() : texts.partlyRejected(),
  };
}

/** For a command that stored nothing. A read has a result only if it had to wait. */
export function requestResult({ effects, command }: StoryContext): Result | undefined {
  const blockedAt = effects.findLastIndex(({ data }) => data.type === 'blocked');
  const isUnknown = effectsOf(effects, 'answer').some(({ data }) => isUntrackedWrite(data.request));
  if (effectsOf(effects, 'kubectl.reported').length > 0 && !isUnknown)
    return { tone: 'neutral', label: texts.unchanged() };
  if (blockedAt < 0) return undefined;

  if (effectsOf(effects.slice(blockedAt), 'answer').length > 0)
    return { tone: 'neutral', label: texts.answered() };
  return wasStopped(command) ? { tone: 'neutral', label: texts.interrupted() } : undefined;
}
