// An object's state is what it does at one moment, in one sentence, with the close-up that shows why.
import type { Entry, ObjectOf } from '../../../model/catalog.ts';
import type { Snapshot } from '../../../model/snapshot.ts';
import type { Draft } from '../explainer.ts';

export type ObjectState = Pick<Draft, 'sentence' | 'about' | 'closeUp' | 'object'>;

/** Returns undefined if there's nothing to say, or if it's a problem, which the diagnosis explains. */
export type DescribeState<Kind extends string = string> = (
  entry: Entry<ObjectOf<Kind>>,
  snapshot: Snapshot,
) => ObjectState | undefined;
