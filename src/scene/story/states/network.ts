// The states of Services and Ingresses: where they send traffic.
import { defineTexts } from '#actions/text.ts';
import type { Service } from '#api/generated/core-v1.ts';
import { fitLines, shorten } from '../../closeups/annotated.ts';
import { kindTerms } from '../explainers/kinds.ts';
import { shortList, shortPod } from '../../history/names.ts';
import type { DescribeState } from './state.ts';

const texts = defineTexts('state.network', {
  routes: {
    en: 'Service {{name}} routes to {{names, and}}.',
    ko: '{{name}} 서비스는 {{names, and}}에 연결돼요.',
  },
  resolves: {
    en: 'Service {{name}} has no IP. DNS returns the addresses of {{names, and}}.',
    ko: '{{name}} 서비스에는 IP가 없어요. DNS가 {{names, and}}의 주소를 직접 알려 줘요.',
  },
  empty: {
    en: 'No ready pod matches the selector of Service {{name}}, so it has no endpoints.',
    ko: '{{name}} 서비스의 셀렉터에 맞는 파드 중 준비된 것이 없어 엔드포인트가 없어요.',
  },
  ingress: {
    en: 'The rules of Ingress {{name}} point to Service {{names, and}}.',
    ko: '{{name}} 인그레스의 규칙은 {{names, and}} 서비스를 가리켜요.',
  },
  backend: {
    en: {
      one: 'To Service {{name}}, which has one ready endpoint.',
      other: 'To Service {{name}}, which has {{count}} ready endpoints.',
    },
    ko: '{{name}} 서비스로 보내요. 준비된 엔드포인트는 {{count}}개예요.',
  },
  options: {
    en: 'Annotations turn on features of one particular ingress controller.',
    ko: '어노테이션으로 특정 인그레스 컨트롤러의 기능을 켜요.',
  },
  noBackend: {
    en: "To Service {{name}}, which doesn't exist.",
    ko: '{{name}} 서비스로 보내는데, 그런 서비스가 없어요.',
  },
});

export const aboutExposure = defineTexts('state.exposure', {
  ClusterIP: {
    en: 'A **ClusterIP** is reachable only from inside the cluster.',
    ko: '**ClusterIP**는 클러스터 안에서만 접근할 수 있어요.',
  },
  NodePort: {
    en: 'A **NodePort** lets traffic in from outside, in addition to the ClusterIP.',
    ko: '**NodePort**는 ClusterIP 기능에 더해 클러스터 외부의 트래픽도 받아요.',
  },
  LoadBalancer: {
    en: 'Kubernetes has no **load balancer** of its own. A cloud or an add-on must provide one.',
    ko: '쿠버네티스에는 자체 **로드 밸런서**가 없어요. 클라우드나 애드온이 제공해야 해요.',
  },
  Headless: {
    en: 'A **headless Service** also gives each pod of a StatefulSet its own DNS name.',
    ko: '**헤드리스 서비스**는 스테이트풀셋의 파드마다 고유한 DNS 이름도 제공해요.',
  },
  ExternalName: {
    en: 'An **ExternalName** Service has no pods and no proxying, only a CNAME record.',
    ko: '**ExternalName** 서비스에는 파드도 프록시도 없고 CNAME 레코드만 있어요.',
  },
});

/** How a Service is reached, and at which address or port. */
export function exposureOf({ spec }: Service) {
  if (spec.type === 'ExternalName') return ['ExternalName', spec.externalName] as const;
  if (spec.type === 'LoadBalancer') return ['LoadBalancer', ''] as const;
  if (spec.type === 'NodePort') return ['NodePort', spec.ports?.[0]?.nodePort] as const;
  return [spec.clusterIP === 'None' ? 'Headless' : 'ClusterIP', spec.clusterIP] as const;
}

export const serviceState: DescribeState<'Service'> = (entry, snapshot) => {
  const { name, object } = entry;
  const [type] = exposureOf(object);
  if (object.spec.selector === undefined || type === 'ExternalName') return undefined;

  const pods = snapshot
    .application()
    .endpointsOf(entry)
    .flatMap(({ targetRef }) => targetRef?.name ?? []);
  if (pods.length === 0)
    return {
      sentence: texts.empty({ name }),
      about: kindTerms.EndpointSlice(),
      closeUp: 'match',
    };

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
  const routes = (object.spec?.rules ?? []).flatMap(({ host = '*', http }) =>
    (http?.paths ?? []).flatMap(({ path = '/', backend: { service } }) =>
      service === undefined ? [] : [{ text: host + path, name: service.name }],
    ),
  );
  if (routes.length === 0) return undefined;

  const lines = routes.map((route) => {
    const service = app.catalog.get('Service', namespace, route.name);
    const note = service
      ? texts.backend({ name: route.name, count: app.endpointsOf(service).length })
      : texts.noBackend({ name: route.name });

    return { text: route.text, note };
  });
  const options = Object.entries(object.metadata.annotations ?? {})
    .filter(([key]) => key.includes('ingress'))
    .map(([key, value], at) => ({
      text: shorten(`${key.replace(/.*\//, '')}: ${value}`, 60),
      note: at === 0 ? texts.options() : undefined,
    }));

  return {
    sentence: texts.ingress({ name, names: shortList(routes.map((route) => route.name)) }),
    about: kindTerms.Ingress(),
    closeUp: {
      name: 'annotated',
      title: { kind: 'Ingress', name },
      ...fitLines([...lines, ...options]),
    },
  };
};
