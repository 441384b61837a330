// Creates a cluster with all programs loaded. The page loads some lazily and uses
// assemble-cluster.ts instead.
import { assembleCluster, type Cluster, type ClusterOptions } from './assemble-cluster.ts';
import type { ClusterShape, PresetName } from '#actions/run.ts';
import { findTool } from './tools.ts';

export type { Cluster, ClusterOptions };

/** `what` is a preset name or a custom shape. */
export function createCluster(what: PresetName | ClusterShape, options: ClusterOptions): Cluster {
  return assembleCluster(what, options, findTool);
}
