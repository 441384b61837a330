// A CPU request for each container that has none. An autoscaler cannot compute a pod's utilization
// without them.
import type { Repair } from '../repair.ts';

export const requests: Repair = {
  name: 'requests',
  propose({ name, params }, { ref, spec, specField }) {
    if (name !== 'overloaded' || params['context'] !== 'blind') return [];
    return spec.containers.flatMap(({ resources }, index) =>
      (resources?.requests?.['cpu'] ?? resources?.limits?.['cpu']) === undefined
        ? [
            {
              object: ref,
              field: [...specField, 'containers', index, 'resources', 'requests', 'cpu'],
              value: '10m',
            },
          ]
        : [],
    );
  },
};
