// Says that an app's calls aren't in its manifests, and offers to add one.
import { useShallow } from 'zustand/shallow';
import { defineTexts } from '#text/text.ts';
import type { Card } from '#scene/model/apps/graph.ts';
import { shortList } from '#scene/record/names.ts';
import { MenuButton } from '../../design/MenuButton.tsx';
import { useSay } from '../../i18n/say.ts';
import { hasStandIn, type SceneState } from '../../store/mirror/scene-store.ts';
import { useApps, useLesson, usePage, useScene } from '../../store/hooks/use-page.ts';
import { callsMenu } from './calls.ts';
import { findIslands } from './islands.ts';
import css from './unknown-calls.module.css';

const texts = defineTexts('unknown-calls', {
  note: 'Terrarium found no calls to {{names, and}} in the manifests, so it simulates none.',
  add: 'Add a call',
  from: 'From {{name}}',
});

const runsStandIn = (scene: SceneState, { sets }: Card): boolean =>
  sets.some(({ pods: [first] }) => {
    const pod = first && scene.pods.get(first.id);
    return pod !== undefined && hasStandIn(scene, pod);
  });

/** Without `namespace`, it covers all of the user's. */
export function UnknownCalls({ namespace }: { readonly namespace?: string }) {
  const page = usePage();
  const say = useSay();
  const spaces = useApps((state) => state.spaces);
  const isInLesson = useLesson(({ phase }) => phase !== 'list');

  const own = spaces.filter(({ name, isSystem }) => !isSystem && name === (namespace ?? name));
  // A pod's process can reach the scene after the application's last change, so both are watched.
  const standIns = useScene(
    useShallow((scene) =>
      own
        .flatMap(({ nodes }) => nodes)
        .filter((node) => node.shape === 'card' && runsStandIn(scene, node)),
    ),
  );

  const islands = own.flatMap((space) => findIslands(space, (card) => standIns.includes(card)));
  if (islands.length === 0 || isInLesson) return null;

  const items = () =>
    [...new Set(islands.flatMap(({ callers }) => callers))].map(({ ref, name }) => {
      const menu = callsMenu(page, ref);
      return menu && { ...menu, label: say(texts.from({ name })) };
    });

  return (
    <div className={css.note} data-unknown-calls>
      <p>{say(texts.note({ names: shortList(islands.map(({ service }) => service.name)) }))}</p>
      <MenuButton label={say(texts.add())} items={items}>
        {say(texts.add())}
      </MenuButton>
    </div>
  );
}
