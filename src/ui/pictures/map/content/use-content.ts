// Reads what the map should show from the page's stores.
import { useMemo, useState } from 'react';
import { shallow, useShallow } from 'zustand/shallow';

import { cloudBalancer } from '#scene/record/well-known.ts';
import { controlPlaneId, namespaceId, type Focus } from '#scene/draw/map/focus.ts';
import { objectElementId, type ElementId } from '#scene/tell/story/story.ts';
import { demoNamespace } from '#session/run/opening.ts';
import { demoIn } from '../../../store/mirror/demo.ts';
import { useLeadingNamespaces } from '../../../store/hooks/leading-namespaces.ts';
import { headings } from '../texts.ts';
import { say } from '../../../i18n/say.ts';
import { partsTaught } from '../../../store/lesson/lesson-store.ts';
import { rankScene, type SceneState, machineFacts } from '../../../store/mirror/scene-store.ts';
import { useShownProblems } from '../../../store/hooks/shown-problems.ts';
import { isSystem } from '../../../store/mirror/system-pods.ts';
import { useApps, useFocus, useLesson, usePage, useRun } from '../../../store/hooks/use-page.ts';
import { useScene, useStory, useView } from '../../../store/hooks/use-page.ts';
import type { MapContent } from './content.ts';
import { minColumns } from '../layout/node-layout.ts';
import { machineOfElement } from '../motion/routes.ts';
import { rowsOf, withComing, type Row } from './rows.ts';
import { strayProcessesOf, strayRowOf } from './stray-pods.ts';
import { useLanguage } from '../../../i18n/set-up.ts';
import { namedLoopsOf } from './named-loops.ts';
import { timedPodsOf } from './timers.ts';
import { waitingPodsOf, withHeld } from './tray.ts';
import { useAppClient } from '../light.ts';
import { countReady, isLost } from '#scene/model/facts/verdicts.ts';

/** The same array for as long as its items are the same, so that the map isn't laid out again. */
function useSame(items: readonly string[]): readonly string[] {
  const [held, hold] = useState(items);
  if (shallow(held, items)) return held;

  hold(items);
  return items;
}

/** The elements that a step, the route tracer or the selection points at. */
export function usePointedAt(): readonly ElementId[] {
  const told = useStory(useShallow(({ highlighted = [] }) => [...highlighted]));
  const chosen = useView(
    useShallow(({ selected = '', packetPath }) => [
      selected.replace(/^process:/, 'part:'),
      ...packetPath.map(({ machine }) => `machine:${machine}`),
    ]),
  );

  return useMemo(() => [...told, ...chosen], [told, chosen]);
}

export const podsAmong = ({ podsByElementId, pods }: SceneState, ids: readonly ElementId[]) =>
  ids.flatMap((id) => podsByElementId.get(id) ?? pods.get(id) ?? []);

export function failingMachines(scene: SceneState): readonly string[] {
  const { machines, nodes } = scene;
  const failing = [...machines.values()].filter(({ name }) => {
    const node = nodes.get(name);
    const { verdict } = machineFacts(scene).node(name);
    if (verdict === 'off') return node !== undefined || machines.size < 30;

    // Workers that are still joining would otherwise push each other out of the columns.
    return verdict === 'notReady' ? node?.waitsForNetwork === false : isLost[verdict];
  });

  return failing.slice(0, 12).map(({ name }) => name);
}

/**
 * A lesson leaves out what it hasn't taught yet. A story may mention any component, so it gets the
 * whole map, and also the components that a provider hides.
 */
function useShownFocus(): Focus {
  const focus = useFocus((state) => state.focus);
  const hasStory = useStory(({ openStory }) => openStory !== undefined);
  const isManaged = useScene(({ machines }) =>
    [...machines.values()].some(({ provider }) => provider),
  );
  const taught = useLesson(partsTaught);

  const only = focus.only ?? (hasStory ? undefined : taught);
  const looksInside = hasStory && isManaged;

  return useMemo(() => {
    const subject = looksInside ? [controlPlaneId, ...focus.subject] : focus.subject;
    return { ...focus, subject, only };
  }, [focus, only, looksInside]);
}

const cutOffMachines = (scene: SceneState): readonly string[] =>
  machineFacts(scene).infrastructure.outages.flatMap(({ isCutOff, machines }) =>
    isCutOff ? machines : [],
  );

/** The pods that the playback keeps in the tray. One that was selected is where Details says it is. */
function useHeldPods(): readonly string[] {
  const held = useStory(
    useShallow(({ motion, openStory }) => (openStory ? [] : (motion?.heldPods ?? []))),
  );
  const selected = useView((view) => held.find((id) => id === view.selected));
  const [released, setReleased] = useState<readonly string[]>([]);
  if (selected !== undefined && !released.includes(selected)) setReleased([...released, selected]);

  return useMemo(() => held.filter((id) => !released.includes(id)), [held, released]);
}

function useRows(held: readonly string[]): readonly Row[] {
  const objects = useScene((state) => state.objects);
  // The table of pods is changed in place, but this one is replaced whenever a pod changes.
  const podsByNode = useScene((state) => state.podsByNode);
  const strays = useScene(useShallow(strayProcessesOf));

  const cutOff = useScene(useShallow(cutOffMachines));

  const broken = useShownProblems()
    .filter(({ level }) => level === 'broken')
    .map(({ object }) => objectElementId(object))
    .join(' ');

  const rows = useMemo(() => {
    const ids = new Set(broken.split(' '));
    const all = rowsOf(withHeld([...podsByNode.values()].flat(), held), objects.values());
    // A row counts the pods that serve, as the outcome does.
    const counted =
      cutOff.length === 0
        ? all
        : all.map((row) => ({
            ...row,
            ready: countReady(row.pods.filter(({ node }) => !cutOff.includes(node))),
          }));
    const marked = counted.map((row) =>
      ids.has(row.elementId) ? { ...row, hasProblem: true } : row,
    );

    return [...marked, ...strayRowOf(strays)];
  }, [podsByNode, held, objects, strays, broken, cutOff]);

  const changedRows = useFocus((state) => state.changedRows);
  const isBehind = useRun(({ sceneMs, nowMs }) => sceneMs < nowMs);
  const isReplaying = useStory(({ motion, openStory }) =>
    openStory ? openStory.story.root === motion?.root : isBehind || motion?.hop !== undefined,
  );

  return useMemo(
    () => (isReplaying ? withComing(rows, changedRows) : rows),
    [rows, changedRows, isReplaying],
  );
}

/** A machine keeps its column after it was mentioned, so that columns don't change back and forth. */
function useRecent(named: readonly string[]): readonly string[] {
  const [recent, setRecent] = useState<readonly string[]>([]);
  if (named.length === 0 || recent.includes(named[0] ?? '')) return recent;

  const next = [...new Set([...named, ...recent])].slice(0, 2);
  setRecent(next);
  return next;
}

/** The nodes of the visited pods, and then those of the user's others. */
function hostsByRank(rows: readonly Row[], scene: SceneState): readonly string[] {
  const ranked = rows.filter((row) => !isSystem(row)).sort(rankScene(scene).compare);
  return [...new Set(ranked.flatMap(({ pods }) => pods.map(({ node }) => node)))];
}

/** A chapter lights only its actor, so the room doesn't change hands with each of its hops. */
function useNamedLoops(pointedAt: readonly ElementId[]): readonly ElementId[] {
  const lit = useStory(
    useShallow(({ motion, pointedChapter }) => {
      const actor = (motion?.hop ? motion.hop.chapter : pointedChapter)?.actor;
      return actor === undefined ? pointedAt : [actor];
    }),
  );

  return useSame(useScene(useShallow((scene) => namedLoopsOf(scene, lit))));
}

export const hasVisitors = ({ traffic }: SceneState): boolean =>
  [...traffic.values()].some(({ ratePerSecond }) => ratePerSecond > 0);

/** `isQuiet`: the map has no controls of its own. */
export function useMapContent(isQuiet: boolean): MapContent {
  const { scene, can } = usePage();
  const language = useLanguage();
  const machines = useScene((state) => state.machines);
  const objects = useScene((state) => state.objects);
  const held = useHeldPods();
  const rows = useRows(held);
  const focus = useShownFocus();
  const isOutline = useRun((run) => run.isOutline);
  const details = useApps((state) => (isOutline ? undefined : state.map));

  const pointedAt = usePointedAt();
  const acting = useStory(({ motion }) => motion?.hop?.acting);
  const namedLoops = useNamedLoops(pointedAt);
  const needed = useLesson((state) => state.machines);
  const failing = useScene(useShallow(failingMachines));
  const timed = useScene(useShallow(timedPodsOf));
  const appClient = useAppClient();
  const sends = useScene(hasVisitors) || appClient !== undefined;
  const isFirstScreen = useScene((state) => demoIn(state) === 'alone') && can.saveWork;
  const leadingNamespaces = useLeadingNamespaces();
  const isInLesson = useLesson(({ phase }) => phase !== 'list');

  const podsOf = (ids: readonly ElementId[]) => podsAmong(scene.state, ids);
  const mentioned = [...pointedAt, ...(acting ?? [])];
  const named = mentioned.flatMap((id) => machineOfElement(id) ?? []);
  const isWorker = (name: string) => machines.get(name)?.role === 'worker';
  const mayShare = [...machines.keys()].filter(isWorker).length > minColumns;
  const hosts = [...named, ...podsOf(mentioned).map(({ node }) => node)];
  const recent = useRecent(mayShare ? hosts.filter(isWorker) : []);

  const isOutside = (name: string) =>
    name !== cloudBalancer && ['registry', 'cloud'].includes(machines.get(name)?.role ?? '');
  const others = focus.subject.includes(namespaceId('kube-system')) ? machines.keys() : [];
  const outside = useSame([
    ...new Set([...named, ...failing, ...needed, ...others].filter(isOutside)),
  ]);
  const systemPods = useSame(
    podsOf(pointedAt)
      .filter(isSystem)
      .map(({ id }) => id),
  );

  return useMemo(() => {
    const isUntouched = rows.every((row) => row.namespace === demoNamespace || isSystem(row));
    // A cloud has its own way of adding nodes.
    const isOwnCluster = [...machines.values()].every(({ provider }) => provider === undefined);

    return {
      machines: [...machines.values()],
      rows,
      focus,
      details,
      involvedMachines: [
        ...recent.slice(0, 1),
        ...failing,
        ...recent,
        ...needed,
        ...(mayShare ? hostsByRank(rows, scene.state) : []),
      ],
      involvedPods: new Set(systemPods),
      namedLoops,
      timedPods: new Set(timed),
      waitingPods: waitingPodsOf(rows, details, scene.state.pods.keys()),
      outside,
      leadingNamespaces,
      namespaceLabels: isFirstScreen ? { [demoNamespace]: headings.demo() } : undefined,
      reservesRow: isFirstScreen && isUntouched,
      hasVisitors:
        sends || [...objects.values()].some(({ summary }) => summary.startsWith('LoadBalancer')),
      canAddWorker: can.runCommands && !isQuiet && !isInLesson && isOwnCluster,
      say,
    };
    // eslint-disable-next-line react-hooks/exhaustive-deps -- `scene.state` changes with `rows`, and `say` with `language`.
  }, [
    rows,
    machines,
    objects,
    focus,
    details,
    outside,
    systemPods,
    namedLoops,
    needed,
    failing,
    timed,
    sends,
    recent,
    isFirstScreen,
    leadingNamespaces,
    isInLesson,
    isQuiet,
    language,
  ]);
}
