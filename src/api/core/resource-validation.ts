// Validates resource names and amounts in requests, limits and quotas (pkg/apis/core/helper,
// ValidateResourceQuantityValue).
import { isQualifiedName } from '../meta/names.ts';
import { quantityOf } from '../meta/quantity.ts';
import { checkText, invalid, type FieldErrors } from '../validation/field-error.ts';

const containerResourceNames = ['cpu', 'memory', 'ephemeral-storage'];
const counted =
  'pods resourcequotas services replicationcontrollers secrets configmaps persistentvolumeclaims services.nodeports services.loadbalancers'.split(
    ' ',
  );
const quotaResourceNames = new Set([
  ...containerResourceNames.flatMap((name) => [name, `requests.${name}`, `limits.${name}`]),
  'requests.storage',
  ...counted,
]);

export const isHugePages = (name: string): boolean => name.startsWith('hugepages-');
export const isQuotaResource = (name: string): boolean =>
  quotaResourceNames.has(name) || /^(requests\.)?hugepages-/.test(name);
const isNative = (name: string): boolean => !name.includes('/') || name.includes('kubernetes.io/');
const isExtended = (name: string): boolean =>
  !isNative(name) &&
  !name.startsWith('requests.') &&
  isQualifiedName(`requests.${name}`).length === 0;

/** Only resources that can be overcommitted may have a request below their limit. */
export const mayOvercommit = (name: string): boolean => isNative(name) && !isHugePages(name);

export function checkResourceName(errors: FieldErrors, name: string, field: string): void {
  const before = errors.length;
  checkText(errors, name, field, isQualifiedName);
  if (
    errors.length === before &&
    !name.includes('/') &&
    !isQuotaResource(name) &&
    name !== 'storage'
  )
    errors.push(invalid(field, name, 'must be a standard resource type or fully qualified'));
}

export function checkContainerResourceName(errors: FieldErrors, name: string, field: string): void {
  checkResourceName(errors, name, field);
  if (!name.includes('/')) {
    if (!containerResourceNames.includes(name) && !isHugePages(name))
      errors.push(invalid(field, name, 'must be a standard resource for containers'));
  } else if (!isNative(name) && !isExtended(name))
    errors.push(invalid(field, name, "doesn't follow extended resource name standard"));
}

export function checkAmount(
  errors: FieldErrors,
  name: string,
  amount: string | undefined,
  field: string,
): void {
  const { nanos } = quantityOf(amount);
  if (nanos < 0n) errors.push(invalid(field, amount, 'must be greater than or equal to 0'));
  if ((counted.includes(name) || isExtended(name)) && nanos % 1_000_000_000n !== 0n)
    errors.push(invalid(field, amount, 'must be an integer'));
}
