// The fields that decide which pods a Service lists, and which of them gets a request.
import { defineTexts } from '#text/text.ts';
import type { Pod, Service } from '#api/generated/core-v1.ts';
import { matchesMap } from '#api/meta/labels.ts';
import type { CallFailure } from '#wire/call-failure.ts';
import { shortList } from '../../record/names.ts';
import { isReady, type Application, type Workload } from '../../model/application.ts';
import type { Entry } from '../../model/catalog.ts';
import { ofUnfinishedRollout, setsOf } from './rollouts.ts';
import { quote, sourceOfPod, type Setting } from './setting.ts';

const texts = defineTexts('setting.service', {
  excludes:
    '`{{setting}}` excludes {{count, ready pod|ready pods}} of {{name}}, labeled `{{labels}}`.',
  shared: '`{{setting}}` sends requests for Service {{name}} to the pods of {{workloads, and}}.',
  local: 'With `{{setting}}`, a node sends such traffic for {{name}} only to its own pods.',
  close: '`{{setting}}` makes Service {{name}} prefer nearby pods, even busy ones.',
  sticky: 'With `{{setting}}`, Service {{name}} keeps each client address on one pod.',
  ranges: '`{{setting}}` doesn’t include the client’s address.',
  unready: 'With `{{setting}}`, Service {{name}} also sends requests to pods that aren’t Ready.',
  targetPort: 'Service {{name}} sends these requests to `{{setting}}`.',
  noProbe: '{{name}} has no `{{setting}}`, so its pods count as Ready right away.',
  noProbeInRollout:
    '{{name}} has no `{{setting}}`, so the rollout doesn’t check that new pods work.',
});

const ofService = (service: Entry<Service>, key: string, text: typeof texts.local): Setting =>
  quote(service, ['spec', key], text, { name: service.name });

/** The ready pods that the selector leaves out, although the Service is meant for their workload. */
function ofSelector(app: Application, service: Entry<Service>): Setting[] {
  const { selector = {} } = service.object.spec;
  const selected = app.selectedBy(service);
  const namesakes = app.workloadsIn(service.namespace).filter(({ name }) => name === service.name);
  const workloads = selected.length > 0 ? selected : namesakes;

  return workloads.flatMap(({ name, pods }) => {
    const excluded = pods.filter(
      (pod) => isReady(pod) && !matchesMap(selector, pod.object.metadata.labels),
    );
    if (excluded.length === 0) return [];

    const own = Object.entries(excluded[0]?.object.metadata.labels ?? {});
    const differing = own.filter(([key, value]) => (selector[key] ?? value) !== value);
    const shown = differing.length > 0 ? differing : own;
    const labels = shown.map((each) => each.join(': '));
    const { length: count } = excluded.filter(({ object }) =>
      matchesMap(Object.fromEntries(shown), object.metadata.labels),
    );

    return quote(service, ['spec', 'selector'], texts.excludes, {
      name,
      count,
      labels: labels.join(', '),
    });
  });
}

/** For a Service without a ready endpoint. */
export const ofEmptyService = (app: Application, service: Entry<Service>): Setting[] =>
  app.endpointsOf(service).length > 0
    ? []
    : [
        ...ofSelector(app, service),
        ...app.selectedBy(service).flatMap((workload) => ofUnfinishedRollout(app, workload)),
      ];

function ofTrafficPolicy(service: Entry<Service>): Setting[] {
  return (['externalTrafficPolicy', 'internalTrafficPolicy'] as const)
    .filter((key) => service.object.spec[key] === 'Local')
    .map((key) => ofService(service, key, texts.local));
}

/** For a Service with pods that fail requests. They may not be the ones that it was meant for. */
function ofSharedService(app: Application, service: Entry<Service>): Setting[] {
  const serving = app.selectedBy(service).filter(({ pods }) => pods.some(isReady));
  const namesake = app.workloadsIn(service.namespace).find(({ name }) => name === service.name);
  const isMisdirected = namesake !== undefined && serving.some((each) => each !== namesake);
  if (serving.length < 2 && !isMisdirected) return [];

  const values = { name: service.name, workloads: shortList(serving.map(({ name }) => name)) };
  return [quote(service, ['spec', 'selector'], texts.shared, values)];
}

/** For a call that failed at this Service's rules, or that one of its pods answered with an error. */
export function ofStoppedCall(
  app: Application,
  service: Entry<Service>,
  { kind }: CallFailure,
): Setting[] {
  if (kind === 'no-endpoints') return ofEmptyService(app, service);
  if (kind === 'http') return ofSharedService(app, service);
  if (kind === 'no-local-endpoints') return ofTrafficPolicy(service);
  return kind === 'source-range'
    ? [quote(service, ['spec', 'loadBalancerSourceRanges'], texts.ranges)]
    : [];
}

/** For a running pod that got a request on a port where it doesn't listen. */
export function ofClosedPort(
  app: Application,
  service: Entry<Service>,
  pod: Entry<Pod>,
): Setting[] {
  const workload = app.workloadOf(pod);
  if (!isReady(pod))
    return service.object.spec.publishNotReadyAddresses === true
      ? [ofService(service, 'publishNotReadyAddresses', texts.unready)]
      : [];

  // The sentences name the workload, which may have been given a probe since this pod was created.
  const containers = [...pod.object.spec.containers, ...(workload?.spec.containers ?? [])];
  const isProbed = containers.some((each) => each.readinessProbe ?? each.startupProbe);
  const shared = ofSharedService(app, service);
  if (workload === undefined || isProbed || shared.length > 0) return shared;

  // Otherwise the Service has the wrong port, and a probe has nothing to do with it.
  const isRollout = hasNewProgram(app, workload);
  const isStarting = app.observed.listenersOf(pod.object.status?.podIP ?? '')?.length === 0;
  if (!isRollout && !isStarting) return [];

  const text = isRollout ? texts.noProbeInRollout : texts.noProbe;
  const field = ['spec', 'containers', 0, 'readinessProbe'];
  return [quote(sourceOfPod(pod.object, workload.ref), field, text, { name: workload.name })];
}

const recentMs = 600_000;

/** Whether a rolling update has recently changed the workload's containers. */
function hasNewProgram(app: Application, workload: Workload): boolean {
  const [current, previous] = setsOf(app, workload).map(({ spec }) =>
    JSON.stringify(spec.template?.spec?.containers),
  );
  const ageMs = app.since(workload.pods.at(-1)?.object.metadata.creationTimestamp);
  return previous !== undefined && previous !== current && ageMs < recentMs;
}

/** For a call that went to `port` of a pod that listens on other ports. */
export function ofTargetPort(service: Entry<Service>, port: number | undefined): Setting[] {
  const index = service.object.spec.ports?.findIndex(({ targetPort }) => targetPort === port) ?? -1;
  if (index < 0) return [];

  return [
    quote(service, ['spec', 'ports', index, 'targetPort'], texts.targetPort, {
      name: service.name,
    }),
  ];
}

/** For an overloaded workload: what keeps its Services from spreading requests over all of its pods. */
export function ofUnevenLoad(app: Application, workload: Workload): Setting[] {
  const isBusy = ({ uid, object }: Entry<Pod>) =>
    object.spec.containers.some(({ name }) => app.observed.wasOverloaded(uid, name, 20_000));
  const ready = workload.pods.filter(isReady);
  if (ready.length > 1 && ready.every(isBusy)) return [];

  return app.servicesOf(workload).flatMap((service) => {
    const { sessionAffinity, trafficDistribution } = service.object.spec;
    if (sessionAffinity === 'ClientIP') return ofService(service, 'sessionAffinity', texts.sticky);
    if (ready.length < 2) return [];

    return trafficDistribution === undefined
      ? ofTrafficPolicy(service)
      : ofService(service, 'trafficDistribution', texts.close);
  });
}
