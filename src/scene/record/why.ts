// "Why?": the causal chain from an event back to the user's input, as sentences, oldest first.
import type { EventId } from '#kernel/host.ts';
import type { TraceEvent } from '#kernel/world.ts';
import type { TraceStore } from './trace-store.ts';
import {
  describeEvent,
  displayNameOf,
  objectOfKey,
  type TracedEvent,
  writeTexts,
} from './describe-event.ts';
import type { Sentence } from './sentences.ts';

/** One event in a causal chain, with the sentence that describes it. */
export interface WhyStep {
  readonly event: EventId;
  readonly atMs: number;
  readonly sentence: Sentence;
}

const maxSteps = 20_000;

/** The ids in the chain, newest first. Ends at the root or at the last recorded cause. */
function chainOf(trace: TraceStore, of: EventId): readonly EventId[] {
  const chain: EventId[] = [];
  for (let at = of; at !== 0 && chain.length < maxSteps; at = trace.cause(at)) chain.push(at);
  return chain;
}

/** Whether `cause` is in the causal chain of `of`. */
export function leadsTo(trace: TraceStore, cause: EventId, of: EventId): boolean {
  if (cause === 0) return false;

  let steps = 0;
  for (let at = of; at >= cause && steps < maxSteps; at = trace.cause(at), steps++)
    if (at === cause) return true;
  return false;
}

export function why(trace: TraceStore, of: EventId): readonly WhyStep[] {
  return stepsOf(trace, [...chainOf(trace, of)].reverse());
}

/**
 * Events that don't explain what follows them, such as the 404 a client gets when checking whether
 * an object exists.
 */
function isIncidental(data: TracedEvent): boolean {
  if (data.type === 'apiserver.refused') return data.code === 404;
  if (data.type === 'kubectl.request') return data.verb === 'GET';
  if (data.type === 'process.exited') return data.code === 0;
  return data.type === 'kubelet.status' && data.phase === 'Pending';
}

/** The events of a chain that are worth explaining, oldest first. */
export function stepsOf(trace: TraceStore, chain: readonly EventId[]): readonly WhyStep[] {
  const steps: WhyStep[] = [];
  let user = '';
  for (let n = 0; n < chain.length; n++) {
    const isLast = n === chain.length - 1;
    const id = chain[n] as EventId;
    const event = trace.event(id);
    if (event === undefined) continue;

    const data = event.data as TracedEvent;
    if (data.type === 'apiserver.authenticated') user = data.user;
    // How a controller became the leader does not explain this change, so the explanation starts
    // after it.
    if (data.type.startsWith('lease.') && !isLast) {
      steps.length = 0;
      continue;
    }

    if (isIncidental(data) && !isLast) continue;

    const description = describeStep(event, user);
    if (description === undefined) continue;

    const last = steps.at(-1);
    if (
      last !== undefined &&
      last.sentence.key === description.key &&
      JSON.stringify(last.sentence.params) === JSON.stringify(description.params)
    )
      continue;
    steps.push({ event: id, atMs: event.atMs, sentence: description });
  }

  return steps;
}

function describeWrite(
  user: string,
  key: string,
  change: 'create' | 'update' | 'delete',
): Sentence | undefined {
  const { kind, name, resource } = objectOfKey(key);
  if (resource === 'events' || resource === 'leases') return undefined;

  const who = displayNameOf(user);
  return who === '' ? undefined : writeTexts[change]({ who, kind, name });
}

/** A write is described as the action of the `user` who requested it. */
function describeStep(event: TraceEvent, user: string): Sentence | undefined {
  const data = event.data as TracedEvent;
  if (data.type === 'apiserver.stored') return describeWrite(user, data.key, data.change);
  if (data.type !== 'etcd.revision') return describeEvent(event);

  const change = data.changes[0];
  if (change === undefined) return undefined;

  const write = change.prev === null ? 'create' : 'update';
  return describeWrite(user, change.key, change.value === null ? 'delete' : write);
}
