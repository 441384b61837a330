// Which of the timeline's groups are open.
import type { TimelineModel } from '#scene/judge/availability/timeline.ts';
import { Store } from '../../store/base/store.ts';

/** If more workloads than this have changed, their single lines compare better than their pods. */
const maxOpenWorkloads = 3;

/** The groups that open by themselves. */
export function notableGroups({ groups, isChosen }: TimelineModel): readonly string[] {
  if (isChosen) return groups.map(({ id }) => id);

  const notable = groups.filter(({ isNotable }) => isNotable);
  const isCrowded = notable.filter(({ workload }) => workload).length > maxOpenWorkloads;
  return notable.filter(({ workload }) => !workload || !isCrowded).map(({ id }) => id);
}

/**
 * Those of the `open` groups that fit in `maxLines` lanes and headings. Groups with a change get
 * their room first. A closed group still shows its summary.
 */
export function groupsThatFit(
  { requests, groups }: TimelineModel,
  open: readonly string[],
  maxLines: number,
): readonly string[] {
  const wanted = groups
    .filter(({ id }) => open.includes(id))
    .toSorted((a, b) => Number(b.isNotable) - Number(a.isNotable));

  const kept: string[] = [];
  let spareLines = maxLines - requests.length - groups.length;
  for (const { id, lanes } of wanted) {
    if (lanes.length > spareLines) continue;

    kept.push(id);
    spareLines -= lanes.length;
  }

  return kept;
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
