// Puts into words why a pod can't resolve a name.
import { defineTexts, type Sentence } from '#actions/text.ts';
import type { LookupCause } from '../causes/failed-lookup.ts';
import { describeBlockedCall } from './blocked-call.ts';

const texts = defineTexts('problem.lookup', {
  dnsPolicy: {
    en: 'The pod has `dnsPolicy: {{policy}}`, so it doesn’t ask the cluster’s DNS, which has the Service names. Use `ClusterFirst`.',
    ko: '파드가 `dnsPolicy: {{policy}}`라서 서비스 이름이 등록된 클러스터 DNS를 조회하지 않아요. `ClusterFirst`를 사용하세요.',
  },
  hostNetwork: {
    en: 'With `hostNetwork: true`, the pod uses its node’s DNS, which has no Service names. Set `dnsPolicy: ClusterFirstWithHostNet`.',
    ko: '`hostNetwork: true`인 파드는 노드의 DNS를 쓰는데, 거기에는 서비스 이름이 없어요. `dnsPolicy: ClusterFirstWithHostNet`을 설정하세요.',
  },
  nameServer: {
    en: 'The pod asks `{{asked}}`, but CoreDNS is at `{{actual}}`. It got that address from `clusterDNS` in the kubelet’s configuration on `{{node}}`. Make them match, then recreate the pod.',
    ko: '파드는 `{{asked}}` 주소에 질의하는데, CoreDNS의 주소는 `{{actual}}`예요. 파드는 이 주소를 `{{node}}` 노드의 kubelet 설정 `clusterDNS`에서 받았어요. 두 값을 맞춘 뒤 파드를 다시 만드세요.',
  },
  noNameServer: {
    en: 'The pod asks its node’s DNS, because the kubelet on `{{node}}` had no `clusterDNS`. Set it to `{{actual}}`, then recreate the pod.',
    ko: '`{{node}}` 노드의 kubelet에 `clusterDNS` 설정이 없어서 파드가 노드의 DNS에 질의해요. `{{actual}}` 주소로 설정한 뒤 파드를 다시 만드세요.',
  },
  domain: {
    en: 'The pod searches `{{asked}}`, but the Corefile serves `{{actual}}`. It got that domain from `clusterDomain` in the kubelet’s configuration on `{{node}}`. Make them match, then recreate the pod.',
    ko: '파드는 `{{asked}}` 도메인에서 이름을 찾는데, Corefile의 도메인은 `{{actual}}`예요. 파드는 이 도메인을 `{{node}}` 노드의 kubelet 설정 `clusterDomain`에서 받았어요. 두 값을 맞춘 뒤 파드를 다시 만드세요.',
  },
  searches: {
    en: 'The pod’s `dnsConfig` leaves out the search domains, so short names don’t resolve. Use `{{address}}`.',
    ko: '파드의 `dnsConfig`에 검색 도메인이 없어서 짧은 이름을 찾지 못해요. `{{address}}` 주소를 사용하세요.',
  },
  outside: {
    en: 'The name isn’t in the cluster’s DNS. It may exist outside the simulation.',
    ko: '클러스터 DNS에 없는 이름이에요. 시뮬레이션 밖에는 있을 수 있어요.',
  },
  missing: {
    en: 'No Service has this name. Pods and Deployments get a DNS name only through a Service.',
    ko: '이 이름의 서비스가 없어요. 파드와 디플로이먼트는 서비스가 있어야 DNS 이름이 생겨요.',
  },
  meant: {
    en: 'The closest match is Service `{{name}}` in namespace `{{namespace}}`. Use `{{address}}`.',
    ko: '가장 비슷한 것은 `{{namespace}}` 네임스페이스의 `{{name}}` 서비스예요. `{{address}}` 주소를 사용하세요.',
  },
  alias: {
    en: 'Service `{{name}}` is an ExternalName for `{{target}}`, which doesn’t resolve here. It must be a fully qualified DNS name.',
    ko: '`{{name}}` 서비스의 ExternalName(`{{target}}`)을 여기서 찾을 수 없어요. 전체 DNS 이름이어야 해요.',
  },
  notHeadless: {
    en: 'Pods get their own DNS names from a headless Service, and `{{name}}` doesn’t have `clusterIP: None`.',
    ko: '파드별 DNS 이름은 헤드리스 서비스가 제공하는데, `{{name}}` 서비스는 `clusterIP: None`이 아니에요.',
  },
  subdomain: {
    en: 'Pod `{{pod}}` needs `hostname: {{hostname}}` and `subdomain: {{name}}` to resolve as `{{hostname}}.{{name}}`. A StatefulSet sets both, given `serviceName: {{name}}`.',
    ko: '`{{pod}}` 파드를 `{{hostname}}.{{name}}` 이름으로 찾으려면 `hostname: {{hostname}}`, `subdomain: {{name}}` 설정이 모두 필요해요. 스테이트풀셋은 `serviceName: {{name}}` 설정으로 둘 다 지정해요.',
  },
  unready: {
    en: 'Headless Service `{{name}}` has no ready pod for this name. It publishes unready pods only with `publishNotReadyAddresses`.',
    ko: '`{{name}}` 헤드리스 서비스에 이 이름의 준비된 파드가 없어요. 준비되지 않은 파드는 `publishNotReadyAddresses`를 켜야 등록돼요.',
  },
});

export function describeLookup(cause: LookupCause): Sentence {
  switch (cause.kind) {
    case 'other-name-server':
      // With the default policy, only the host network leads to another server.
      return cause.policy === 'ClusterFirst' ? texts.hostNetwork() : texts.dnsPolicy(cause);
    case 'kubelet-name-server':
      return cause.asked === '' ? texts.noNameServer(cause) : texts.nameServer(cause);
    case 'kubelet-domain':
      return texts.domain(cause);
    case 'blocked':
      return describeBlockedCall(cause.call).sentence;
    case 'no-search-domains':
      return texts.searches(cause);
    case 'outside-cluster':
      return texts.outside();
    case 'no-service':
      return texts.missing();
    case 'near-miss':
      return texts.meant(cause);
    case 'broken-alias':
      return texts.alias(cause);
    case 'not-headless':
      return texts.notHeadless(cause);
    case 'unnamed-pod':
      return texts.subdomain(cause);
    case 'no-ready-pod':
      return texts.unready(cause);
  }
}
