// Tests typed texts, from declaration to rendered output.
import { expect, it } from 'vitest';
import { addCatalog } from './catalogs.ts';
import { defineText, type Sentence } from './text.ts';
import { formatText, joinSentences } from './formats.ts';
import { withParticle } from './render-text.ts';

const say = ({ text, params }: Sentence, language: string) => formatText(text!, params, language);

const lost = defineText('test.lost', {
  one: '{{node}} lost a pod.',
  other: '{{node}} lost {{count, word}} pods.',
});
addCatalog('ko', {
  'test.lost': '{{node, 이}} 파드 {{count}}개를 잃었어요.',
  'test.machines': { zero: '없음', one: '하나뿐', other: '{{count}}대' },
});

it('fills in parameters, formats them and chooses by the count', () => {
  expect(say(lost({ node: 'w1', count: 1 }), 'en')).toBe('w1 lost a pod.');
  expect(say(lost({ node: 'w2', count: 3 }), 'en')).toBe('w2 lost three pods.');
  expect(say(lost({ node: 'w2', count: 3 }), 'ko')).toBe('w2가 파드 3개를 잃었어요.');
});

it('gives each number the noun that fits it', () => {
  const retries = defineText('retries', '{{a, failed pod|failed pods}}, {{b, retry|retries}}');
  expect(say(retries({ a: 1, b: 0 }), 'en')).toBe('1 failed pod, 0 retries');
  expect(say(retries({ a: 11, b: 1 }), 'en')).toBe('11 failed pods, 1 retry');
});

it('puts an article before a role, but not before a proper name', () => {
  const calls = defineText('calls', '{{a, part, The}} calls {{b, part, the}}.');
  expect(say(calls({ a: 'kubectl', b: 'kube-apiserver' }), 'en')).toBe(
    'kubectl calls the API server.',
  );
  expect(say(calls({ a: 'kubelet', b: 'traefik' }), 'en')).toBe('The kubelet calls traefik.');
});

it.each([
  ['web-7crv9', 'One web pod'],
  ['my-web-7crv9, my-web-q8ngp', '2 my-web pods'],
  ['web-7crv9, cart-q8ngp', '2 pods'],
  ['web-7crv9, web-q8ngp, +4', '6 pods'],
  ['web-7crv9, +2', '3 pods'],
  ['db-0, db-1', 'db-0 and db-1'],
  ['web-7crv9, Service web', 'web-7crv9 and Service web'],
])('calls the pods %s "%s"', (names, words) => {
  expect(formatText({ en: '{{names, Pods}}' }, { names }, 'en')).toBe(words);
});

it('falls back to English, with English formats', () => {
  const joined = defineText('joined', '{{nodes, and}} joined.');
  expect(say(joined({ nodes: 'w1, w2' }), 'ko')).toBe('w1 and w2 joined.');
});

it('chooses a Korean text by its count', () => {
  const machines = defineText('test.machines', '{{count}}');
  expect([0, 1, 3].map((count) => say(machines({ count }), 'ko'))).toEqual([
    '없음',
    '하나뿐',
    '3대',
  ]);
});

it('translates each part of a joined sentence, with its own parameters', () => {
  const waits = defineText('test.waits', 'The pods of {{node, and}} wait');
  const parts = [lost({ node: 'w1', count: 1 }), lost({ node: 'w2', count: 2 })];
  expect(say(joinSentences(parts), 'ko')).toBe(
    'w1이 파드 1개를 잃었어요. w2가 파드 2개를 잃었어요.',
  );

  const clauses = joinSentences([waits({ node: 'w1, w2' }), waits({ node: 'w3' })], '; ', '.');
  expect(say(clauses, 'en')).toBe('The pods of w1 and w2 wait; the pods of w3 wait.');
  expect(say(clauses, 'ko')).toBe('The pods of w1 and w2 wait. The pods of w3 wait.');
});

it('does not read placeholders in a parameter', () => {
  expect(say(lost({ node: '{{count}}', count: 1 }), 'en')).toBe('{{count}} lost a pod.');
});

it('does not compile with a misspelt or missing parameter', () => {
  // @ts-expect-error The parameter is called `node`.
  lost({ nod: 'w1', count: 1 });
  // @ts-expect-error The count is missing.
  lost({ node: 'w1' });

  const slip = defineText('slip', { en: '{{service}}', extraParams: ['kind'] });
  // @ts-expect-error A translation may use the kind.
  slip({ service: 'web' });
});

it.each([
  ['web.shop:80', 'web.shop:80으로'],
  ['nginx:1.27', 'nginx:1.27로'],
  ['--replicas=3', '--replicas=3으로'],
  ['v1.36', 'v1.36으로'],
  ['w3', 'w3로'],
])('reads the number in %s as a Korean reader does', (name, expected) => {
  expect(withParticle(name, '으로')).toBe(expected);
});
