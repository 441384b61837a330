// Splits a row with cards into tiers: one for each revision or Job, one for the pods that can't be
// scheduled, and those that the layer adds.
import { shortImage } from '#scene/record/names.ts';
import type { ObjectRecord, PodRecord } from '#scene/record/records.ts';
import type { RowDetails } from '#scene/draw/map/details.ts';
import { quote, type Fact, type NodeLine } from '#scene/draw/map/layer.ts';
import type { Row } from '../content/rows.ts';
import { headings } from '../texts.ts';
import { countReady } from '#scene/model/facts/verdicts.ts';

export interface Tier extends NodeLine {
  readonly id: string;
  readonly pods: readonly PodRecord[];
  /** Set for pods that the scheduler can't place. It's shown if the cells are empty. */
  readonly refusal?: Fact;
}

/** Those of all the pods, because one pod's image can be changed in place. */
function imagesOf(pods: readonly PodRecord[]): readonly string[] {
  const images = new Set(pods.flatMap(({ containers }) => containers.map(({ image }) => image)));
  return [...new Set([...images].map((image) => shortImage(image, 'tag')))];
}

const ownedBy = ({ uid }: ObjectRecord, pods: readonly PodRecord[]) =>
  pods.filter(({ owner }) => owner?.uid === uid);

/** Newest first. A revision without pods is left out, unless there is no other. */
function revisionsOf({ owners, pods }: Row): readonly Tier[] {
  const sets = owners.toSorted((a, b) => Number(b.revision) - Number(a.revision));
  const used = sets.filter((set) => ownedBy(set, pods).length > 0);

  return (used.length > 0 ? used : sets.slice(0, 1)).map((set) => {
    const own = ownedBy(set, pods);
    const ready = countReady(own);
    const counts = { number: set.revision ?? '', ready, wanted: set.wantedPods ?? 0 };
    const title: Fact = { text: headings.revision(counts), tone: 'title' };
    const age = set === sets[0] ? headings.newImage : headings.oldImage;
    const images = imagesOf(own).map((image, at) =>
      at === 0 && used.some((each) => each !== sets[0]) ? { text: age({ image }) } : quote(image),
    );

    return { id: set.uid, label: [title, ...images], pods: own, cells: {} };
  });
}

/** A StatefulSet or DaemonSet has no object for each revision, but its pods' images differ. */
function versionsOf({ pods, kind }: Row): readonly Tier[] {
  if (kind === 'unowned') return [{ id: 'all', label: [], pods, cells: {} }];

  const keyOf = ({ containers }: PodRecord) => containers.map(({ image }) => image).join();
  const keys = [...new Set(pods.map(keyOf).toReversed())];
  return keys.map((id) => {
    const own = pods.filter((pod) => keyOf(pod) === id);
    return { id, label: imagesOf(own).map((image) => quote(image)), pods: own, cells: {} };
  });
}

function tiersOfOpenRow(row: Row, details: RowDetails | undefined): readonly Tier[] {
  const { object, owners, pods } = row;
  if (object?.kind === 'Deployment') return revisionsOf(row);
  if (object?.kind !== 'Job' && object?.kind !== 'CronJob') return versionsOf(row);

  const jobs =
    object.kind === 'Job' ? [object] : owners.toSorted((a, b) => b.createdMs - a.createdMs);

  return jobs.map((job) => ({
    id: job.uid,
    label: details?.open?.jobs[job.uid] ?? [],
    pods: ownedBy(job, pods),
    cells: {},
  }));
}

/** There is always at least one tier. The layer's facts about the row go below the first label. */
export function tiersOf(
  row: Row,
  isOpen: boolean,
  details: RowDetails | undefined,
): readonly Tier[] {
  const { waiting, nodeLines = [], facts = [] } = details ?? {};
  const isWaiting = ({ id, node }: PodRecord) => node === '' && waiting?.pods.includes(id) === true;

  const whole: Tier = { id: 'all', label: [], pods: row.pods, cells: {} };
  const [first = whole, ...others] = isOpen ? tiersOfOpenRow(row, details) : [];
  const tiers = [{ ...first, label: [...first.label, ...facts] }, ...others].map((tier): Tier => ({
    ...tier,
    pods: tier.pods.filter((pod) => !isWaiting(pod)),
  }));

  const unplaced = row.pods.filter(isWaiting);
  if (waiting !== undefined && unplaced.length > 0) {
    const label: readonly Fact[] = [{ text: headings.waiting(), tone: 'title' }];
    tiers.push({
      id: 'waiting',
      label,
      pods: unplaced,
      cells: waiting.cells,
      refusal: waiting.message,
    });
  }

  return [...tiers, ...nodeLines.map((line, at) => ({ ...line, id: `line ${at}`, pods: [] }))];
}
