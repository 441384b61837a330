// Validation of device classes and claims that `api/` can't do: selectors must compile, and admin
// access requires a label on the namespace.
import type { FieldError } from '#api/contract.ts';
import type {
  DeviceClassSpec,
  ResourceClaimSpec,
  ResourceClaimTemplateSpec,
} from '#api/generated/resource-v1.ts';
import { compileDeviceSelector } from '#api/resource/device-selector.ts';
import { forbidden, invalid, required } from '#api/validation/field-error.ts';
import type { StoredObject } from '../storage/watch-cache.ts';
import type { WatchCaches } from '../storage/watch-caches.ts';
import type { KindHooks } from './kind-hooks.ts';

const adminLabel = 'resource.kubernetes.io/admin-access';
const adminRule = `admin access to devices requires the \`${adminLabel}: true\` label on the containing namespace`;

function validateSelectors(
  owner: Pick<DeviceClassSpec, 'selectors'> | undefined,
  field: string,
): readonly FieldError[] {
  return (owner?.selectors ?? []).flatMap(({ cel }, index) => {
    const at = `${field}.selectors[${index}].cel`;
    if (cel === undefined) return [required(at)];

    const { error } = compileDeviceSelector(cel.expression ?? '');
    return error === undefined ? [] : [invalid(`${at}.expression`, cel.expression ?? '', error)];
  });
}

/** By storage prefix. */
export function deviceHooks(watchCaches: WatchCaches): Readonly<Record<string, KindHooks>> {
  const claimHooks = (
    field: string,
    specOf: (object: StoredObject) => ResourceClaimSpec | undefined,
  ): KindHooks => ({
    validate(object, old) {
      // The spec is immutable.
      if (old !== undefined) return [];

      const mayAdminister =
        watchCaches.get('namespaces', '', object.metadata.namespace ?? '')?.metadata.labels?.[
          adminLabel
        ] === 'true';

      return (specOf(object)?.devices?.requests ?? []).flatMap(
        ({ exactly, firstAvailable = [] }, index) => {
          const at = `${field}.devices.requests[${index}]`;
          if (exactly?.adminAccess && !mayAdminister)
            return [forbidden(`spec.devices.requests[${index}].adminAccess`, adminRule)];
          if (exactly !== undefined) return validateSelectors(exactly, `${at}.exactly`);
          return firstAvailable.flatMap((each, position) =>
            validateSelectors(each, `${at}.firstAvailable[${position}]`),
          );
        },
      );
    },
  });

  return {
    deviceclasses: {
      validate: (object) => validateSelectors(object['spec'] as DeviceClassSpec, 'spec'),
    },
    resourceclaims: claimHooks('spec', (object) => object['spec'] as ResourceClaimSpec),
    resourceclaimtemplates: claimHooks(
      'spec.spec',
      (object) => (object['spec'] as ResourceClaimTemplateSpec).spec,
    ),
  };
}
