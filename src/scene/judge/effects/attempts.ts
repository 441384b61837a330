// How far each of a command's API requests got. One that gets no answer has no other effect.
import type { TraceEvent } from '#kernel/world.ts';
import type { TracedEvent } from '../../record/describe-event.ts';

/** The latest that the trace shows of a request. */
export interface Attempt {
  readonly atMs: number;
  readonly isWrite: boolean;
  /** The machine that sent it. */
  readonly client: string;
  /**
   * The load balancer has `accepted`, and then `refused` or `forwarded` its connection, or an API server has `received`
   * it. A 5xx status doesn't count as `answered`.
   */
  readonly progress: 'sent' | 'accepted' | 'refused' | 'forwarded' | 'received' | 'answered';
  /** The machine or `ip:port` of the API server that its connection leads to, or ''. */
  readonly server: string;
  /** Set if the API server has to pass the request on to this pod's kubelet. */
  readonly pod?: { readonly namespace: string; readonly name: string } | undefined;
}

/** The next state of the latest request. Undefined if the event isn't about it. */
export function advance(last: Attempt | undefined, event: TraceEvent): Attempt | undefined {
  const { atMs, machine, process } = event;
  const data = event.data as TracedEvent;
  if (
    (data.type === 'kubectl.request' || data.type === 'helm.connecting') &&
    !process.includes('/')
  )
    return {
      atMs,
      isWrite: 'verb' in data && data.verb !== 'GET',
      client: machine,
      progress: 'sent',
      server: last?.server ?? '',
    };
  if (last === undefined) return undefined;

  // Helm doesn't trace its later requests, so each begins when it arrives.
  if (data.type === 'apiserver.received' && data.userAgent.startsWith('Helm/'))
    return { ...last, atMs, isWrite: data.method !== 'GET', progress: 'received', server: machine };
  if (last.progress === 'answered') return undefined;

  switch (data.type) {
    case 'net.opened':
      if (data.to.process !== 'load-balancer') return undefined;
      return { ...last, atMs, progress: 'accepted', server: '' };
    case 'lb.refused':
      return { ...last, atMs, progress: 'refused' };
    case 'lb.forwarded':
      return { ...last, atMs, progress: 'forwarded', server: data.backend };
    case 'apiserver.received': {
      const isStream = /^pods\/(log|exec|attach|portforward)$/.test(data.resource);
      const pod = isStream ? { namespace: data.namespace, name: data.name } : undefined;
      return { ...last, atMs, progress: 'received', server: machine, pod };
    }
    case 'apiserver.responded':
      return data.code < 500 ? { ...last, atMs, progress: 'answered' } : undefined;
    default:
      return undefined;
  }
}
