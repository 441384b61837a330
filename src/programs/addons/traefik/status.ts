// Computes the status of GatewayClasses, Gateways and HTTPRoutes. `now` is an RFC 3339 time for
// conditions that change.
import type { Service } from '#api/generated/core-v1.ts';
import { type Condition, setCondition } from '#api/meta/conditions.ts';
import type { ApiObject } from '#api/meta/object.ts';
import {
  attachedRoutes,
  decideAttachment,
  findParent,
  type Problem,
  type Resources,
  validateBackend,
  validateCertificate,
  validateListener,
} from './attachment.ts';
import {
  type Conditions,
  controllerName,
  type Gateway,
  type GatewayClass,
  group,
  type HttpRoute,
  type Reference,
  targetOf,
} from './gateway-api.ts';

/**
 * Sets one condition for each key of `problems`. A condition without a problem is true, and its
 * reason is its type.
 */
function conditionsOf(
  { metadata }: ApiObject,
  old: Conditions | undefined,
  now: string,
  problems: Readonly<Record<string, Problem | undefined>>,
): readonly Condition[] {
  let conditions = old?.conditions ?? [];
  for (const [type, problem] of Object.entries(problems)) {
    const [reason, message] = problem ?? [type, ''];
    const status = problem === undefined ? 'True' : 'False';
    conditions = setCondition(
      conditions,
      { type, status, reason, message, observedGeneration: metadata.generation ?? 1 },
      now,
    );
  }

  return conditions;
}

export function computeClassStatus(object: GatewayClass, now: string): object {
  return { conditions: conditionsOf(object, object.status, now, { Accepted: undefined }) };
}

/**
 * The Gateway's addresses are those of `published`, the LoadBalancer Service in front of the
 * controller.
 */
export function computeGatewayStatus(
  resources: Resources,
  gateway: Gateway,
  published: Service | undefined,
  now: string,
): object {
  const listeners = gateway.spec.listeners.map((listener) => {
    const refused = validateListener(resources, listener);
    const unresolved = validateCertificate(resources, gateway, listener);
    const problem = refused ?? unresolved;
    const old = gateway.status?.listeners?.find(({ name }) => name === listener.name);
    return {
      name: listener.name,
      supportedKinds: refused === undefined ? [{ group, kind: 'HTTPRoute' }] : [],
      attachedRoutes: attachedRoutes(resources, gateway, listener).length,
      conditions: conditionsOf(gateway, old, now, {
        Accepted: refused,
        ResolvedRefs: unresolved,
        Programmed: problem && ['Invalid', problem[1]],
      }),
    };
  });
  const isValid = listeners.every(({ conditions }) =>
    conditions.every(({ status }) => status === 'True'),
  );
  const problem: Problem | undefined = isValid
    ? undefined
    : ['ListenersNotValid', 'All Listeners must be valid'];
  const addresses = (published?.status?.loadBalancer?.ingress ?? []).map(({ ip, hostname }) =>
    ip === undefined ? { type: 'Hostname', value: hostname } : { type: 'IPAddress', value: ip },
  );
  const conditions = conditionsOf(gateway, gateway.status, now, {
    Accepted: problem,
    Programmed: problem && ['Invalid', problem[1]],
  });

  return { addresses, conditions, listeners };
}

/** Keeps other controllers' entries. Undefined if the route isn't relevant to this controller. */
export function computeRouteStatus(
  resources: Resources,
  route: HttpRoute,
  now: string,
): object | undefined {
  const before = route.status?.parents ?? [];
  const others = before.filter((each) => each.controllerName !== controllerName);
  const backends = (route.spec.rules ?? []).flatMap(({ backendRefs = [] }) => backendRefs);
  const unresolved = backends
    .map((ref) => validateBackend(resources, route, ref))
    .find((problem) => problem !== undefined);
  const idOf = (ref: Reference): string => `${targetOf(route, ref)} ${ref.sectionName} ${ref.port}`;
  const own = (route.spec.parentRefs ?? []).flatMap((parentRef) => {
    const gateway = findParent(resources, route, parentRef);
    if (gateway === undefined) return [];

    const old = before.find((each) => idOf(each.parentRef) === idOf(parentRef));
    const { problem } = decideAttachment(resources, route, parentRef, gateway);
    return [
      {
        parentRef,
        controllerName,
        conditions: conditionsOf(route, old, now, { Accepted: problem, ResolvedRefs: unresolved }),
      },
    ];
  });

  return own.length === 0 && others.length === before.length
    ? undefined
    : { parents: [...others, ...own] };
}
