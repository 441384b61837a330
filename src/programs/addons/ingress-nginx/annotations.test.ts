import { expect, it } from 'vitest';
import { admitsClient, choosesCanary } from './annotations.ts';

const prefixed = (annotations: Readonly<Record<string, string>>) =>
  Object.fromEntries(
    Object.entries(annotations).map(([name, value]) => [
      `nginx.ingress.kubernetes.io/${name}`,
      value,
    ]),
  );

it.each([
  [{}, {}, 0],
  [{ 'canary-weight': '30' }, {}, 30],
  [{ 'canary-weight': '30', 'canary-by-header': 'Try' }, { try: 'never' }, 0],
  [{ 'canary-weight': '30', 'canary-by-header': 'Try' }, { try: 'maybe' }, 30],
  [{ 'canary-by-header': 'Try', 'canary-by-header-value': 'yes' }, { try: 'yes' }, 100],
  [{ 'canary-by-header': 'Try', 'canary-by-header-value': 'yes' }, { try: 'always' }, 0],
  [{ 'canary-by-cookie': 'try' }, { cookie: 'a=b; try=always' }, 100],
  [
    { 'canary-by-cookie': 'try', 'canary-by-header': 'Try' },
    { cookie: 'try=always', try: 'never' },
    0,
  ],
])('a canary with %j gets, of requests with %j, %i in 100', (annotations, headers, share) => {
  const draws = Array.from({ length: 100 }, (_, drawn) => drawn);
  expect(
    draws.filter((drawn) => choosesCanary(prefixed(annotations), headers, () => drawn)),
  ).toHaveLength(share);
});

it.each([
  [{}, true],
  [{ 'allowlist-source-range': '10.0.0.0/24, 10.1.2.3' }, true],
  [{ 'allowlist-source-range': '10.0.0.0/24' }, false],
  [{ 'denylist-source-range': '10.0.0.0/8' }, false],
])('%j admits 10.1.2.3: %s', (annotations, isAdmitted) =>
  expect(admitsClient(prefixed(annotations), '10.1.2.3')).toBe(isAdmitted),
);
