// kubectl expose: creates a Service with the selector and ports of another object.
import { definedFields, nonEmpty } from '#lib/defined-fields.ts';
import {
  dryRunFlag,
  fieldManagerFlag,
  fileFlags,
  outputFlags,
  recordFlag,
  saveConfigFlag,
  type Command,
} from '../command.ts';
import { CommandError, throwAll } from '../errors.ts';
import { flag } from '#client/pflag.ts';
import type { Service, Pod, ReplicationController } from '#api/generated/core-v1.ts';
import type { Deployment, ReplicaSet } from '#api/generated/apps-v1.ts';
import type { Kubectl } from '../kubectl.ts';
import { mappings } from '../mappings.ts';
import { createAndPrint } from './create/create-object.ts';
import { withOverrides } from './overrides.ts';
import { fetchTargets } from './targets.ts';

type Exposable =
  | (Pod & { readonly kind: 'Pod' })
  | (Service & { readonly kind: 'Service' })
  | (ReplicationController & { readonly kind: 'ReplicationController' })
  | ((Deployment | ReplicaSet) & { readonly kind: 'Deployment' | 'ReplicaSet' });

export const exposeCommand: Command = {
  name: 'expose',
  use: 'expose (-f FILENAME | TYPE NAME) [--port=port] [--protocol=TCP|UDP|SCTP] [--target-port=number-or-name] [--name=name] [--external-ip=external-ip-of-service] [--type=type] [options]',
  short: 'Create a Service for the pods of another object',
  examples:
    '  # A Service for a Deployment\n  kubectl expose deployment web --port=80\n\n' +
    '  # ... reachable on each node\n  kubectl expose deployment web --port=80 --type=NodePort --name=web-np',
  flags: [
    recordFlag,
    ...fileFlags,
    ...outputFlags,
    dryRunFlag,
    saveConfigFlag,
    fieldManagerFlag('kubectl-expose'),
    flag.string('cluster-ip', "The Service's address. Empty picks one; None makes it headless."),
    flag.string('external-ip', 'An address outside the cluster that also leads to the Service.'),
    flag.string('labels', "The Service's labels, as a=b,c=d.", { short: 'l' }),
    flag.string('load-balancer-ip', 'The address to ask the load balancer for.'),
    flag.string('name', "The new object's name; by default that of its source."),
    flag.string('override-type', 'How --overrides is applied: json, merge or strategic.', {
      value: 'merge',
    }),
    flag.string('overrides', 'JSON to merge into the new object.'),
    flag.string('port', "The Service's port; by default the ports of the source."),
    flag.string('protocol', 'TCP (the default), UDP or SCTP.'),
    flag.string('selector', "The labels of the pods to serve; by default the source's selector."),
    flag.string('session-affinity', 'ClientIP keeps a client with one pod; None does not.'),
    flag.string('target-port', "The pods' port, by number or name."),
    flag.string('type', 'ClusterIP, NodePort, LoadBalancer or ExternalName.'),
  ],
  *run(k, flags) {
    const { infos, errors } = yield* fetchTargets(k, flags.args, {
      keepGoing: true,
      asGiven: true,
      selector: '',
    });

    for (const info of infos) {
      const object = { ...info.object, kind: info.mapping.kind } as Exposable;
      if (
        !['ReplicationController', 'Service', 'Pod', 'Deployment', 'ReplicaSet'].includes(
          object.kind,
        )
      )
        throw new CommandError(
          `cannot expose a ${object.kind}${info.mapping.group === '' ? '' : `.${info.mapping.group}`}`,
        );

      const name =
        flags.string('name') || (info.name.length > 63 ? info.name.slice(0, 63) : info.name);
      const selector = selectorFor(k, object);
      const affinity = flags.string('session-affinity');
      if (!['', 'None', 'ClientIP'].includes(affinity))
        throw new CommandError(`unknown session affinity: ${affinity}`);

      const ports = portsOf(object);
      const portText = flags.string('port');
      if (portText === '' && ports.length === 0 && flags.string('cluster-ip') !== 'None')
        throw new CommandError("couldn't find port via --port flag or introspection");

      const target = flags.string('target-port');
      const toTarget = (text: string): number | string =>
        /^\d+$/.test(text) ? Number(text) : text;
      const list =
        portText === ''
          ? ports
          : portText.split(',').map((port) => ({
              port: Number(port),
              protocol: ports.find((each) => each.port === Number(port))?.protocol ?? 'TCP',
            }));
      const specPorts = list.map((each, index) => ({
        ...(list.length > 1 ? { name: `port-${index + 1}` } : {}),
        port: each.port,
        protocol: flags.string('protocol') || each.protocol,
        targetPort: target === '' ? each.port : toTarget(target),
      }));
      for (const each of specPorts)
        if (Number.isNaN(each.port))
          throw new CommandError(
            `strconv.Atoi: parsing ${JSON.stringify(portText)}: invalid syntax`,
          );
      const labels =
        flags.string('labels') === ''
          ? info.object.metadata.labels
          : Object.fromEntries(
              flags
                .string('labels')
                .split(',')
                .map((pair) => pair.split('=') as [string, string]),
            );
      const type = flags.string('type');
      const service = withOverrides(k, {
        apiVersion: 'v1',
        kind: 'Service',
        metadata: { ...(labels === undefined ? {} : { labels }), name },
        spec: {
          ...definedFields({
            clusterIP: flags.string('cluster-ip') || undefined,
            externalIPs:
              flags.string('external-ip') === '' ? undefined : [flags.string('external-ip')],
            loadBalancerIP: flags.string('load-balancer-ip') || undefined,
            ports: nonEmpty(specPorts),
          }),
          selector,
          ...definedFields({
            sessionAffinity: flags.string('session-affinity') || undefined,
            type: type || undefined,
          }),
        },
        status: { loadBalancer: {} },
      });

      try {
        yield* createAndPrint(k, mappings.services, service, { operation: 'exposed' });
      } catch (error) {
        errors.push(error);
      }
    }

    throwAll(errors);
  },
};

function selectorFor(k: Kubectl, object: Exposable): Readonly<Record<string, string>> {
  const text = k.flags.string('selector');
  if (text !== '')
    return Object.fromEntries(text.split(',').map((pair) => pair.split('=') as [string, string]));
  if (object.kind === 'Pod') {
    if (object.metadata.labels === undefined)
      throw new CommandError(
        "couldn't retrieve selectors via --selector flag or introspection: the pod has no labels and cannot be exposed",
      );
    return object.metadata.labels;
  }

  if (object.kind === 'Service' || object.kind === 'ReplicationController') {
    const selector = object.spec?.selector;
    if (selector === undefined)
      throw new CommandError(
        "couldn't retrieve selectors via --selector flag or introspection: the service has no pod selector set",
      );
    return selector;
  }

  const { matchLabels = {}, matchExpressions = [] } = object.spec?.selector ?? {};
  if (matchExpressions.length > 0)
    throw new CommandError(
      `couldn't convert expressions - "[${JSON.stringify(matchExpressions)}]" to map-based selector format`,
    );
  if (Object.keys(matchLabels).length === 0) {
    const kindName = object.kind === 'Deployment' ? 'deployment' : 'replicaset';
    throw new CommandError(
      `couldn't retrieve selectors via --selector flag or introspection: invalid ${kindName}: no selectors, therefore cannot be exposed`,
    );
  }

  return matchLabels;
}

function portsOf(object: Exposable): { port: number; protocol: string }[] {
  if (object.kind === 'Service')
    return (object.spec?.ports ?? []).map((each) => ({
      port: each.port,
      protocol: each.protocol ?? 'TCP',
    }));

  const spec = object.kind === 'Pod' ? object.spec : object.spec?.template?.spec;
  return (spec?.containers ?? []).flatMap((container) =>
    (container.ports ?? []).map((each) => ({
      port: each.containerPort,
      protocol: each.protocol ?? 'TCP',
    })),
  );
}
