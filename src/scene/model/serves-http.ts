// Guesses whether a Service's port is one that a browser can open.
import type { ServicePort } from '#api/generated/core-v1.ts';

/** The usual ports of TLS, DNS, mail, databases, caches, queues and gRPC. */
const otherPorts = [
  25, 53, 443, 1433, 2181, 2888, 3306, 3888, 4222, 5432, 5672, 6379, 9042, 9092, 11211, 27017,
  50051,
];

/** A guess, because most manifests don't declare a port's protocol. */
export function servesHttp({
  protocol = 'TCP',
  port,
  name = '',
  appProtocol = name,
}: ServicePort): boolean {
  const isOther = /(^|-)(grpc|https|tls|redis|mysql|postgres|mongo|amqp)/.test(appProtocol);
  return protocol === 'TCP' && !isOther && !otherPorts.includes(port);
}
