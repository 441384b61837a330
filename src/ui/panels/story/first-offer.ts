// What follows the first screen's buttons: the app to open, visitors, and a harder failure.
import type { Entry } from '#session/protocol.ts';
import { defineText } from '#text/text.ts';
import { shortMachine } from '#scene/record/names.ts';
import { lonePods } from '#scene/tell/story/workers.ts';
import type { Offer } from '#scene/model/offer.ts';
import { rankScene, type SceneState } from '../../store/mirror/scene-store.ts';
import { parseRef, type Ref } from '#scene/model/catalog.ts';
import { demoNamespace } from '#session/run/opening.ts';
import { demoIn } from '../../store/mirror/demo.ts';
import { ranks, type Named } from '#scene/model/subject.ts';
import type { Site } from '#scene/model/sites.ts';
import { countReady } from '#scene/model/facts/verdicts.ts';

export const visitorsWay = defineText(
  'visitors.way',
  'Visitors come in through any node that passes its health check.',
);

const isOfDemo = (scene: SceneState, { namespace }: Named): boolean =>
  namespace === demoNamespace && demoIn(scene) !== 'absent';

const powerOffOther = defineText(
  'offer.power-off-other',
  'Power off {{machine}}, which runs the only {{app}} pod',
);

/**
 * The first screen powers off a worker that the shop can spare. Once the shop is whole again, this
 * offers the one that it can't. `revived` is the machine that the user has just powered on.
 */
export function harderFailure(scene: SceneState, revived: string): Offer | undefined {
  const shop = [...scene.pods.values()].filter((pod) => isOfDemo(scene, pod));
  const isWhole = countReady(shop) === shop.length;
  const [lone] = lonePods(shop);
  const wasSpare = scene.machines.get(revived)?.role === 'worker' && revived !== lone?.node;
  if (lone === undefined || !isWhole || !wasSpare) return undefined;

  return {
    label: powerOffOther({
      machine: shortMachine(lone.node),
      app: lone.labels['app'] ?? lone.name,
    }),
    command: { do: 'power', machine: lone.node, on: false },
  };
}

/** Whether this master is the only one that is off, among several. */
export function isOnlyMasterOff({ machines }: SceneState, machine: string): boolean {
  const masters = [...machines.values()].filter(({ role }) => role === 'master');
  const off = masters.filter(({ on }) => !on);
  return masters.length > 1 && off.length === 1 && off[0]?.name === machine;
}

/** The Service behind the front door of the user's app, as long as none of theirs has visitors. */
export function unvisitedService(scene: SceneState, sites: readonly Site[]): Ref | undefined {
  const { rankOf } = rankScene(scene);
  const withRank = (rank: number) =>
    sites.find(
      ({ service }) => rankOf(parseRef(service)) === rank && !isOfDemo(scene, parseRef(service)),
    );

  return withRank(ranks.visited) ? undefined : withRank(ranks.own)?.service;
}

/** An object's creation time is stored in whole seconds. */
const isNewSince = ({ sinceMs }: Site, atMs: number): boolean => sinceMs > atMs - 1000;

/** The front door of the app that an entry applied, once it's ready. */
export function siteToOpen(
  scene: SceneState,
  sites: readonly Site[],
  { applied = [], atMs, end }: Pick<Entry, 'applied' | 'atMs' | 'end'>,
): Site | undefined {
  const { rankOf } = rankScene(scene);
  const own = sites.filter(
    ({ object, service, workloads }) =>
      rankOf(parseRef(service)) <= ranks.own &&
      [object, service, ...workloads].some((ref) => applied.includes(ref)),
  );
  // After a rejection, what was there before says nothing about this entry.
  const site = own.find((each) => isNewSince(each, atMs)) ?? (end?.failure ? undefined : own[0]);

  return site?.isReady ? site : undefined;
}
