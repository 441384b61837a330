// Chooses the worker that "Power off a worker" takes down.
import { podVerdict } from '../../model/facts/verdicts.ts';
import type { PodRecord, SceneRecord } from '../../record/records.ts';
import { rankRecords, ranks } from '../../model/subject.ts';

/** The user's pods that have no replica on another node. */
export function lonePods(pods: Iterable<PodRecord>): readonly PodRecord[] {
  const own = [...pods].filter(({ namespace }) => namespace !== 'kube-system');
  return own.filter(
    (pod) => !own.some(({ owner, node }) => owner?.uid === pod.owner?.uid && node !== pod.node),
  );
}

/** The live pods of the user's own workloads. */
function ownPods(records: readonly SceneRecord[]): readonly PodRecord[] {
  const { rankOf } = rankRecords(records);
  return records
    .filter((each) => each.table === 'pod')
    .filter(({ mark }) => mark !== 'terminating' && mark !== 'done')
    .filter((pod) => rankOf(pod) <= ranks.own);
}

/**
 * The running worker with the most pods of the user's visited app, even its only one. Sparing that
 * would teach that one replica beats three. Without such an app, a worker with one of the
 * user's pods comes first. Then it's the worker with the most pods, and one that holds an only replica
 * comes last, because that outage lasts six minutes.
 */
export function busiestWorker(records: readonly SceneRecord[]): string | undefined {
  const pods = records
    .filter((each) => each.table === 'pod')
    .filter(({ namespace }) => namespace !== 'kube-system');
  const { rankOf } = rankRecords(records);
  const own = ownPods(records);
  const visited = own.filter((pod) => rankOf(pod) === ranks.visited);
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
        serving: visited.filter((pod) => isHere(pod) && podVerdict(pod) === 'ready').length,
        own: Number(own.some(isHere)),
        needed: Number(lone.some(isHere)),
        pods: pods.filter(isHere).length,
      };
    });

  return workers.sort(
    (a, b) =>
      b.visited - a.visited ||
      b.serving - a.serving ||
      b.own - a.own ||
      a.needed - b.needed ||
      b.pods - a.pods ||
      a.slot - b.slot,
  )[0]?.name;
}
