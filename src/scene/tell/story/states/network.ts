// The states of Services and Ingresses: where they send traffic.
import { defineTexts } from '#text/text.ts';
import type { Service } from '#api/generated/core-v1.ts';
import { fitLines, shorten } from '../../../model/closeups/annotated.ts';
import { serviceTable } from '../../../model/closeups/match/selectors.ts';
import { kindTerms } from '../explainers/kinds.ts';
import { shortList, shortPod } from '../../../record/names.ts';
import type { DescribeState } from './state.ts';
import { pathsOfIngress } from '../../../model/relations.ts';

const texts = defineTexts('state.network', {
  routes: 'Service {{name}} routes to {{names, pods}}.',
  resolves: 'Service {{name}} has no IP. DNS returns the addresses of {{names, pods}}.',
  empty: 'Service {{name}} has no ready endpoints: no ready pod matches its selector.',
  ingress: {
    one: 'The rules of Ingress {{name}} point to Service {{names, and}}.',
    other: 'The rules of Ingress {{name}} point to the Services {{names, and}}.',
  },
  backend: 'Goes to Service {{name}}, which has {{count, ready endpoint|ready endpoints}}.',
  options: 'Annotations turn on features of one particular ingress controller.',
  noBackend: "Goes to Service {{name}}, which doesn't exist.",
});

export const aboutExposure = defineTexts('state.exposure', {
  ClusterIP: 'A **ClusterIP** is reachable only from inside the cluster.',
  NodePort: 'A **NodePort** lets traffic in from outside, in addition to the ClusterIP.',
  LoadBalancer:
    'Kubernetes has no **load balancer** of its own. A cloud or an add-on must provide one.',
  Headless: 'A **headless Service** also gives each pod of a StatefulSet its own DNS name.',
  ExternalName: 'An **ExternalName** Service has no pods and no proxying, only a CNAME record.',
});

/** How a Service is reached, and at which address or port. */
export function exposureOf({ spec }: Service) {
  if (spec.type === 'ExternalName') return ['ExternalName', spec.externalName] as const;
  if (spec.type === 'LoadBalancer') return ['LoadBalancer', ''] as const;
  if (spec.type === 'NodePort') return ['NodePort', spec.ports?.[0]?.nodePort] as const;
  return [spec.clusterIP === 'None' ? 'Headless' : 'ClusterIP', spec.clusterIP] as const;
}

export const serviceState: DescribeState<'Service'> = (entry, snapshot) => {
  const { namespace, name, object } = entry;
  const [type] = exposureOf(object);
  if (object.spec.selector === undefined || type === 'ExternalName') return undefined;

  const pods = snapshot
    .application()
    .endpointsOf(entry)
    .flatMap(({ targetRef }) => targetRef?.name ?? []);

  if (pods.length === 0) {
    // A ready pod isn't an endpoint while the controller is down, or if it lacks the named port.
    const candidates = serviceTable(snapshot, namespace, name)?.candidates ?? [];
    if (candidates.some(({ verdict }) => verdict === 'good')) return undefined;

    return { sentence: texts.empty({ name }), about: kindTerms.EndpointSlice(), closeUp: 'match' };
  }

  const text = type === 'Headless' ? texts.resolves : texts.routes;
  return {
    sentence: text({ name, names: shortList(pods.map(shortPod)) }),
    about: aboutExposure[type](),
    closeUp: 'service',
  };
};

/** A list of endpoints has only addresses, so this shows the pods that they belong to. */
export const endpointsState: DescribeState = ({ namespace, name, object }, snapshot) => {
  const serviceName = object.metadata.labels?.['kubernetes.io/service-name'] ?? name;
  const service = snapshot.application().catalog.get('Service', namespace, serviceName);
  const state = service && serviceState(service, snapshot);
  return state && { ...state, object: service.ref, about: kindTerms.EndpointSlice() };
};

export const ingressState: DescribeState<'Ingress'> = ({ namespace, name, object }, snapshot) => {
  const app = snapshot.application();
  const routes = pathsOfIngress(object).filter(({ service }) => service !== '');
  if (routes.length === 0) return undefined;

  const lines = routes.map((route) => {
    const service = app.catalog.get('Service', namespace, route.service);
    const note = service
      ? texts.backend({ name: route.service, count: app.endpointsOf(service).length })
      : texts.noBackend({ name: route.service });

    return { text: route.host + route.path, note };
  });
  const options = Object.entries(object.metadata.annotations ?? {})
    .filter(([key]) => key.includes('ingress'))
    .map(([key, value], at) => ({
      text: shorten(`${key.replace(/.*\//, '')}: ${value}`, 60),
      note: at === 0 ? texts.options() : undefined,
    }));

  const services = [...new Set(routes.map((route) => route.service))];
  return {
    sentence: texts.ingress({ name, names: shortList(services), count: services.length }),
    about: kindTerms.Ingress(),
    closeUp: {
      name: 'annotated',
      title: { kind: 'Ingress', name },
      ...fitLines([...lines, ...options]),
    },
  };
};
