// Updates of pods/ephemeralcontainers: containers can be added, but never changed or removed.
import type { EphemeralContainer } from '#api/generated/core-v1.ts';
import { sameJson } from '#lib/equality.ts';
import type { Json } from '#api/meta/object.ts';
import { forbidden, notFound, required, type FieldErrors } from '#api/validation/field-error.ts';
import { specOf, withSpec } from '../admission/plugin.ts';
import type { ServedResource } from '../registry/resources.ts';
import { invalidObject } from '../registry/target.ts';
import type { StoredObject } from '../storage/watch-cache.ts';

/**
 * Returns the existing pod with the containers that `next` requests. Throws 422 like
 * validation.ValidatePodEphemeralContainersUpdate.
 */
export function withEphemeralContainers(
  resource: ServedResource,
  next: StoredObject,
  existing: StoredObject,
): StoredObject {
  const wanted = (specOf(next)['ephemeralContainers'] ?? []) as readonly EphemeralContainer[];
  const before = (specOf(existing)['ephemeralContainers'] ?? []) as readonly EphemeralContainer[];
  // Do not add an empty list: it would make the pod's next update look like a spec change.
  if (wanted.length === 0 && before.length === 0) return existing;

  const merged = resource.declaration.defaults(
    withSpec(existing, { ephemeralContainers: wanted as unknown as Json }) as never,
  ) as StoredObject;
  const after = (specOf(merged)['ephemeralContainers'] ?? []) as readonly EphemeralContainer[];
  const others = [
    ...((specOf(existing)['containers'] ?? []) as readonly EphemeralContainer[]),
    ...((specOf(existing)['initContainers'] ?? []) as readonly EphemeralContainer[]),
  ].map((each) => each.name);
  const errors: FieldErrors = [];
  const seen = new Set<string>();
  after.forEach((container, index) => {
    const field = `spec.ephemeralContainers[${index}]`;
    const name = container.name ?? '';
    if (name === '') errors.push(required(`${field}.name`));
    else if (seen.has(name) || others.includes(name))
      errors.push({ type: 'Duplicate', field: `${field}.name`, value: name, detail: '' });
    if ((container.image ?? '') === '') errors.push(required(`${field}.image`));

    const target = container.targetContainerName;
    if (target && !others.includes(target))
      errors.push(notFound(`${field}.targetContainerName`, target));
    seen.add(name);
  });

  for (const container of before) {
    const now = after.find((each) => each.name === container.name);
    if (now === undefined)
      errors.push(
        forbidden(
          'spec.ephemeralContainers',
          `existing ephemeral containers ${JSON.stringify(container.name)} may not be removed\n`,
        ),
      );
    else if (!sameJson(now, container))
      errors.push(
        forbidden(
          'spec.ephemeralContainers',
          `existing ephemeral containers ${JSON.stringify(container.name)} may not be changed\n`,
        ),
      );
  }

  if (errors.length > 0) throw invalidObject(resource, existing.metadata.name, errors);
  return merged;
}
