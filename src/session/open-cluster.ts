// Makes the world of a Run, with every program there is. The page's worker makes its own: see
// worker.main.ts.
import { createCluster } from '#cluster/create-cluster.ts';
import { openWith } from './open-world.ts';
import { StoredStarts } from './stored-starts.ts';

export const storedStarts = new StoredStarts(createCluster);
export const openCluster = openWith(createCluster, storedStarts);
