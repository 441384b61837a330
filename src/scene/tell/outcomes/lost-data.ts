// Whether a database has started again without the data that it had, and how to keep it next time.
import { joinSentences } from '#text/formats.ts';
import { defineText } from '#text/text.ts';
import type { Pod } from '#api/generated/core-v1.ts';
import { isPodRunning, podVerdict } from '../../model/facts/verdicts.ts';
import { findDatabaseStorage, losesData } from '../../model/apps/database-storage.ts';
import { describeDataRisk } from '../../judge/diagnosis/rules/storage/data-not-persisted.ts';
import type { Advice } from '../../judge/settings/advice.ts';
import { recordOf } from '../../model/facts/workload-state.ts';
import { isAlive, type Application, type Workload } from '../../model/application.ts';
import type { Entry } from '../../model/catalog.ts';

const price = defineText('advice.price', 'On local storage, the pod then waits for its node.');

/** Whether the workload is a database whose data stays on its node when its pod moves. */
export function keepsDataOnNode(app: Application, workload: Workload): boolean {
  const storage = findDatabaseStorage(app, workload);
  return storage?.isCertain === true && storage.place === 'hostPath';
}

/** Whether the workload is a database whose data goes with its pod or its container, or doesn't follow the pod. */
export function mayLoseData(app: Application, workload: Workload): boolean {
  const storage = findDatabaseStorage(app, workload);
  return storage !== undefined && (losesData(storage) || keepsDataOnNode(app, workload));
}

/** A value that changes whenever data may have been lost. It's '' if no database can lose any. */
export const fragileDatabasesIn = (app: Application): string =>
  app.workloads
    .filter((each) => mayLoseData(app, each))
    .flatMap(({ pods }) => pods.map((pod) => recordOf(app, pod)))
    .map((pod) => `${pod.uid} ${pod.restarts} ${podVerdict(pod)}`)
    .join();

/** Whether, between two moments, a new container has replaced one that ran and took its data along. */
export function hasLostData(then: Application, later: Application, ref: string): boolean {
  const [before, after] = [then, later].map((app) =>
    app.workloads.find((each) => each.ref === ref),
  );
  const storage = before && findDatabaseStorage(then, before);
  if (!before || !after || !storage || !mayLoseData(then, before)) return false;

  const ran = before.pods.filter((pod) => isPodRunning(recordOf(then, pod)));
  const running = after.pods.filter((pod) => isPodRunning(recordOf(later, pod)));
  if (keepsDataOnNode(then, before)) {
    const nodes = ran.map(({ object }) => object.spec.nodeName);
    const hasMoved = running.every(({ object }) => !nodes.includes(object.spec.nodeName));
    return ran.length > 0 && running.length > 0 && hasMoved;
  }

  const isIn = (pods: readonly Entry[]) => (pod: Entry) => pods.some(({ uid }) => uid === pod.uid);
  const hasLeft = !ran.every(isIn(after.pods.filter(isAlive)));
  if (hasLeft && !running.every(isIn(before.pods))) return true;

  // An `emptyDir` outlasts a container's restart, and even a reboot.
  const restartsOf = ({ object }: Entry<Pod>) =>
    object.status?.containerStatuses?.find(({ name }) => name === storage.container.name)
      ?.restartCount ?? 0;
  const hasRestarted = (old: Entry<Pod>) =>
    running.some((pod) => pod.uid === old.uid && restartsOf(pod) > restartsOf(old));

  return storage.place === 'container' && ran.some(hasRestarted);
}

/** For a database that has lost its data: why, in the words of its problem, and what a volume costs. */
export function adviseVolume(app: Application, workload: Workload): Advice | undefined {
  const risk = describeDataRisk(app, workload);
  if (risk === undefined) return undefined;

  const { facts = [], field = [] } = risk;
  const why = facts.map((fact) => joinSentences([fact], '', '.'));
  const sentence = joinSentences([...why, risk.sentence, price()]);
  return { kind: 'volume', object: workload.ref, field, sentence };
}
