// Tests the stages of a story with handwritten effects.
import { describe, expect, it } from 'vitest';
import { verbatim } from '#text/text.ts';
import type { ApiObject } from '#api/meta/object.ts';
import type { TraceEvent } from '#kernel/world.ts';
import type { Effect, Write } from '../../judge/effects/effect.ts';
import { Silences } from '../../judge/attribution/silences.ts';
import { defineExplainer, objectsOf, type Explainer } from './explainer.ts';
import { explainers } from './explainers/explainers.ts';
import { Narrator } from './narrator.ts';
import { findBurst } from './outline.ts';
import { patienceMs } from './pending.ts';
import { say } from './testing/words.ts';
import { FaultLog } from '../../record/fault-log.ts';
import { Suspects } from '../../judge/attribution/suspects.ts';

const place = { machine: 'm1', process: 'operator' };
const traced = (id: number, machine: string, data: object) =>
  ({ id, atMs: 0, machine, process: '', cause: 0, data }) as TraceEvent;
const objectOf = (kind: string, name: string, rest: object = {}) =>
  ({ apiVersion: 'v1', kind, metadata: { name, namespace: 'a' }, ...rest }) as ApiObject;

function write(atMs: number, object: ApiObject, before?: ApiObject): Effect<'write'> {
  const data: Write = {
    type: 'write',
    action: before ? 'update' : 'create',
    key: '',
    revision: 1,
    before,
    object,
    isGone: false,
    subresource: '',
    arrival: 0,
    server: 'm1',
  };

  return {
    event: 10 + atMs,
    atMs,
    actor: 'operator',
    place,
    object: `${object.kind}/a/${object.metadata.name}`,
    data,
  };
}

describe('a burst', () => {
  const burstOf = (...times: number[]) =>
    findBurst(
      times.map((atMs) => ({ atMs })),
      0,
    );
  it('ends at a pause', () => expect(burstOf(0, 200, 450)).toEqual({ end: 2, settledMs: 450 }));
  it('ends after a second without one', () =>
    expect(burstOf(0, 200, 400, 600, 800, 1000)).toEqual({ end: 5, settledMs: 1000 }));
});

describe('the narrator', () => {
  const effects = ['a', 'b', 'c', 'd'].map((name, at) => write(at, objectOf('Widget', name)));
  effects.push(write(900, objectOf('Widget', 'e')));

  function tell(own: readonly Explainer[], nowMs: number) {
    const root = traced(1, 'laptop', { type: 'shell.line', line: 'anything' });
    const at = () => expect.unreachable();
    const story = new Narrator(
      { root, effects, isIncomplete: false },
      { explainers: own, at, causeOf: () => 0, isFirstCreation: true },
    ).tell(nowMs);

    return { ...story, sentences: story.steps.map(({ sentence }) => say('en', sentence)) };
  }

  const counting = defineExplainer({
    name: 'widgets',
    on: ['write'],
    beat: 'controllers',
    explain: (group) => [
      { sentence: verbatim(`${objectsOf(group).count} widgets`), closeUp: undefined },
    ],
  });

  it('tells nothing until the burst has settled', () =>
    expect(tell([counting], 252).steps).toEqual([]));

  it('tells siblings together, and does not repeat a mechanism', () => {
    expect(tell([counting], 253).sentences).toEqual(['4 widgets']);
    expect(tell([counting], 2000).steps).toEqual(tell([counting], 253).steps);
  });

  it('explains the writes of an unknown controller as changes', () => {
    const { sentences, steps } = tell(explainers, 2000);
    expect(sentences).toEqual(['The operator creates Widget a, b and 2 more.']);
    expect(steps[0]?.closeUp?.name).toBe('change');
  });

  it('falls back to a change when an explainer throws, and reports that', () => {
    const explain = () => {
      throw new Error('bug');
    };

    expect(tell([{ ...counting, explain }], 300)).toMatchObject({
      sentences: ['The operator creates Widget a.'],
      errors: ['widgets: Error: bug'],
    });
  });
});

it('gives every explainer its own name', () =>
  expect(new Set(explainers.map(({ name }) => name)).size).toBe(explainers.length));

it('links a silent node to the fault on that node, not to the latest fault', () => {
  const faults = new FaultLog();
  const store = { records: () => [] };
  const silences = new Silences(store, faults, new Suspects(store, faults));
  faults.apply(1, 0, { kind: 'power', machine: 'w1', isActive: true });
  faults.apply(2, 0, { kind: 'frozen', machine: 'w2', name: 'kubelet', isActive: true });
  faults.apply(3, 0, { kind: 'frozen', machine: 'w2', name: 'nginx/web', isActive: true });

  const rootOf = (node: string) =>
    silences.ofNode({
      event: 9,
      atMs: 0,
      actor: '',
      place,
      data: { type: 'controller.node-silent', node },
    });
  expect(['w1', 'w2', 'w3'].map(rootOf)).toEqual([1, 2, 0]);
});

it('waits for a ready pod until its liveness probe could have failed', () => {
  const status = { conditions: [{ type: 'Ready', status: 'True' }] };
  const podWith = (container: object) =>
    objectOf('Pod', 'web', { status, spec: { restartPolicy: 'Always', containers: [container] } });
  expect(patienceMs(podWith({}))).toBe(3000);
  expect(patienceMs(podWith({ livenessProbe: { initialDelaySeconds: 7, periodSeconds: 4 } }))).toBe(
    64_000,
  );
});
