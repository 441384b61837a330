// Creates the world for a Run and describes its machines for the scene's layout.
import { definedFields } from '#lib/defined-fields.ts';
import type { CreateCluster } from '#cluster/assemble-cluster.ts';
import { nodesOf } from '#cluster/topology.ts';
import type { World } from '#kernel/world.ts';
import type { MachineRecord } from '#scene/record/records.ts';
import type { GatewayInbox } from '#wire/external.ts';
import type { WebhookLine } from '#wire/webhook-line.ts';
import type { Run } from '#actions/run.ts';
import { snapshotNameOf } from './snapshot-names.ts';
import { BootSnapshots } from './boot-snapshots.ts';

/** A new world and its static description. */
export interface OpenedWorld {
  readonly world: World;
  /** The entry point for external requests. */
  readonly gateway: GatewayInbox;
  readonly webhooks: WebhookLine;
  readonly machines: readonly Pick<MachineRecord, 'name' | 'role' | 'slot' | 'provider'>[];
  /** The machines that will be nodes once the cluster is up. */
  readonly nodes: readonly string[];
  /** Whether the cluster installs its add-ons when it boots. */
  readonly addons: boolean;
}
/** Creates the world for a run's settings. It does not play the run's inputs. */
export type OpenWorld = (run: Run) => OpenedWorld;

/**
 * Returns an `OpenWorld` that builds clusters with `create`, from a boot snapshot if the run has
 * one.
 */
export function openWith(create: CreateCluster, starts = new BootSnapshots(create)): OpenWorld {
  return (run) => {
    const startName = snapshotNameOf(run);
    const start = startName === undefined ? undefined : starts.get(startName, run.epochMs);
    const { nodes, equipped, proxyMode, runtime, webhookPorts } = run;
    const { world, topology, gateway, webhooks } = create(run.shape ?? run.preset, {
      seed: run.seed,
      epochMs: run.epochMs,
      ...definedFields({ nodes, equipped, proxyMode, runtime, webhookPorts, start }),
    });

    return {
      world,
      gateway,
      webhooks,
      machines: topology.machines,
      nodes: nodesOf(topology).map((machine) => machine.name),
      addons: topology.addons,
    };
  };
}
