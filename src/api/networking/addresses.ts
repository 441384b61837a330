// ServiceCIDR and IPAddress: the addresses allocated to Services.
import type { FieldError } from '../contract.ts';
import type { IPAddress, ServiceCIDR } from '../generated/networking-v1.ts';
import { columns, declareKind } from '../kind.ts';
import { age } from '../printing/cells.ts';
import { checkText, invalid, required, type FieldErrors } from '../validation/field-error.ts';
import { checkSegment } from '../validation/metadata.ts';
import { formatIp, parseIp } from './ip.ts';
import { isDns1123Subdomain } from '../meta/names.ts';
import { sameJson } from '#lib/equality.ts';
import { invalidGoStruct } from '../core/go-dump.ts';
import { checkCidr } from './address-validation.ts';

function validateCidr({ spec }: ServiceCIDR): readonly FieldError[] {
  const errors: FieldErrors = [];
  const cidrs = spec?.cidrs ?? [];
  if (cidrs.length === 0) errors.push(required('spec.cidrs', 'at least one CIDR required'));
  if (cidrs.length > 2) errors.push(invalid('spec', spec, 'may only hold up to 2 values'));
  cidrs.forEach((cidr, index) => checkCidr(errors, cidr, `spec.cidrs[${index}]`));
  if (
    errors.length === 0 &&
    cidrs.length === 2 &&
    cidrs[0]?.includes(':') === cidrs[1]?.includes(':')
  )
    errors.push(
      invalid(
        'spec.cidrs',
        cidrs,
        'may specify no more than one IP for each IP family, i.e 192.168.0.0/24 and 2001:db8::/64',
      ),
    );
  return errors;
}

export const serviceCidrKind = declareKind<ServiceCIDR>({
  group: 'networking.k8s.io',
  kind: 'ServiceCIDR',
  resource: 'servicecidrs',
  namespaced: false,
  subresources: ['status'],
  storagePrefix: 'servicecidrs',
  definition: 'io.k8s.api.networking.v1.ServiceCIDR',
  validate: validateCidr,
  validateUpdate: (next, old) => {
    const [cidrs = [], before = []] = [next.spec?.cidrs, old.spec?.cidrs];
    // A range of the other IP family may be added.
    const isAdded = before.length === 1 && cidrs.length === 2;
    if (!isAdded && cidrs.length !== before.length)
      return [invalid('spec.cidrs', next.spec?.cidrs, 'field is immutable')];

    const changed = before.flatMap((cidr, at) =>
      cidr === cidrs[at] ? [] : [invalid(`spec.cidrs[${at}]`, cidrs[at], 'field is immutable')],
    );

    return isAdded ? [...changed, ...validateCidr(next)] : changed;
  },
  columns: columns('Name CIDRs Age'),
  row: (cidr, nowMs) => [cidr.metadata.name, (cidr.spec?.cidrs ?? []).join(','), age(cidr, nowMs)],
});

function validateParent(errors: FieldErrors, { spec }: IPAddress): void {
  if (spec?.parentRef === undefined) return void errors.push(required('spec.parentRef'));

  const { group, resource, name, namespace } = spec.parentRef;
  if (group) checkText(errors, group, 'spec.parentRef.group', isDns1123Subdomain);
  checkSegment(errors, resource, 'spec.parentRef.resource');
  checkSegment(errors, name, 'spec.parentRef.name');
  if (namespace) checkSegment(errors, namespace, 'spec.parentRef.namespace');
}

export const ipAddressKind = declareKind<IPAddress>({
  group: 'networking.k8s.io',
  kind: 'IPAddress',
  resource: 'ipaddresses',
  shortNames: ['ip'],
  namespaced: false,
  storagePrefix: 'ipaddresses',
  definition: 'io.k8s.api.networking.v1.IPAddress',
  // The name is the address, in its canonical form.
  nameRule: 'path-segment',
  validate: (address) => {
    const errors: FieldErrors = [];
    const ip = parseIp(address.metadata.name);
    if (ip === undefined && address.metadata.name)
      errors.push(
        invalid(
          'metadata.name',
          address.metadata.name,
          'must be a valid IP address, (e.g. 10.9.8.7 or 2001:db8::ffff)',
        ),
      );
    else if (ip !== undefined && formatIp(ip) !== address.metadata.name)
      errors.push(
        invalid(
          'metadata.name',
          address.metadata.name,
          `must be in canonical form ("${formatIp(ip)}")`,
        ),
      );
    validateParent(errors, address);
    return errors;
  },
  validateUpdate: (next, old) => {
    const errors: FieldErrors = [];
    validateParent(errors, next);
    if (!sameJson(next.spec, old.spec))
      errors.push(
        invalidGoStruct(
          'spec.parentRef',
          'ParentReference',
          next.spec?.parentRef,
          'field is immutable',
        ),
      );
    return errors;
  },
  columns: columns('Name ParentRef'),
  row: (address) => {
    const ref = address.spec?.parentRef;
    return [
      address.metadata.name,
      [ref?.resource + (ref?.group ? `.${ref.group}` : ''), ref?.namespace ?? '', ref?.name ?? '']
        .filter((part) => part !== '')
        .join('/'),
    ];
  },
  selectableFields: (address) => ({
    'metadata.name': address.metadata.name,
    'spec.parentRef.name': address.spec?.parentRef?.name ?? '',
  }),
});
