// Checks the guarantees of leader election by Lease. client-go does not fence: a frozen or
// partitioned holder may still act as leader after another has taken over. It guarantees only this:
// 1. Measured by commit times, a lease has one holder. It is not taken over until
//    leaseDurationSeconds after the last renewal, unless it was released.
// 2. A deposed holder stops within renewDeadline (10 s) plus retryPeriod (2 s) of its own running
//    time, and none of its later writes is accepted. A frozen holder's time starts when it is thawed.
// 3. Until then it cannot undo its successor's work, because a write is accepted only on top of the
//    revision it was based on.
import type { Lease } from '#api/generated/coordination-v1.ts';
import type { KernelEvent, MessageEvent, TraceEvent } from '#kernel/world.ts';
import type { ClientEvent } from '#client/events.ts';
import type { ApiserverEvent } from '#programs/control-plane/kube-apiserver/events.ts';
import type { EtcdEvent } from '#programs/control-plane/etcd/events.ts';
import type { Checker } from './checker.ts';

const prefix = '/registry/leases/kube-system/kube-';

export function leaseHasOneHolder(): Checker {
  const leases = new Map<
    string,
    { readonly holder: string; readonly renewedMs: number; readonly durationMs: number }
  >();
  let revision = 0;
  return {
    name: 'a lease has one holder by the clock of the majority',
    sees: ['etcd.revision'],
    see(event) {
      const data = event.data as EtcdEvent;
      if (data.type !== 'etcd.revision' || data.revision <= revision) return undefined;
      revision = data.revision;
      for (const { key, value } of data.changes) {
        if (!key.startsWith(prefix)) continue;

        const spec = (value as Lease | null)?.spec;
        const before = leases.get(key);
        const holder = spec?.holderIdentity ?? '';
        if (spec === undefined) leases.delete(key);
        else
          leases.set(key, {
            holder,
            renewedMs: event.atMs,
            durationMs: (spec.leaseDurationSeconds ?? 15) * 1000,
          });
        if (
          before === undefined ||
          before.holder === '' ||
          holder === '' ||
          holder === before.holder
        )
          continue;

        const sinceMs = event.atMs - before.renewedMs;
        if (sinceMs < before.durationMs)
          return `${holder} took ${key} ${sinceMs.toFixed(0)} ms after ${before.holder} had renewed it for ${before.durationMs} ms`;
      }

      return undefined;
    },
  };
}

/** renewDeadline + retryPeriod + 1 s for requests in flight. */
const stepDownLimitMs = 13_000;
const writes = new Set(['create', 'update', 'patch', 'delete']);

interface ElectedLeader {
  readonly lease: string;
  /** Set when another holder was elected. */
  successor: string | undefined;
  /** How long it has run since then. */
  ranMs: number;
  /** When it last started running. Undefined while it's frozen. */
  runsSinceMs: number | undefined;
}

export function deposedLeadersStop(): Checker {
  const electedLeaders = new Map<string, ElectedLeader>();
  const frozen = new Set<string>();
  /** In-flight requests of deposed holders. */
  const sent = new Map<number, string>();
  const received = new Map<
    number,
    { readonly place: string; readonly verb: string; readonly resource: string }
  >();
  const ranFor = (each: ElectedLeader, nowMs: number): number =>
    each.ranMs + (each.runsSinceMs === undefined ? 0 : nowMs - each.runsSinceMs);

  const stop = (place: string): void => {
    electedLeaders.delete(place);
  };

  return {
    name: 'a deposed leader stops acting',
    sees: [
      'lease.acquired',
      'lease.lost',
      'process.exited',
      'process.frozen',
      'process.thawed',
      'machine.off',
      'net.message',
      'apiserver.received',
      'apiserver.responded',
    ],
    see(event: TraceEvent) {
      const data = event.data as KernelEvent | ClientEvent | ApiserverEvent | MessageEvent;
      const here = `${event.machine}/${event.process}`;
      switch (data.type) {
        case 'net.message': {
          const from = `${data.from.machine}/${data.from.process}`;
          if (
            electedLeaders.get(from)?.successor !== undefined &&
            (data.body as { readonly kind?: string } | undefined)?.kind === 'request'
          )
            sent.set(event.id, from);
          return undefined;
        }
        case 'apiserver.received': {
          const place = sent.get(event.cause);
          if (place === undefined) return undefined;
          sent.delete(event.cause);
          received.set(event.id, { place, verb: data.verb, resource: data.resource });
          return undefined;
        }
        case 'apiserver.responded': {
          const request = received.get(data.request);
          if (request === undefined) return undefined;
          received.delete(data.request);

          const leader = electedLeaders.get(request.place);
          if (
            leader?.successor === undefined ||
            data.code >= 300 ||
            !writes.has(request.verb) ||
            /^(leases|events)\b/.test(request.resource)
          )
            return undefined;

          const ranMs = ranFor(leader, event.atMs);
          return ranMs > stepDownLimitMs
            ? `${request.place} still does ${request.verb} ${request.resource}, ${ranMs.toFixed(0)} ms of its own time after ${leader.successor} had taken ${leader.lease}`
            : undefined;
        }
        case 'lease.acquired': {
          for (const [place, each] of electedLeaders) {
            if (place === here || each.lease !== data.lease || each.successor !== undefined)
              continue;
            each.successor = here;
            each.ranMs = 0;
            each.runsSinceMs = frozen.has(place) ? undefined : event.atMs;
          }

          electedLeaders.set(here, {
            lease: data.lease,
            successor: undefined,
            ranMs: 0,
            runsSinceMs: event.atMs,
          });

          return undefined;
        }
        case 'lease.lost': {
          const leader = electedLeaders.get(here);
          if (leader === undefined) return undefined;
          if (leader.successor === undefined) {
            // The holder has detected that it lost the lease. Only its in-flight requests may still
            // arrive.
            leader.successor = 'nobody yet';
            leader.ranMs = 0;
            leader.runsSinceMs = event.atMs;
            return undefined;
          }

          const ranMs = ranFor(leader, event.atMs);
          return ranMs > stepDownLimitMs
            ? `${here} believed in ${leader.lease} for ${ranMs.toFixed(0)} ms of its own time after ${leader.successor} had taken it`
            : undefined;
        }
        case 'process.exited':
          frozen.delete(`${event.machine}/${data.name}`);
          stop(`${event.machine}/${data.name}`);
          return undefined;
        case 'machine.off':
          for (const place of [...electedLeaders.keys(), ...frozen]) {
            if (!place.startsWith(`${data.name}/`)) continue;
            stop(place);
            frozen.delete(place);
          }

          return undefined;
        case 'process.frozen': {
          const place = `${event.machine}/${data.name}`;
          frozen.add(place);

          const leader = electedLeaders.get(place);
          if (leader?.runsSinceMs === undefined) return undefined;
          leader.ranMs += event.atMs - leader.runsSinceMs;
          leader.runsSinceMs = undefined;
          return undefined;
        }
        case 'process.thawed': {
          const place = `${event.machine}/${data.name}`;
          frozen.delete(place);

          const leader = electedLeaders.get(place);
          if (leader === undefined) return undefined;
          // A thawed holder's deadline restarts from zero.
          leader.ranMs = 0;
          leader.runsSinceMs = event.atMs;
          return undefined;
        }
        default:
          return undefined;
      }
    },
  };
}
