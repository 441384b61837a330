// What belongs to one stay in one cluster. Switching clusters replaces all of it.
import type { SavedCluster } from '../../storage/saved-cluster.ts';

/** The parts of a record that the saver only passes on. */
export type Details = Pick<SavedCluster, 'name' | 'createdAt' | 'attempt' | 'captions'>;

export interface Visit {
  number: number;
  details: Details;
  /** The query or fragment that opens the cluster while it has no record. */
  address: string | undefined;
  /** Whether the page's URL leads to the cluster while it has no record. */
  isOpenedByUrl: boolean;
  /** How many of the next inputs come from a script. */
  scriptedInputs: number;
}

export const newVisit = (number: number): Visit => ({
  number,
  details: { name: '' },
  address: undefined,
  isOpenedByUrl: false,
  scriptedInputs: 0,
});

export const detailsOf = ({ name, createdAt, attempt, captions }: SavedCluster): Details => ({
  name,
  createdAt,
  attempt,
  captions,
});
