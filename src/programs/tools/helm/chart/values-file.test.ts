import { expect, test } from 'vitest';
import { toJson } from '#lang/template/values.ts';
import { parseValues } from './values-file.ts';

test('the documents of a values file are merged, as in Helm 4.2', () => {
  const values = parseValues('---\n# none\n---\na: {b: 1, c: [1]}\n---\na: {c: [2]}\nd: on\n', '');
  expect(toJson(values)).toEqual({ a: { b: 1, c: [2] }, d: true });
});
