// RuntimeClass: which container runtime handler runs a pod.
import type { RuntimeClass } from '../generated/node-v1.ts';
import { columns, declareKind } from '../kind.ts';
import { isDns1123Label } from '../meta/names.ts';
import { age } from '../printing/cells.ts';
import { checkText, duplicate, type FieldErrors } from '../validation/field-error.ts';
import { immutableField, validateLabels } from '../validation/metadata.ts';
import { validateResources } from '../core/container-validation.ts';
import { validateTolerations } from '../core/placement-validation.ts';
import { goStruct } from '../core/go-dump.ts';

/** The field paths match the real server's. */
function validateRuntime({ handler, overhead, scheduling }: RuntimeClass): FieldErrors {
  const errors: FieldErrors = [];
  checkText(errors, handler, 'handler', isDns1123Label);
  validateResources(errors, { limits: overhead?.podFixed ?? {} }, 'overhead', { containers: [] });
  validateLabels(errors, scheduling?.nodeSelector, 'scheduling.nodeSelector');
  validateTolerations(errors, scheduling?.tolerations, 'scheduling.tolerations.tolerations');

  const seen = new Set<string>();
  scheduling?.tolerations?.forEach((toleration, index) => {
    const key = goStruct('Toleration', { ...toleration, tolerationSeconds: undefined });
    if (seen.has(key))
      errors.push({
        ...duplicate(`scheduling.tolerations[${index}]`, null),
        valueText: goStruct('Toleration', toleration),
      });
    seen.add(key);
  });

  return errors;
}

export const runtimeClassKind = declareKind<RuntimeClass>({
  group: 'node.k8s.io',
  kind: 'RuntimeClass',
  resource: 'runtimeclasses',
  namespaced: false,
  storagePrefix: 'runtimeclasses',
  definition: 'io.k8s.api.node.v1.RuntimeClass',
  validate: validateRuntime,
  validateUpdate: (next, old) => {
    const errors = validateRuntime(next);
    immutableField(errors, next.handler, old.handler, 'handler');
    return errors;
  },
  columns: columns('Name Handler Age'),
  row: (runtime, nowMs) => [runtime.metadata.name, runtime.handler, age(runtime, nowMs)],
});
