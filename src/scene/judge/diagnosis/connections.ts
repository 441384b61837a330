// Puts into words why a connection fails.
import { defineTexts, type Sentence } from '#text/text.ts';
import type { ConnectionCause } from '../../model/causes/connection.ts';
import { describeBlockedCall } from './blocked-call.ts';

const texts = defineTexts('problem.connection', {
  servicePort:
    '`{{caller}}` connects to port `{{port}}` of Service `{{service}}`, which only exposes `{{exposed}}`.',
  localhost:
    'Nothing answered on `localhost:{{port}}`. To reach another pod, use its Service, such as `{{service}}`.',
  local:
    'Service `{{service}}` has `{{policy}}: Local`, so node {{node, machine}} drops the traffic: it has none of the Service’s ready endpoints.',
  clusterIp:
    'The ClusterIP of Service `{{service}}` is only reachable from the cluster’s nodes and pods. From outside, use a NodePort, an Ingress or `kubectl port-forward`.',
  portName:
    'Service `{{service}}` names this port `{{portName}}`, but its endpoints have no port with that name.',
  manual:
    'Service `{{service}}` has no selector, so it uses manually listed endpoints, such as `{{address}}`. Check that they accept connections.',
  targetPort:
    'Service `{{service}}` forwards port `{{port}}` to `{{target}}`, but pod `{{pod}}` listens on `{{open}}`.',
  silent: 'Nothing in pod `{{pod}}` accepts outside connections on port `{{target}}`.',
  headless:
    'Headless Service `{{service}}` doesn’t translate port `{{port}}` to `{{target}}`, because clients reach the pods directly.',
  podPort:
    '`{{caller}}` connects to port `{{target}}` of pod `{{pod}}`, which listens on `{{open}}`.',
});

/** `caller` is the client's name. */
export function describeConnection(cause: ConnectionCause, caller: string): Sentence {
  // A sentence is sent to the page, so it mustn't carry the faulty object along.
  const { fault: _, ...reason } = cause;
  switch (reason.kind) {
    case 'blocked':
      return describeBlockedCall(reason.call).sentence;
    case 'loopback':
      return texts.localhost(reason);
    case 'cluster-ip-from-outside':
      return texts.clusterIp(reason);
    case 'port-not-exposed':
      return texts.servicePort({ ...reason, caller, exposed: reason.exposed.join(', ') });
    case 'no-local-endpoints':
      return texts.local(reason);
    case 'port-name-differs':
      return texts.portName({ ...reason, portName: reason.portName || '""' });
    case 'manual-endpoint':
      return texts.manual(reason);
    case 'headless-maps-port':
      return texts.headless(reason);
    case 'wrong-target-port':
      return texts.targetPort({ ...reason, open: reason.open.join(', ') });
    case 'closed-port': {
      const params = { ...reason, caller, open: reason.open.join(', ') };
      return reason.open.length === 0 ? texts.silent(params) : texts.podPort(params);
    }
  }
}
