// resource.k8s.io: devices and claims for them (dynamic resource allocation).
import type {
  DeviceClass,
  DeviceRequest,
  ExactDeviceRequest,
  ResourceClaim,
  ResourceClaimSpec,
  ResourceClaimTemplate,
  ResourceSlice,
} from '../generated/resource-v1.ts';
import { columns, declareKind, fill, mapField, mapSame } from '../kind.ts';
import { age } from '../printing/cells.ts';
import {
  validateClaimSpec,
  validateClaimStatus,
  validateDeviceClass,
  validateSameSpec,
  validateSlice,
} from './validation.ts';

const group = 'resource.k8s.io';

function defaultAlternative<T extends ExactDeviceRequest>(given: T): T {
  const request: T = given.allocationMode ? given : { ...given, allocationMode: 'ExactCount' };
  const counted: ExactDeviceRequest =
    request.allocationMode === 'ExactCount' && !request.count ? { ...request, count: 1 } : request;

  return mapField(counted, 'tolerations', (list) =>
    mapSame(list, (toleration) => fill(toleration, { operator: 'Equal' })),
  ) as T;
}

const defaultRequest = (request: DeviceRequest): DeviceRequest =>
  mapField(mapField(request, 'exactly', defaultAlternative), 'firstAvailable', (list) =>
    mapSame(list, defaultAlternative),
  );

const defaultSpec = (spec: ResourceClaimSpec): ResourceClaimSpec =>
  mapField(spec, 'devices', (devices) =>
    mapField(devices, 'requests', (requests) => mapSame(requests, defaultRequest)),
  );

function claimState(claim: ResourceClaim): string {
  const states: string[] = [];
  if (claim.metadata.deletionTimestamp !== undefined) states.push('deleted');
  if (claim.status?.allocation === undefined) {
    if (claim.metadata.deletionTimestamp === undefined) states.push('pending');
  } else {
    states.push('allocated');
    if ((claim.status.reservedFor ?? []).length > 0) states.push('reserved');
  }

  return states.join(',');
}

export const resourceKinds = [
  declareKind<DeviceClass>({
    group,
    kind: 'DeviceClass',
    resource: 'deviceclasses',
    namespaced: false,
    storagePrefix: 'deviceclasses',
    definition: 'io.k8s.api.resource.v1.DeviceClass',
    generation: true,
    validate: validateDeviceClass,
    columns: columns('Name Age'),
    row: (object, nowMs) => [object.metadata.name, age(object, nowMs)],
  }),
  declareKind<ResourceClaim>({
    group,
    kind: 'ResourceClaim',
    resource: 'resourceclaims',
    subresources: ['status'],
    storagePrefix: 'resourceclaims',
    definition: 'io.k8s.api.resource.v1.ResourceClaim',
    defaults: (claim) => mapField(claim, 'spec', defaultSpec),
    validate: ({ spec }) => validateClaimSpec(spec, 'spec'),
    validateUpdate: validateSameSpec('ResourceClaimSpec'),
    validateStatus: validateClaimStatus,
    columns: columns('Name State Age'),
    row: (claim, nowMs) => [claim.metadata.name, claimState(claim), age(claim, nowMs)],
  }),
  declareKind<ResourceClaimTemplate>({
    group,
    kind: 'ResourceClaimTemplate',
    resource: 'resourceclaimtemplates',
    storagePrefix: 'resourceclaimtemplates',
    definition: 'io.k8s.api.resource.v1.ResourceClaimTemplate',
    defaults: (template) =>
      mapField(template, 'spec', (spec) =>
        mapField(fill(spec, { metadata: {} }), 'spec', defaultSpec),
      ),
    validate: ({ spec }) => validateClaimSpec(spec.spec, 'spec.spec'),
    validateUpdate: validateSameSpec('ResourceClaimTemplateSpec'),
    columns: columns('Name Age'),
    row: (object, nowMs) => [object.metadata.name, age(object, nowMs)],
  }),
  declareKind<ResourceSlice>({
    group,
    kind: 'ResourceSlice',
    resource: 'resourceslices',
    namespaced: false,
    storagePrefix: 'resourceslices',
    definition: 'io.k8s.api.resource.v1.ResourceSlice',
    validate: validateSlice,
    validateUpdate: validateSlice,
    generation: true,
    columns: columns('Name Node Driver Pool Age'),
    row: (slice, nowMs) => [
      slice.metadata.name,
      slice.spec?.nodeName ?? '<unset>',
      slice.spec?.driver ?? '',
      slice.spec?.pool?.name ?? '',
      age(slice, nowMs),
    ],
    selectableFields: (slice) => ({
      'spec.nodeName': slice.spec?.nodeName ?? '',
      'spec.driver': slice.spec?.driver ?? '',
    }),
  }),
];
