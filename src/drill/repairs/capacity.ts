// Twice as many pods for a workload that is overloaded.
import { valueAt } from '#scene/apps/relations.ts';
import { autoscalerOf, mayRunTwice, replicasOf, type Repair } from '../repair.ts';
import { refOfObject } from '../subject.ts';

export const capacity: Repair = {
  name: 'capacity',
  propose({ name, params: { context } }, patient) {
    if (name !== 'overloaded' || context === 'blind' || !mayRunTwice(patient)) return [];
    const autoscaler = autoscalerOf(patient);
    if (autoscaler === undefined)
      return [{ object: patient.ref, field: ['spec', 'replicas'], value: 2 * replicasOf(patient) }];
    const [least = 1, most = 1] = ['minReplicas', 'maxReplicas'].map((field) =>
      Number(valueAt(autoscaler, ['spec', field]) ?? 1),
    );
    const [field, value] =
      context === 'most' ? ['maxReplicas', 2 * most] : ['minReplicas', Math.min(most, 2 * least)];
    return [{ object: refOfObject(autoscaler), field: ['spec', field], value }];
  },
};
