// Tests the admission plugins that limit resources. The messages are the real API server's.
import { describe, expect, it } from 'vitest';
import { admit, admitted, forbiddenPod, runPlugin, web } from '../testing/admit.ts';
import { limitRanger } from './limit-ranger.ts';
import { podResizeValidator } from './pod-resize.ts';
import { resourceQuota } from './resource-quota.ts';
import { persistentVolumeClaimResize } from './storage.ts';

const container = (request?: string, limit?: string, name = 'app') => ({
  name,
  resources: { requests: request && { cpu: request }, limits: limit && { cpu: limit } },
});
const podWith = (...containers: object[]) => web({ containers });
const claimOf = (storage?: string, storageClassName?: string) =>
  web({ storageClassName, resources: { requests: storage && { storage } } });
const claims = { resource: 'persistentvolumeclaims' };

describe('LimitRanger', () => {
  const rangeOf = (item: object) => ({ 'limitranges/shop/range': { spec: { limits: [item] } } });
  const [min, max] = [{ min: { cpu: '200m' } }, { max: { cpu: '2' } }];
  const ratio = { maxLimitRequestRatio: { cpu: '4' } };
  const atLeast = 'minimum cpu usage per Container is 200m';
  const atMost = 'maximum cpu usage per Container is 2';
  const within = 'cpu max limit to request ratio per Container is 4';

  it.each([
    [min, '200m', undefined, admitted],
    [min, undefined, '1', `${atLeast}.  No request is specified`],
    [min, '100m', '1', `${atLeast}, but request is 100m`],
    [min, '300m', '150m', `${atLeast}, but limit is 150m`],
    [max, undefined, '2000m', admitted],
    [max, '1', undefined, `${atMost}.  No limit is specified`],
    [max, '1', '3', `${atMost}, but limit is 3`],
    [max, '5', '1', `${atMost}, but request is 5`],
    [ratio, '250m', '1', admitted],
    [ratio, '200m', '1', `${within}, but provided ratio is 5.000000`],
    [ratio, undefined, '1', `${within}, but no request is specified or request is 0`],
    [ratio, '0', '1', `${within}, but no request is specified or request is 0`],
    [ratio, '1', undefined, `${within}, but no limit is specified or limit is 0`],
    [ratio, '1', '0', `${within}, but no limit is specified or limit is 0`],
    [
      { ...min, ...max },
      '100m',
      '3',
      `[${atLeast}, but request is 100m, ${atMost}, but limit is 3]`,
    ],
  ])('with %j, a container that requests %s of %s', (item, request, limit, reason) => {
    const state = rangeOf({ type: 'Container', ...item });
    for (const list of ['containers', 'initContainers']) {
      const object = web({ [list]: [container(request, limit)] });
      expect(admit(limitRanger, { object }, state)).toBe(forbiddenPod(reason));
    }
  });

  it('adds up the containers of a pod', () => {
    const object = podWith(container('1', '1'), container('1', '2'));
    expect(admit(limitRanger, { object }, rangeOf({ type: 'Pod', ...max }))).toBe(
      forbiddenPod('maximum cpu usage per Pod is 2, but limit is 3'),
    );
  });

  it.each([
    [{ operation: 'UPDATE', subresource: 'resize' }, false],
    [{ operation: 'UPDATE' }, true],
    [{ operation: 'DELETE' }, true],
    [{ subresource: 'binding' }, true],
    [{ group: 'example.com' }, true],
    [{ namespace: 'other' }, true],
  ])('lets %j exceed the maximum: %s', (request, isAdmitted) => {
    const object = podWith(container('1', '3'));
    const verdict = admit(
      limitRanger,
      { object, ...request },
      rangeOf({ type: 'Container', ...max }),
    );
    expect(verdict === admitted).toBe(isAdmitted);
  });

  it.each([
    ['5Gi', undefined],
    ['1Gi', 'minimum storage usage per PersistentVolumeClaim is 2Gi, but request is 1Gi'],
    ['6Gi', 'maximum storage usage per PersistentVolumeClaim is 5Gi, but request is 6Gi'],
  ])('bounds a claim for %s', (size, reason) => {
    const item = {
      type: 'PersistentVolumeClaim',
      min: { storage: '2Gi' },
      max: { storage: '5Gi' },
    };
    expect(admit(limitRanger, { ...claims, object: claimOf(size) }, rangeOf(item))).toBe(
      reason ? `persistentvolumeclaims "web" is forbidden: ${reason}` : admitted,
    );
    expect(admit(limitRanger, { object: podWith(container()) }, rangeOf(item))).toBe(admitted);
  });

  it('fills in only the missing requests and limits, and says so in an annotation', () => {
    const state = rangeOf({
      type: 'Container',
      defaultRequest: { memory: '64Mi', cpu: '0.1' },
      default: { cpu: '0.5' },
    });
    const pod = web(
      { containers: [container('300m', '1')], initContainers: [{ name: 'setup' }] },
      { annotations: { mine: 'stays' } },
    );
    const note =
      'LimitRanger plugin set: memory request for container app; cpu, memory request for init container setup; cpu limit for init container setup';
    const { object } = runPlugin(limitRanger, { object: pod }, state);
    expect(object).toEqual(
      web(
        {
          containers: [
            {
              name: 'app',
              resources: { requests: { cpu: '300m', memory: '64Mi' }, limits: { cpu: '1' } },
            },
          ],
          initContainers: [
            {
              name: 'setup',
              resources: { requests: { cpu: '100m', memory: '64Mi' }, limits: { cpu: '500m' } },
            },
          ],
        },
        { annotations: { mine: 'stays', 'kubernetes.io/limit-ranger': note } },
      ),
    );
    expect(runPlugin(limitRanger, { object }, state).object).toBe(object);
  });
});

describe('ResourceQuota', () => {
  const quotaOf = (hard: object, used: object, spec: object = {}) => ({
    'resourcequotas/shop/team': { spec, status: { hard, used } },
  });
  const cpu = (used: string, spec?: object) =>
    quotaOf({ 'requests.cpu': '5' }, { 'requests.cpu': used }, spec);
  const object = podWith(container('2'));

  /** The usage that the request is charged, or why it's rejected. */
  function charge(request: object, state: ReturnType<typeof quotaOf>) {
    const { verdict, written } = runPlugin(resourceQuota, { object, ...request }, state);
    return verdict === admitted ? written.map((quota) => quota['status']) : verdict;
  }

  const charged = (used: string) => [cpu(used)['resourcequotas/shop/team'].status];
  const resize = (from: string) => ({
    operation: 'UPDATE',
    subresource: 'resize',
    old: podWith(container(from)),
  });
  const terminating = { scopes: ['Terminating'] };
  const withDeadline = web({ ...object.spec, activeDeadlineSeconds: 60 });

  it.each([
    ['a pod that just fits', {}, cpu('3'), charged('5')],
    ['a dry run', { dryRun: true }, cpu('3'), []],
    ['another namespace', { namespace: 'other' }, cpu('5'), []],
    ['a binding', { subresource: 'binding' }, cpu('5'), []],
    ['a deletion', { operation: 'DELETE' }, cpu('5'), []],
    ['an ordinary update', { operation: 'UPDATE', old: podWith() }, cpu('5'), []],
    ['a resize that grows', resize('500m'), cpu('3'), charged('4500m')],
    ['a resize that shrinks', resize('4'), cpu('9'), []],
    ['a pod outside the scopes', {}, cpu('5', terminating), []],
    [
      'a pod that enters a scope',
      { operation: 'UPDATE', old: object, object: withDeadline },
      cpu('1', terminating),
      charged('3'),
    ],
  ])('charges %s', (_, request, state, expected) =>
    expect(charge(request, state)).toEqual(expected),
  );

  it.each([
    [
      cpu('4'),
      'exceeded quota: team, requested: requests.cpu=2, used: requests.cpu=4, limited: requests.cpu=5',
    ],
    [
      quotaOf({ pods: '7', cpu: '5', secrets: '0' }, { pods: '8', cpu: '4' }),
      'exceeded quota: team, requested: cpu=2,pods=1, used: cpu=4,pods=8, limited: cpu=5,pods=7',
    ],
    [quotaOf({ pods: '7', cpu: '5' }, {}), 'status unknown for quota: team, resources: cpu,pods'],
    [
      quotaOf({ 'limits.cpu': '5', 'limits.memory': '1Gi' }, {}),
      'failed quota: team: must specify limits.cpu for: app; limits.memory for: app',
    ],
  ])('rejects a pod under %j', (state, reason) =>
    expect(charge({}, state)).toBe(forbiddenPod(reason)),
  );

  it('charges a claim only for its growth', () => {
    const state = quotaOf({ 'requests.storage': '10Gi' }, { 'requests.storage': '8Gi' });
    const request = { ...claims, operation: 'UPDATE', old: claimOf('4Gi'), object: claimOf('7Gi') };
    expect(charge(request, state)).toContain(
      'requested: requests.storage=3Gi, used: requests.storage=8Gi',
    );
  });
});

describe('PersistentVolumeClaimResize', () => {
  const state = {
    'storageclasses/elastic': { allowVolumeExpansion: true },
    'storageclasses/fixed': {},
  };
  const unsupported =
    'only dynamically provisioned pvc can be resized and the storageclass that provisions the pvc must support resize';
  it.each([
    ['Bound', 'elastic', '3Gi', undefined],
    ['Bound', 'fixed', '2048Mi', undefined],
    ['Bound', 'fixed', '3Gi', unsupported],
    ['Bound', 'missing', '3Gi', unsupported],
    ['Bound', '', '3Gi', unsupported],
    ['Pending', 'elastic', '3Gi', 'Only bound persistent volume claims can be expanded'],
  ])('a %s claim of class "%s" going from 2Gi to %s', (phase, className, size, reason) => {
    const old = { ...claimOf('2Gi', className), status: { phase } };
    const request = {
      ...claims,
      operation: 'UPDATE',
      name: 'web',
      old,
      object: claimOf(size, className),
    };
    expect(admit(persistentVolumeClaimResize, request, state)).toBe(
      reason ? `persistentvolumeclaims "web" is forbidden: ${reason}` : admitted,
    );
    expect(admit(persistentVolumeClaimResize, { ...request, subresource: 'status' }, state)).toBe(
      admitted,
    );
  });
});

describe('PodResizeValidator', () => {
  const state = { 'minions/w1': { status: { allocatable: { cpu: '2', memory: '1k' } } } };
  const tooLarge = "node didn't have enough allocatable resources:";
  it.each([
    ['w1', { cpu: '2', memory: '1k' }, 2, admitted],
    ['w1', { cpu: '3' }, 1, admitted],
    [undefined, { cpu: '3' }, 2, admitted],
    ['w9', {}, 2, 'node "w9" not found'],
    [
      'w1',
      { cpu: '3', memory: '4k' },
      2,
      `${tooLarge} cpu, requested: 3000, allocatable: 2000; memory, requested: 4000, allocatable: 1000`,
    ],
  ])('on %s with %j in generation %i', (nodeName, requests, generation, reason) => {
    const request = {
      operation: 'UPDATE',
      subresource: 'resize',
      name: 'web',
      old: web({}, { generation: 1 }),
      object: web({ nodeName, containers: [{ resources: { requests } }] }, { generation }),
    };
    expect(admit(podResizeValidator, request, state)).toBe(forbiddenPod(reason));
  });
});
