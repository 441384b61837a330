// RuntimeClass: which container runtime handler runs a pod.
import type { RuntimeClass } from '../generated/node-v1.ts';
import { columns, declareKind } from '../kind.ts';
import { isDns1123Label } from '../meta/names.ts';
import { age } from '../printing/cells.ts';
import { checkText, type FieldErrors } from '../validation/field-error.ts';
import { immutableField, validateLabels } from '../validation/metadata.ts';
import { validateResources } from '../core/container-validation.ts';
import { validateTolerations } from '../core/placement-validation.ts';

/** Validates what admission adds to the class's pods. The paths are those of the real server. */
function validatePodParts({ overhead, scheduling }: RuntimeClass): FieldErrors {
  const errors: FieldErrors = [];
  validateResources(errors, { limits: overhead?.podFixed ?? {} }, 'overhead', { containers: [] });
  validateLabels(errors, scheduling?.nodeSelector, 'scheduling.nodeSelector');
  validateTolerations(errors, scheduling?.tolerations, 'scheduling.tolerations.tolerations');
  return errors;
}

export const runtimeClassKind = declareKind<RuntimeClass>({
  group: 'node.k8s.io',
  kind: 'RuntimeClass',
  resource: 'runtimeclasses',
  namespaced: false,
  storagePrefix: 'runtimeclasses',
  definition: 'io.k8s.api.node.v1.RuntimeClass',
  validate: (runtime) => {
    const errors = validatePodParts(runtime);
    checkText(errors, runtime.handler ?? '', 'handler', isDns1123Label);
    return errors;
  },
  validateUpdate: (next, old) => {
    const errors = validatePodParts(next);
    immutableField(errors, next.handler, old.handler, 'handler');
    return errors;
  },
  columns: columns('Name Handler Age'),
  row: (runtime, nowMs) => [runtime.metadata.name, runtime.handler, age(runtime, nowMs)],
});
