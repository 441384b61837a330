// Chooses the worker that "Power off a worker" takes down.
import type { PodRecord, SceneRecord } from '../history/records.ts';
import { rankRecords, ranks } from '../view/subject.ts';

/** The user's pods that have no replica on another node. */
export function lonePods(pods: Iterable<PodRecord>): readonly PodRecord[] {
  const own = [...pods].filter(({ namespace }) => namespace !== 'kube-system');
  return own.filter(
    (pod) => !own.some(({ owner, node }) => owner?.uid === pod.owner?.uid && node !== pod.node),
  );
}

/** The live pods behind the user's own Services that have visitors. */
function visitedPods(records: readonly SceneRecord[]): readonly PodRecord[] {
  const { rankOf } = rankRecords(records);
  return records
    .filter((each) => each.table === 'pod')
    .filter(({ mark }) => mark !== 'terminating' && mark !== 'done')
    .filter((pod) => rankOf(pod) === ranks.visited);
}

/**
 * The running worker with the most pods of the user's visited app, even its only one. Sparing that
 * would teach that one replica beats three. Without such an app, it's the worker with the most pods,
 * and one that holds an only replica comes last, because that outage lasts six minutes.
 */
export function busiestWorker(records: readonly SceneRecord[]): string | undefined {
  const pods = records
    .filter((each) => each.table === 'pod')
    .filter(({ namespace }) => namespace !== 'kube-system');
  const visited = visitedPods(records);
  const lone = lonePods(pods);

  const workers = records
    .filter((each) => each.table === 'machine')
    .filter(({ role, on }) => role === 'worker' && on)
    .map(({ name, slot }) => {
      const isHere = ({ node }: PodRecord) => node === name;
      return {
        name,
        slot,
        visited: visited.filter(isHere).length,
        serving: visited.filter((pod) => isHere(pod) && pod.mark === 'ready').length,
        needed: Number(lone.some(isHere)),
        pods: pods.filter(isHere).length,
      };
    });

  return workers.sort(
    (a, b) =>
      b.visited - a.visited ||
      b.serving - a.serving ||
      a.needed - b.needed ||
      b.pods - a.pods ||
      a.slot - b.slot,
  )[0]?.name;
}
