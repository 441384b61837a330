// EndpointSlice: the addresses behind a Service, in groups of up to 100.
import type { EndpointSlice } from '../generated/discovery-v1.ts';
import { columns, declareKind, fill, mapField, mapSame, withoutFields } from '../kind.ts';
import {
  isDns1123Label,
  isDns1123Subdomain,
  isQualifiedName,
  isValidLabelValue,
} from '../meta/names.ts';
import { checkIp, checkReachableIp } from '../networking/address-validation.ts';
import { formatIp, parseIp } from '../networking/ip.ts';
import { age, truncatedList, unset } from '../printing/cells.ts';
import {
  checkOneOf,
  checkText,
  duplicate,
  invalid,
  required,
  tooMany,
  type FieldErrors,
} from '../validation/field-error.ts';
import { immutableField } from '../validation/metadata.ts';

function checkAddress(
  errors: FieldErrors,
  address: string,
  type: string,
  field: string,
  index: number,
): void {
  const at = `${field}[${index}]`;
  const ip = parseIp(address);
  if (type === 'FQDN') checkDomain(errors, address, at);
  else if (type !== 'IPv4' && type !== 'IPv6') return;
  else if (ip === undefined) checkIp(errors, address, at);
  else {
    // Reported on the whole list, as the real server does.
    if (type !== `IPv${ip.family}`)
      errors.push(invalid(field, address, `must be an ${type} address`));
    if (ip.family === 6 && formatIp(ip) !== address)
      errors.push(invalid(at, address, `must be in canonical form ("${formatIp(ip)}")`));
    checkReachableIp(errors, address, at);
  }
}

function checkDomain(errors: FieldErrors, address: string, field: string): void {
  const name = address.replace(/\.$/, '');
  const problem = isDns1123Subdomain(name);
  if (address === '') errors.push(required(field));
  else if (problem.length > 0) errors.push(invalid(field, name, problem.join(',')));
  else if (!name.includes('.'))
    errors.push(
      invalid(field, name, 'should be a domain with at least two segments separated by dots'),
    );
}

function checkHints(
  errors: FieldErrors,
  hints: readonly { readonly name: string }[] | undefined,
  field: string,
  check: (name: string) => readonly string[],
): void {
  hints?.forEach(({ name }, index) => {
    if (hints.findIndex((each) => each.name === name) < index)
      errors.push(duplicate(`${field}[${index}].name`, name));
    checkText(errors, name, `${field}[${index}].name`, check);
  });
}

function validateSlice({ addressType, ...slice }: EndpointSlice): FieldErrors {
  const errors: FieldErrors = [];
  const endpoints = slice.endpoints ?? [];
  const ports = slice.ports ?? [];
  if (!addressType) errors.push(required('addressType'));
  else checkOneOf(errors, addressType, 'addressType', ['FQDN', 'IPv4', 'IPv6']);

  const limit = (list: readonly unknown[], most: number, field: string): boolean =>
    list.length <= most || errors.push(tooMany(field, list.length, most)) < 0;

  if (limit(endpoints, 1000, 'endpoints')) {
    endpoints.forEach(({ addresses = [], nodeName, hostname, hints }, index) => {
      const at = `endpoints[${index}]`;
      if (addresses.length === 0)
        errors.push(required(`${at}.addresses`, 'must contain at least 1 address'));
      limit(addresses, 100, `${at}.addresses`);
      addresses.forEach((address, which) =>
        checkAddress(errors, address, addressType, `${at}.addresses`, which),
      );
      if (nodeName !== undefined) checkText(errors, nodeName, `${at}.nodeName`, isDns1123Subdomain);
      if (hostname !== undefined) checkText(errors, hostname, `${at}.hostname`, isDns1123Label);
      if (hints === undefined) return;
      checkHints(errors, hints.forZones, `${at}.hints.forZones`, isValidLabelValue);
      checkHints(errors, hints.forNodes, `${at}.hints.forNodes`, isDns1123Subdomain);
    });
  }

  if (limit(ports, 20_000, 'ports')) {
    ports.forEach(({ name = '', protocol, appProtocol }, index) => {
      const at = `ports[${index}]`;
      if (name !== '') checkText(errors, name, `${at}.name`, isDns1123Label);
      if (ports.findIndex((each) => (each.name ?? '') === name) < index)
        errors.push(duplicate(`${at}.name`, name));
      checkOneOf(errors, protocol, `${at}.protocol`, ['SCTP', 'TCP', 'UDP']);
      if (appProtocol !== undefined)
        checkText(errors, appProtocol, `${at}.appProtocol`, isQualifiedName);
    });
  }

  return errors;
}

export const endpointSliceKind = declareKind<EndpointSlice>({
  group: 'discovery.k8s.io',
  kind: 'EndpointSlice',
  resource: 'endpointslices',
  storagePrefix: 'endpointslices',
  definition: 'io.k8s.api.discovery.v1.EndpointSlice',
  generation: true,
  defaults: (slice) => {
    // Upstream, an empty list is read back from storage as null.
    const none = (list: readonly unknown[] | null | undefined): boolean =>
      list !== null && (list ?? []).length === 0;
    let filled = none(slice.endpoints) ? { ...slice, endpoints: null } : slice;
    if (none(slice.ports)) filled = { ...filled, ports: null };
    filled = mapField(filled, 'endpoints', (endpoints) =>
      mapSame(endpoints, (endpoint) =>
        fill(withoutFields(endpoint, 'deprecatedTopology'), { conditions: {} }),
      ),
    );

    return mapField(filled, 'ports', (ports) =>
      mapSame(ports, (port) => fill(port, { name: '', protocol: 'TCP' })),
    );
  },
  validate: validateSlice,
  validateUpdate: (next, old) => {
    const errors = validateSlice(next);
    immutableField(errors, next.addressType, old.addressType, 'addressType');
    return errors;
  },
  columns: columns('Name AddressType Ports Endpoints Age'),
  row: (slice, nowMs) => {
    const addresses = (slice.endpoints ?? []).flatMap((endpoint) => endpoint.addresses);
    const ports = (slice.ports ?? []).map((port) =>
      port.port === undefined ? '*' : String(port.port),
    );

    return [
      slice.metadata.name,
      slice.addressType,
      ports.length === 0 ? unset : truncatedList(ports, 3),
      addresses.length === 0 ? unset : truncatedList(addresses, 3),
      age(slice, nowMs),
    ];
  },
});
