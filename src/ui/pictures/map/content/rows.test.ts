import { describe, expect, it } from 'vitest';
import type { PodRecord } from '#scene/record/records.ts';
import { countCompletions, createRow, isStarting, rowsOf, type Row } from './rows.ts';
import { object, ownedBy, pod, service } from '../testing/literals.ts';

/** A row as `name ready/desired`, followed by each line's Services and endpoints. */
function outline({ kind, name, ready, desired, lines }: Row): string {
  const services = lines.map((line) => {
    const endpoints = line.isEmpty ? 'nothing' : [...line.endpoints].join(' ');
    return ` | ${line.services.map((each) => each.name).join('+')} -> ${endpoints}`;
  });

  return `${name || kind} ${ready}/${desired ?? '-'}${services.join('')}`;
}

const deployment = (name: string, wantedPods: number, fields = {}) => [
  object('Deployment', name, { wantedPods, revision: '1', ...fields }),
  object('ReplicaSet', `${name}-1`, { ...ownedBy('Deployment', name), revision: '1' }),
];
const podOf = (owner: string, name: string, app = owner) =>
  pod(name, 'w1', { ...ownedBy('ReplicaSet', `${owner}-1`), labels: { app } });

describe('rows', () => {
  it.each([
    ['0/6', 2, '2/6'],
    ['4/6', 1, '4/6'],
    ['1/1', 2, '1/1'],
  ])('counts a Job that reports %s, with %i finished pods, as %s', (summary, length, count) => {
    const pods = Array.from({ length }, (_, at) => pod(`p${at}`, 'w1', { mark: 'done' }));
    const row = createRow('workload', 'a', { object: object('Job', 'a', { summary }), pods });
    expect(countCompletions(row)).toBe(count);
  });

  it('gives a pod a stub only if an EndpointSlice lists it, whatever its own status says', () => {
    const rows = rowsOf(
      [podOf('web', 'a'), podOf('web', 'b')],
      [...deployment('web', 3), ...service('web', 'web', ['b'])],
    );
    expect(rows.map(outline)).toEqual(['web 2/3 | web -> pod:b']);
  });

  it('adds a canary below the older rows, with the Service that it shares', () => {
    const rows = rowsOf(
      [podOf('web', 'a'), podOf('db', 'b'), podOf('canary', 'c', 'web')],
      [
        ...deployment('web', 1),
        ...deployment('db', 1),
        ...deployment('canary', 1),
        ...service('web', 'web', ['a', 'c']),
      ],
    );
    expect(rows.map(outline)).toEqual([
      'web 1/1 | web -> pod:a',
      'db 1/1',
      'canary 1/1 | web -> pod:c',
    ]);
  });

  it('draws Services with the same endpoints as one line, and others apart', () => {
    const pods = [
      pod('a', 'w1', { labels: { app: 'a' } }),
      pod('b', 'w1', { labels: { app: 'b' } }),
    ];
    const objects = [
      ...service('one', 'a', ['a']),
      ...service('two', 'a', ['a']),
      ...service('three', 'b', ['b']),
    ];
    expect(rowsOf(pods, objects).map(outline)).toEqual([
      'unowned 2/- | one+two -> pod:a | three -> pod:b',
    ]);
  });

  it('keeps the Service of a workload without pods, and gives one that selects nothing its own row', () => {
    const objects = [
      ...deployment('web', 0, { selector: { app: 'web' } }),
      ...service('web', 'web', []),
      ...service('typo', 'wbe', []),
    ];
    expect(rowsOf([], objects).map(outline)).toEqual([
      'web 0/0 | web -> nothing',
      'typo 0/- | typo -> nothing',
    ]);
  });

  it('adds a workload below an older Service that selects nothing', () => {
    const objects = [
      ...deployment('web', 1),
      ...deployment('db', 1, { createdMs: 1 }),
      ...service('web', 'wbe', []),
    ];
    expect(rowsOf([], objects).map(({ kind, name }) => `${kind} ${name}`)).toEqual([
      'workload web',
      'service web',
      'workload db',
    ]);
  });

  it("doesn't join a Service to pods or endpoints of the same name in another namespace", () => {
    const elsewhere = service('web', 'web', ['a']).map((each) => ({ ...each, namespace: 'team' }));
    const rows = rowsOf([podOf('web', 'a')], [...deployment('web', 1), ...elsewhere]);
    expect(rows.map(({ lines }) => lines.map(({ endpoints }) => endpoints.size))).toEqual([
      [],
      [0],
    ]);
  });

  it('marks the pods of an earlier revision, but not those of a newer one', () => {
    const objects = [
      object('Deployment', 'web', { revision: '9' }),
      ...['8', '9', '10'].map((revision) =>
        object('ReplicaSet', revision, { ...ownedBy('Deployment', 'web'), revision }),
      ),
      object('StatefulSet', 'db', { revision: 'new' }),
    ];
    const pods = [
      ...['8', '9', '10'].map((name) => pod(name, 'w1', ownedBy('ReplicaSet', name))),
      ...['old', 'new'].map((name) =>
        pod(name, 'w1', {
          ...ownedBy('StatefulSet', 'db'),
          labels: { 'controller-revision-hash': name },
        }),
      ),
    ];
    expect(rowsOf(pods, objects).map(({ oldPods }) => [...oldPods])).toEqual([
      ['pod:8'],
      ['pod:old'],
    ]);
  });

  it("names a row after an owner that isn't a workload", () => {
    expect(rowsOf([pod('a', 'w1', ownedBy('Database', 'orders'))], []).map(outline)).toEqual([
      'orders 1/-',
    ]);
  });
});

describe('a Service without endpoints', () => {
  it.each<[string, PodRecord['mark'][], boolean, boolean]>([
    ['is no alarm before the first pod exists', [], false, true],
    ['is no alarm while the pods are created', ['pending', 'creating'], false, true],
    ['is no alarm while slow motion is yet to add a ready pod', ['ready', 'creating'], true, true],
    ['is an alarm if a pod is ready in the present', ['ready', 'creating'], false, false],
    ["is an alarm if a running pod isn't ready", ['running', 'creating'], true, false],
    ['is an alarm if a pod fails', ['failing', 'ready'], true, false],
  ])('%s', (_title, marks, isSlowMotion, expected) => {
    const pods = marks.map((mark) => pod(mark, 'w1', { mark }));
    const row = createRow('workload', 'web', { pods, desired: 2 });
    expect(isStarting(row, isSlowMotion)).toBe(expected);
  });
});
