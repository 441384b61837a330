// Tests which key of values.yaml stands for a field.
import { expect, it } from 'vitest';
import { lineInValues } from './values-lines.ts';

it.each([
  ['image: a\nreplicas: 1', 2],
  ['replicaCount: 1', 1],
  ['replicas: 1\nworker:\n  replicas: 1\napi:\n  replicas: 1', 5],
  ['worker:\n  replicas: 1', undefined],
  ['image: a', undefined],
  ['image: [', undefined],
])('in %j, the replicas of blog-api are on line %s', (text, line) =>
  expect(lineInValues(text, 'blog-api', ['spec', 'replicas'])).toBe(line),
);
