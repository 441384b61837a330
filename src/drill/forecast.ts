// What happens if an edited file is applied. It is run like a drill, for the editor.
import type { ApiObject } from '#api/meta/object.ts';
import { isAlive } from '#scene/apps/application.ts';
import { assume } from './assumptions.ts';
import { secondsOf, type Ending } from './drill.ts';
import { findStuck } from './drills/rollout.ts';
import { printFile, type Setup } from './set-up.ts';
import type { Stage } from './stage.ts';
import { isWorkload, refOfObject } from './subject.ts';

export function applyEdit(
  stage: Stage,
  objects: readonly ApiObject[],
  { subject, assumptions }: Setup,
): Ending {
  const workloads = objects.filter(isWorkload).map(refOfObject);
  stage.drilled = [
    ...new Set([...stage.drilled, ...workloads.filter((ref) => !/^(Cron)?Job\//.test(ref))]),
  ];
  const listPods = () =>
    stage.workloads.flatMap(({ pods }) => pods.filter(isAlive).map(({ uid }) => uid));
  const before = listPods();
  const line = stage.run(
    'kubectl apply -f edit.yaml',
    printFile('edit.yaml', assume({ ...subject, objects, workloads }, assumptions)),
  );
  const tookMs = stage.settle();
  if (line.exitCode() !== 0)
    return {
      remark: {
        key: 'forecast.refused',
        params: { message: line.errors().trim().split('\n').at(-1) ?? '' },
      },
    };
  const after = listPods();
  const added = after.filter((uid) => !before.includes(uid)).length;
  const gone = before.filter((uid) => !after.includes(uid)).length;
  const [ifNoneGoes, ifSomeGo] = added === 0 ? ['same', 'shrinks'] : ['grows', 'replaces'];
  const key = `forecast.${gone === 0 ? ifNoneGoes : ifSomeGo}`;
  return {
    remark: {
      key,
      params: { count: added === 0 ? gone : added, gone, seconds: secondsOf(tookMs) },
    },
    obstacle: tookMs === undefined ? findStuck(stage) : undefined,
  };
}
