// Tests that a repair changes only the relevant lines of a file.
import { expect, it } from 'vitest';
import { objectsIn } from '#scene/draw/apps/manifest-lines.ts';
import type { Edit } from '#scene/judge/diagnosis/problem.ts';
import { writeEdits } from './write-edits.ts';
import { withValue } from '#scene/model/relations.ts';

const object = 'Deployment/default/web';
const head = 'kind: Deployment\nmetadata: {name: web}\n';
const set = (path: string, value: unknown): Edit => ({ object, field: path.split('.'), value });

function write(text: string, edit: Edit) {
  const objects = objectsIn(text).map(({ value }) =>
    withValue(value, ['metadata', 'namespace'], 'default'),
  );

  return writeEdits([edit], [{ name: 'web.yaml', text }], objects)[0];
}

it.each([
  [
    'a value',
    'spec:\n  replicas: 1 # few\n',
    set('spec.replicas', 2),
    'spec:\n  replicas: 2 # few\n',
  ],
  [
    'a first field',
    'spec:\n    template: {}\n',
    set('spec.replicas', 2),
    'spec:\n    replicas: 2\n    template: {}\n',
  ],
  [
    'a block',
    'spec:\n  a:\n    b: 1\n  # next\n  c: 1\n',
    set('spec.a', { d: 2 }),
    'spec:\n  a:\n    d: 2\n  # next\n  c: 1\n',
  ],
  [
    'an empty field',
    'spec:\n  a:\n  c: 1\n',
    set('spec.a.b', 2),
    'spec:\n  a:\n    b: 2\n  c: 1\n',
  ],
  [
    'an item',
    'spec:\n  l:\n  - a: |\n      x\n\n  - a: 2\n',
    set('spec.l.0.b.c', 3),
    'spec:\n  l:\n  - a: |\n      x\n    b:\n      c: 3\n\n  - a: 2\n',
  ],
  [
    'a flow mapping',
    'spec: {l: [{a: 1}]}\n',
    set('spec.l.0.b', { c: 3 }),
    'spec: {l: [{"b": {"c": 3}, a: 1}]}\n',
  ],
  [
    'Windows',
    'spec:\r\n  a:\r\n    b: 1\r\n',
    set('spec.a.c', 2),
    'spec:\r\n  a:\r\n    b: 1\r\n    c: 2\r\n',
  ],
])('writes %s', (_name, before, edit, after) => {
  expect(write(head + before, edit)).toMatchObject({ name: 'web.yaml', text: head + after });
});

it('adds an object behind its workload', () => {
  const secret = '---\nstringData: {password: hunter2}\nkind: Secret\nmetadata: {name: db}\n';
  const change = write(head + secret, {
    object,
    add: { apiVersion: 'v1', kind: 'Budget', metadata: { name: 'web', namespace: 'default' } },
  });
  expect(change?.text).toBe(
    `${head}---\napiVersion: v1\nkind: Budget\nmetadata:\n  name: web\n${secret}`,
  );
});

it('prints the object where an alias would change another field too', () => {
  const change = write(`${head}spec:\n  a: &same\n    b: 1\n  c: *same\n`, set('spec.c.b', 2));
  expect(change).toMatchObject({ name: 'deployment-web.yaml' });
});
