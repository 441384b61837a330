// Where a change has stopped or is waiting: the first stage with work to do whose component can't do it.
import type { Ref } from '../../model/catalog.ts';
import type { Outage } from '../../model/infrastructure.ts';

/** In the order in which a change passes them. */
export const stages = [
  'balancer',
  'api-server',
  'etcd',
  'controller',
  'scheduler',
  'kubelet',
  'registry',
  'endpoints',
  'kube-proxy',
] as const;
export type Stage = (typeof stages)[number];

/** Why a component can't do its work. */
export interface Obstacle {
  /**
   * - `down`: it, or the way to it, has one of the `outages`.
   * - `no-quorum`, `electing`: etcd can't commit anything.
   * - `failover`: no instance is the leader, but one is about to be.
   * - `not-ready`: an API server has all that it needs again, but doesn't serve yet.
   * - `health-checks`: an API server works, but the load balancer doesn't use it yet.
   * - `no-node`: every worker is NotReady.
   */
  readonly state:
    | 'down'
    | 'no-quorum'
    | 'electing'
    | 'failover'
    | 'not-ready'
    | 'health-checks'
    | 'no-node';
  readonly outages: readonly Outage[];
}

export interface Blocker extends Obstacle {
  readonly type: 'blocked';
  readonly stage: Stage;
  /** What hasn't been done. The first seven are about the command's own request. */
  readonly work:
    | 'connect'
    | 'dial'
    | 'forward'
    | 'answer'
    | 'read'
    | 'commit'
    | 'stream'
    | 'reconcile'
    | 'roll-out'
    | 'clean-up'
    | 'detect'
    | 'schedule'
    | 'start'
    | 'stop'
    | 'report'
    | 'route'
    | 'sync'
    | 'pull';
  /** The objects that wait. A request has none. */
  readonly objects: readonly Ref[];
  /** Where the stage's component runs, if the work is for particular instances. */
  readonly machines: readonly string[];
}

/** Whether the cluster can't get past it by itself. A machine that is booting may be enough. */
export const needsRepair = ({ state, outages }: Obstacle): boolean =>
  ['down', 'no-quorum', 'no-node'].includes(state) && !outages.some(({ kind }) => kind === 'boot');
