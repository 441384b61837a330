// PodResizeValidator: a pod cannot be resized to more than its node can allocate.
import { requestedAmounts } from '#api/core/pod-resources.ts';
import type { Node, Pod } from '#api/generated/core-v1.ts';
import { milliValue, wholeValue } from '#api/meta/quantity.ts';
import { ApiError } from '#client/api-error.ts';
import { forbidden } from '../status.ts';
import type { AdmissionPlugin } from './plugin.ts';

export const podResizeValidator: AdmissionPlugin = {
  name: 'PodResizeValidator',
  handles: ({ resource, subresource, object, old }) =>
    resource === 'pods' &&
    subresource === 'resize' &&
    object?.metadata.generation !== old?.metadata.generation,
  validate(request, { watchCaches }) {
    const { spec } = request.object as unknown as Pod;
    if (!spec.nodeName) return;

    const node = watchCaches.get('minions', '', spec.nodeName) as Node | undefined;
    if (node === undefined)
      throw forbidden(request, request.name, `node "${spec.nodeName}" not found`);

    const requests = requestedAmounts(spec);
    const lacking = Object.entries({ cpu: milliValue, memory: wholeValue }).flatMap(
      ([name, valueOf]) => {
        const requested = requests[name] ?? 0;
        const allocatable = valueOf(node.status?.allocatable?.[name]);
        return requested > allocatable
          ? [`${name}, requested: ${requested}, allocatable: ${allocatable}`]
          : [];
      },
    );
    if (lacking.length === 0) return;

    const { status } = forbidden(
      request,
      request.name,
      `node didn't have enough allocatable resources: ${lacking.join('; ')}`,
    );
    throw new ApiError({
      ...status,
      details: { ...status.details, causes: [{ reason: 'NodeCapacity' }] },
    });
  },
};
