// The Services that visitors can be sent to.
import type { ObjectRecord, TrafficRecord } from '#scene/record/records.ts';
import { serviceOfTarget } from '#wire/address.ts';
import { servesHttp } from '#scene/model/serves-http.ts';
import type { Site } from '#scene/model/sites.ts';
import { rankScene, type SceneState } from '../../store/mirror/scene-store.ts';

/**
 * A Service's traffic targets, one per HTTP port, such as `web.default`. The port is included unless
 * it's 80.
 */
export function targetsOf({
  kind,
  namespace,
  name,
  tcpPorts = [],
}: Pick<ObjectRecord, 'kind' | 'namespace' | 'name' | 'tcpPorts'>): readonly string[] {
  if (
    kind !== 'Service' ||
    namespace === 'kube-system' ||
    (namespace === 'default' && name === 'kubernetes')
  )
    return [];

  return tcpPorts
    .filter((port) => servesHttp({ port }))
    .map((port) => `${name}.${namespace}${port === 80 ? '' : `:${port}`}`);
}

/** Spells a client's target as `targetsOf` does. */
const normalize = (target: string): string =>
  target.replace(/:80$/, '').replace(/^[^.:]+(?=:|$)/, '$&.default');

/** The running client for one of `listTargets`. */
export const clientOf = (traffic: Iterable<TrafficRecord>, target: string) =>
  [...traffic].find((each) => each.ratePerSecond > 0 && normalize(each.target) === target);

/** The user's own come first, and within each group, those that have visitors, and then the front door. */
export function listTargets(scene: SceneState, sites: readonly Site[]): readonly string[] {
  const { objects, traffic } = scene;
  const visited = [...traffic.values()].flatMap(({ target, ratePerSecond }) =>
    ratePerSecond > 0 ? normalize(target) : [],
  );
  const all = new Set([
    ...visited,
    ...sites.map(({ target }) => target),
    ...[...objects.values()].flatMap(targetsOf).sort(),
  ]);

  const { compare } = rankScene(scene);
  return [...all].sort((a, b) => compare(serviceOfTarget(a), serviceOfTarget(b)));
}
