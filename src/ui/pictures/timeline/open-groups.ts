// Which of the timeline's groups are open.
import type { TimelineModel } from '#scene/timeline/model.ts';
import { Store } from '../../store/store.ts';

/** If more workloads than this have changed, their single lines compare better than their pods. */
const maxOpenWorkloads = 3;

/** The groups that open by themselves. */
export function notableGroups({ groups, isChosen }: TimelineModel): readonly string[] {
  if (isChosen) return groups.map(({ id }) => id);

  const notable = groups.filter(({ isNotable }) => isNotable);
  const isCrowded = notable.filter(({ workload }) => workload).length > maxOpenWorkloads;
  return notable.filter(({ workload }) => !workload || !isCrowded).map(({ id }) => id);
}

/** What the user has opened or closed. It outlasts a change of picture, and Share draws it too. */
export class GroupChoices extends Store<{ readonly chosen: ReadonlyMap<string, boolean> }> {
  constructor() {
    super({ chosen: new Map() });
  }

  choose(group: string, isOpen: boolean): void {
    this.setState({ chosen: new Map(this.state.chosen).set(group, isOpen) });
  }
}
