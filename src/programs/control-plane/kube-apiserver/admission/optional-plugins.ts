// Small plugins that run only if listed in --enable-admission-plugins.
import type { Pod, Service } from '#api/generated/core-v1.ts';
import { forbidden } from '../status.ts';
import type { StoredObject } from '../storage/watch-cache.ts';
import { type AdmissionPlugin, isPodCreate, nameForErrors, withSpec } from './plugin.ts';

export const alwaysPullImages: AdmissionPlugin = {
  name: 'AlwaysPullImages',
  handles: isPodCreate,
  mutate({ object }) {
    const { spec } = object as unknown as Pod;
    const lists = (['initContainers', 'containers'] as const).flatMap((list) => {
      const containers = spec[list]?.map((container) => ({
        ...container,
        imagePullPolicy: 'Always',
      }));

      return containers === undefined ? [] : [[list, containers] as const];
    });

    return {
      object: withSpec(object as StoredObject, Object.fromEntries(lists)),
      changes: ['imagePullPolicy: Always'],
    };
  },
};

export const denyServiceExternalIps: AdmissionPlugin = {
  name: 'DenyServiceExternalIPs',
  handles: ({ group, resource, subresource, object }) =>
    group === '' && resource === 'services' && subresource === '' && object !== undefined,
  validate(request) {
    const [now = [], before = []] = [request.object, request.old].map(
      (each) => (each as Service | undefined)?.spec.externalIPs,
    );
    if (now.some((ip) => !before.includes(ip)))
      throw forbidden(
        request,
        nameForErrors(request),
        'Use of external IPs is denied by admission control',
      );
  },
};

/** Adds the labels in the namespace's annotation to the pod's node selector. */
export const podNodeSelector: AdmissionPlugin = {
  name: 'PodNodeSelector',
  handles: isPodCreate,
  mutate(request, { watchCaches }) {
    const text = watchCaches.get('namespaces', '', request.namespace)?.metadata.annotations?.[
      'scheduler.alpha.kubernetes.io/node-selector'
    ];
    if (!text) return undefined;

    const own = (request.object as unknown as Pod).spec.nodeSelector ?? {};
    const pairs = text.split(',').map((pair) => pair.split('=').map((part) => part.trim()));
    if (pairs.some(([key = '', value]) => own[key] !== undefined && own[key] !== value))
      throw forbidden(
        request,
        nameForErrors(request),
        'pod node label selector conflicts with its namespace node label selector',
      );

    const nodeSelector = { ...Object.fromEntries(pairs), ...own };
    return {
      object: withSpec(request.object as StoredObject, { nodeSelector }),
      changes: [`+ nodeSelector ${text}`],
    };
  },
};
