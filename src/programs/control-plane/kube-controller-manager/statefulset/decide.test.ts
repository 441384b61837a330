// The order in which a StatefulSet creates, deletes and updates its pods, on literals.
import { expect, it } from 'vitest';
import type { StatefulSet } from '#api/generated/apps-v1.ts';
import type { Pod } from '#api/generated/core-v1.ts';
import {
  computeStatus,
  decideClaimOwner,
  decideSteps,
  revisionLabel,
  type Step,
} from './decide.ts';

/** One word for each ordinal: its revision, then `?` if it isn't ready, or `!` if it has failed. */
const podsOf = (text: string): Pod[] =>
  (text.match(/\S+/g) ?? []).map(
    (word, at) =>
      ({
        metadata: { name: `db-${at}`, labels: { [revisionLabel]: word.slice(0, 3) } },
        status: {
          phase: word.endsWith('!') ? 'Failed' : 'Running',
          conditions: [{ type: 'Ready', status: word.length === 3 ? 'True' : 'False' }],
        },
      }) as unknown as Pod,
  );

function describeStep(step: Step): string {
  if (step.kind === 'create') return `create ${step.revision} db-${step.ordinal}`;
  return step.kind === 'delete' ? `delete ${step.why} ${step.pod.metadata.name}` : 'wait';
}

const parallel = { podManagementPolicy: 'Parallel' };
const partition = { updateStrategy: { rollingUpdate: { partition: 1 } } };

it.each<[string, object, string[]]>([
  ['', {}, ['create new db-0']],
  ['', parallel, ['create new db-0', 'create new db-1']],
  ['', partition, ['create old db-0']],
  ['', { ordinals: { start: 5 } }, ['create new db-5']],
  ['new?', {}, ['wait']],
  ['new?', parallel, ['create new db-1']],
  ['new', partition, ['create new db-1']],
  ['new new', {}, []],
  ['new! new', {}, ['delete ended db-0']],
  ['new new new new', {}, ['delete surplus db-3']],
  ['new new new? new', {}, ['delete surplus db-3']],
  ['new new new? new?', {}, []],
  ['new new new new', parallel, ['delete surplus db-3', 'delete surplus db-2']],
  ['old old', {}, ['delete old db-1']],
  ['old new?', {}, ['wait']],
  ['old new', {}, ['delete old db-0']],
  ['old new', partition, []],
  ['old old', { updateStrategy: { type: 'OnDelete' } }, []],
])('two replicas, with the pods "%s" and %j: %j', (pods, spec, expected) => {
  const set = { metadata: { name: 'db' }, spec: { replicas: 2, ...spec } } as StatefulSet;
  const steps = [...decideSteps(set, podsOf(pods), { current: 'old', update: 'new' }, 0)];
  expect(steps.filter(({ kind }) => kind !== 'repair').map(describeStep)).toEqual(expected);
});

const setOf = (spec: object) =>
  ({ metadata: { name: 'db' }, spec: { replicas: 2, ...spec } }) as StatefulSet;

it.each<[string, object]>([
  ['old old', { replicas: 2, readyReplicas: 2, availableReplicas: 2, currentReplicas: 2 }],
  [
    'old new?',
    { readyReplicas: 1, currentReplicas: 1, updatedReplicas: 1, currentRevision: 'old' },
  ],
  ['new? new', { updatedReplicas: 2, currentRevision: 'old' }],
  ['new', { replicas: 1, currentRevision: 'old' }],
  ['new new', { currentReplicas: 2, currentRevision: 'new', updateRevision: 'new' }],
])('the status of two replicas with the pods "%s" has %j', (pods, expected) => {
  const status = computeStatus(setOf({}), podsOf(pods), { current: 'old', update: 'new' }, 0);
  expect(status).toMatchObject(expected);
});

it.each([
  // whenDeleted, whenScaled, and the owners of the claims of db-1 and of the surplus db-2.
  ['Retain', 'Retain', [undefined, undefined]],
  ['Delete', 'Retain', ['db', 'db']],
  ['Retain', 'Delete', [undefined, 'db-2']],
  ['Delete', 'Delete', ['db', 'db-2']],
])('the retention policy %s, %s gives claims the owners %j', (whenDeleted, whenScaled, owners) => {
  const set = setOf({ persistentVolumeClaimRetentionPolicy: { whenDeleted, whenScaled } });
  const own = { apiVersion: 'apps/v1', kind: 'StatefulSet', name: 'db', uid: 'u' };
  const pods = podsOf('new new new').slice(1);
  expect(pods.map((pod) => decideClaimOwner(set, pod, own)?.name)).toEqual(owners);
});
