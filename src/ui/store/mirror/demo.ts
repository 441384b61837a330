// Recognizes the first screen's demo shop, for that screen's label and offers. To all other code,
// the shop is an ordinary app.
import { isBuiltIn } from '#scene/model/subject.ts';
import { demoNamespace } from '#session/run/opening.ts';
import { memoizeByIdentity } from '#lib/memoize.ts';
import type { SceneState } from './scene-store.ts';

/** `accompanied`: the user has a workload of their own, in any namespace. */
export type DemoPresence = 'absent' | 'alone' | 'accompanied';

const demoWorkloads = ['web', 'catalog', 'cart'];

export const demoIn = memoizeByIdentity(({ objects, pods }: SceneState): DemoPresence => {
  const withPods = [...objects.values()].filter(({ image }) => image !== undefined);
  // The user may have a namespace of that name too.
  const hasDemo = withPods.some(
    ({ namespace, image }) => namespace === demoNamespace && image?.startsWith('example.com/shop/'),
  );
  if (!hasDemo) return 'absent';

  // A pod from `kubectl run -it` is a tool for exploring, not an application.
  const isAlone = [...withPods, ...[...pods.values()].filter(({ isInteractive }) => !isInteractive)]
    .filter((each) => each.owner === null && !isBuiltIn(each))
    .every(({ namespace, name }) => namespace === demoNamespace && demoWorkloads.includes(name));

  return isAlone ? 'alone' : 'accompanied';
});
