// An object's state is what it does at one moment, in one sentence, with the close-up that shows why.
import type { Entry, ObjectOf } from '../../view/catalog.ts';
import type { Snapshot } from '../../view/snapshot.ts';
import type { Draft } from '../explainer.ts';
import type { Subject } from '../../closeups/close-up.ts';

export interface ObjectState extends Pick<Draft, 'sentence' | 'about'> {
  readonly closeUp: Subject | undefined;
}

/** Returns undefined if there's nothing to say, or if it's a problem, which the diagnosis explains. */
export type DescribeState<Kind extends string = string> = (
  entry: Entry<ObjectOf<Kind>>,
  snapshot: Snapshot,
) => ObjectState | undefined;
