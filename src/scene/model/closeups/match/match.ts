// The close-up that compares a rule with its candidates. Every kind of rule fills in the same
// table.
import { parseRef, type Ref } from '../../catalog.ts';
import { truncate } from '../pod-tile.ts';
import type { Snapshot } from '../../snapshot.ts';
import { dependentsTable } from './dependents.ts';
import { daemonSetTable, machineTable, taintTable } from './nodes.ts';
import { claimTable, objectTable, quotaTable } from './objects.ts';
import { httpRouteTable, ingressTable } from './routes.ts';
import { budgetTable, policyTable, serviceTable } from './selectors.ts';
import type { MatchModel, MatchTable } from './table.ts';
import { securityTable } from './pod-security.ts';

export type MatchSubject =
  /** Compares an object's rule with its candidates. A `Machine` lists what runs on it. */
  | { readonly name: 'match'; readonly ref: Ref }
  /** What an object owned, or what used it, before it was deleted at `deletedMs`. */
  | {
      readonly name: 'match';
      readonly ref: Ref;
      readonly deletedMs: number;
      readonly alsoDeleted: readonly Ref[];
    }
  /** A quota, with the amounts that made it refuse a request. */
  | {
      readonly name: 'match';
      readonly ref: Ref;
      readonly requested: Readonly<Record<string, string>>;
    }
  /** One taint of a node, as `key=value:Effect`. */
  | { readonly name: 'match'; readonly ref: Ref; readonly taint: string }
  | {
      readonly name: 'match';
      readonly objects: readonly { readonly ref: Ref; readonly uses: readonly Ref[] }[];
      /** Whether the missing objects have yet to be sent. */
      readonly isSending?: boolean;
    };

type Builder = (snapshot: Snapshot, namespace: string, name: string) => MatchTable | undefined;

const builders = new Map<string, Builder>([
  ['DaemonSet', daemonSetTable],
  ['HTTPRoute', httpRouteTable],
  ['Ingress', ingressTable],
  ['Machine', machineTable],
  ['Namespace', securityTable],
  ['NetworkPolicy', policyTable],
  ['Node', taintTable],
  ['PersistentVolumeClaim', claimTable],
  ['PodDisruptionBudget', budgetTable],
  ['ResourceQuota', quotaTable],
  ['Service', serviceTable],
]);

function tableOf(snapshot: Snapshot, subject: MatchSubject): MatchTable {
  if ('objects' in subject) return objectTable(snapshot, subject.objects, subject.isSending);

  const { ref } = subject;
  const { kind, namespace, name } = parseRef(ref);
  if ('deletedMs' in subject) {
    const before = snapshot.at(subject.deletedMs - 0.001).application();
    return dependentsTable(
      before.catalog,
      snapshot.application().catalog,
      ref,
      subject.alsoDeleted,
    );
  }

  if ('taint' in subject) return taintTable(snapshot, namespace, name, subject.taint);

  const table =
    'requested' in subject
      ? quotaTable(snapshot, namespace, name, subject.requested)
      : builders.get(kind)?.(snapshot, namespace, name);

  return table ?? objectTable(snapshot, [{ ref, uses: [] }]);
}

export function matchModel(snapshot: Snapshot, subject: MatchSubject): MatchModel {
  const table = tableOf(snapshot, subject);
  const maxRows = table.rule === undefined ? 6 : 5;
  const order = ['bad', 'later', 'good', 'neutral'];
  const ranked = table.candidates.toSorted(
    (a, b) => order.indexOf(a.verdict) - order.indexOf(b.verdict),
  );
  const kept = ranked.slice(0, maxRows);
  const candidates = truncate(table.candidates, maxRows, (each) => kept.includes(each));
  return { ...table, name: 'match', candidates };
}
