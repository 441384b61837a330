// ServiceAccount: the identity that a pod uses with the API server.
import type { ServiceAccount } from '../generated/core-v1.ts';
import { columns, declareKind, mapField } from '../kind.ts';
import { age } from '../printing/cells.ts';
import { definedFields } from '#lib/defined-fields.ts';

/** The server keeps only the names of the listed Secrets. */
const withNamesOnly = (account: ServiceAccount): ServiceAccount =>
  mapField(account, 'secrets', (secrets) => secrets.map(({ name }) => definedFields({ name })));

export const serviceAccountKind = declareKind<ServiceAccount>({
  kind: 'ServiceAccount',
  resource: 'serviceaccounts',
  shortNames: ['sa'],
  subresources: ['token'],
  storagePrefix: 'serviceaccounts',
  definition: 'io.k8s.api.core.v1.ServiceAccount',
  prepareForCreate: withNamesOnly,
  prepareForUpdate: withNamesOnly,
  columns: columns('Name Age'),
  row: (account, nowMs) => [account.metadata.name, age(account, nowMs)],
});
