// kubectl create service ... | ingress
import type { ServicePort, ServiceSpec } from '#api/generated/core-v1.ts';
import type { HTTPIngressPath, IngressBackend, IngressTLS } from '#api/generated/networking-v1.ts';
import { definedFields, nonEmpty } from '#lib/defined-fields.ts';
import type { Command } from '../../command.ts';
import type { Task } from '#kernel/task.ts';
import { isDns1123Subdomain } from '#api/meta/names.ts';
import { CommandError } from '../../errors.ts';
import { flag } from '#client/pflag.ts';
import type { Kubectl } from '../../kubectl.ts';
import { mappings } from '../../mappings.ts';
import { createAndPrint, oneName } from './create-object.ts';
import { createFlags } from './workloads.ts';

function parsePorts(k: Kubectl): ServicePort[] {
  return k.flags.list('tcp').map((text) => {
    const [port = '', target] = text.split(':');
    const number = Number(port);
    if (!/^\d+$/.test(port) || number > 65535)
      throw new CommandError(
        `strconv.ParseUint: parsing "${port}": ${/^\d+$/.test(port) ? 'value out of range' : 'invalid syntax'}`,
      );

    const targetPort = /^\d+$/.test(target ?? '') ? Number(target) : (target ?? number);
    if (typeof targetPort === 'number' && (targetPort < 1 || targetPort > 65535))
      throw new CommandError('must be between 1 and 65535, inclusive');

    const nodePort = k.flags.has('node-port') ? k.flags.int('node-port') : 0;
    return {
      name: text.replace(':', '-'),
      protocol: 'TCP',
      port: number,
      targetPort,
      ...(nodePort > 0 ? { nodePort } : {}),
    };
  });
}

function* createService(
  k: Kubectl,
  type: string,
  extra: ServiceSpec,
  ports: ServicePort[],
): Task<void> {
  const name = oneName(k);
  const object = {
    apiVersion: 'v1',
    kind: 'Service',
    metadata: { name, labels: { app: name } },
    spec: {
      ...definedFields({
        ports: nonEmpty(ports),
        selector: type === 'ExternalName' ? undefined : { app: name },
      }),
      type,
      ...extra,
    },
    status: { loadBalancer: {} },
  };
  if (type === 'ExternalName') Object.assign(object.spec, { selector: { app: name } });
  yield* createAndPrint(k, mappings.services, object, {
    failure: `failed to create ${type} service: `,
  });
}

const tcpFlag = flag.strings('tcp', "The Service's port and the pods' port, as 80:8080.");

const clusterIp: Command = {
  name: 'clusterip',
  use: 'create service clusterip NAME [--tcp=<port>:<targetPort>] [--dry-run=server|client|none] [options]',
  short: 'Create a Service with an address inside the cluster',
  flags: [
    ...createFlags,
    tcpFlag,
    flag.string('clusterip', "The Service's address. Empty picks one; None makes it headless."),
  ],
  *run(k, flags) {
    oneName(k);

    const ip = flags.string('clusterip');
    if (flags.list('tcp').length === 0 && ip !== 'None')
      throw new CommandError('at least one tcp port specifier must be provided');
    yield* createService(k, 'ClusterIP', ip === '' ? {} : { clusterIP: ip }, parsePorts(k));
  },
};
const nodePort: Command = {
  name: 'nodeport',
  use: 'create service nodeport NAME [--tcp=port:targetPort] [--dry-run=server|client|none] [options]',
  short: 'Create a Service with a port on every node',
  flags: [
    ...createFlags,
    tcpFlag,
    flag.int('node-port', 'The port to open on every node; by default a free one.'),
  ],
  *run(k, flags) {
    oneName(k);
    if (flags.list('tcp').length === 0)
      throw new CommandError('at least one tcp port specifier must be provided');
    yield* createService(k, 'NodePort', {}, parsePorts(k));
  },
};
const loadBalancer: Command = {
  name: 'loadbalancer',
  use: 'create service loadbalancer NAME [--tcp=port:targetPort] [--dry-run=server|client|none] [options]',
  short: 'Create a Service behind a load balancer',
  flags: [...createFlags, tcpFlag],
  *run(k, flags) {
    oneName(k);
    if (flags.list('tcp').length === 0)
      throw new CommandError('at least one tcp port specifier must be provided');
    yield* createService(k, 'LoadBalancer', {}, parsePorts(k));
  },
};
const externalName: Command = {
  name: 'externalname',
  use: 'create service externalname NAME --external-name external.name [--dry-run=server|client|none] [options]',
  short: 'Create a Service that is a DNS alias for a host',
  flags: [
    ...createFlags,
    tcpFlag,
    flag.string('external-name', "The host's DNS name.", { required: true }),
  ],
  *run(k, flags) {
    const target = flags.string('external-name');
    if (isDns1123Subdomain(target).length > 0)
      throw new CommandError(`invalid service external name ${target}`);
    yield* createService(k, 'ExternalName', { externalName: target }, parsePorts(k));
  },
};

export const createServiceCommand: Command = {
  name: 'service',
  aliases: ['svc'],
  use: 'create service [flags] [options]',
  short: 'Create a Service',
  commands: [clusterIp, externalName, loadBalancer, nodePort],
};

export const createIngress: Command = {
  name: 'ingress',
  aliases: ['ing'],
  use: 'create ingress NAME --rule=host/path=service:port[,tls[=secret]] [options]',
  short: 'Create an Ingress',
  examples:
    '  # Everything of one host to a service\n  kubectl create ingress web --rule="example.com/*=web:80"',
  flags: [
    ...createFlags,
    flag.array('annotation', 'An annotation, as key=value.'),
    flag.string('class', 'The IngressClass.'),
    flag.string('default-backend', 'Where requests go that match no rule, as service:port.'),
    flag.array('rule', 'A route, as host/path=service:port, with ,tls=secret for HTTPS.'),
  ],
  *run(k, flags) {
    const name = oneName(k);
    const rules = flags.list('rule');
    if (rules.length === 0 && flags.string('default-backend') === '')
      throw new CommandError(
        'not enough information provided: every ingress has to either specify a default-backend (which catches all traffic) or a list of rules (which catch specific paths)',
      );

    const hosts = new Map<string, HTTPIngressPath[]>();
    const tls: IngressTLS[] = [];
    for (const text of rules) {
      const comma = text.indexOf(',tls');
      const rule = comma < 0 ? text : text.slice(0, comma);
      const match =
        /^(?<host>[\w*\-.]*)(?<path>\/[^=]*)=(?<service>[a-z0-9-]+):(?<port>[a-z0-9-]+)$/.exec(
          rule,
        );
      if (match?.groups === undefined)
        throw new CommandError(
          `rule ${text} is invalid and should be in format host/path=svcname:svcport[,tls[=secret]]`,
        );

      const { host = '', path = '', service = '', port = '' } = match.groups;
      const prefix = path.endsWith('*');
      const list = hosts.get(host) ?? [];
      list.push({
        path: prefix ? path.slice(0, -1) : path,
        pathType: prefix ? 'Prefix' : 'Exact',
        backend: backend(service, port),
      });
      hosts.set(host, list);
      if (comma >= 0) {
        const secret = text.slice(comma + 4).replace(/^=/, '');
        tls.push(
          definedFields({
            hosts: host === '' ? undefined : [host],
            secretName: secret || undefined,
          }),
        );
      }
    }

    const annotations: Record<string, string> = {};
    for (const pair of flags.list('annotation')) {
      const equals = pair.indexOf('=');
      if (equals < 0)
        throw new CommandError(`annotation ${pair} is invalid and should be in format key=[value]`);
      annotations[pair.slice(0, equals)] = pair.slice(equals + 1);
    }

    const fallback = flags.string('default-backend');
    const [fallbackService = '', fallbackPort] = fallback.split(':');
    if (fallback !== '' && fallbackPort === undefined)
      throw new CommandError('default-backend should be in format servicename:serviceport');

    const object = {
      apiVersion: 'networking.k8s.io/v1',
      kind: 'Ingress',
      metadata: { name, ...(Object.keys(annotations).length > 0 ? { annotations } : {}) },
      spec: definedFields({
        ingressClassName: flags.string('class') || undefined,
        defaultBackend:
          fallback === '' ? undefined : backend(fallbackService, fallbackPort as string),
        tls: nonEmpty(tls),
        rules:
          hosts.size > 0
            ? [...hosts].map(([host, paths]) => ({
                ...(host === '' ? {} : { host }),
                http: { paths },
              }))
            : undefined,
      }),
      status: { loadBalancer: {} },
    };
    yield* createAndPrint(k, mappings.ingresses, object, { failure: 'failed to create ingress: ' });
  },
};

function backend(name: string, port: string): IngressBackend {
  return {
    service: { name, port: /^\d+$/.test(port) ? { number: Number(port) } : { name: port } },
  };
}
