import { expect, it } from 'vitest';
import { namespaceId, noFocus, type Focus } from '#scene/draw/map/focus.ts';
import type { MapContent } from './content.ts';
import { createRow } from './rows.ts';
import { sectionsOf, sharedPrefix } from './sections.ts';
import { content, pod } from '../testing/literals.ts';

it.each([
  [['album-web', 'album-db'], 'album-'],
  [['my-album-web', 'my-album-db', 'my-cache'], 'my-'],
  [['my-album-web', 'my-album-db'], 'my-album-'],
  [['album-web', 'albums-db'], ''],
  [['album-web'], ''],
])('%j share the prefix "%s"', (names, prefix) => {
  expect(sharedPrefix(names)).toBe(prefix);
});

/** Rows from words such as `shop/web`. A row is failing if its word ends with `!`. */
const rowsOf = (text: string) =>
  text.split(' ').map((id) => {
    const [namespace = '', name = ''] = id.split('/');
    const fields = { namespace, name, pods: [pod(name, 'w1')], hasProblem: id.endsWith('!') };
    return createRow('workload', id, fields);
  });

/** Each section as `heading: rows`, with those that are folded into the heading in brackets. */
function outline(text: string, fields: Partial<MapContent>, fit: object): string {
  const asked = content([], rowsOf(text), {
    leadingNamespaces: text.includes('a/') ? ['a'] : undefined,
    ...fields,
  });
  const sections = sectionsOf(asked, {
    areExtrasFolded: false,
    side: 200,
    ...fit,
  });

  const lines = sections.map(({ heading, rows, foldedRows }) => [
    ...(heading === undefined ? [] : [`${heading.name}:`]),
    ...rows.map(({ name, kind }) => name || kind),
    ...foldedRows.map(({ name }) => `[${name}]`),
  ]);

  return lines.flat().join(' ');
}

const focused = (fields: Partial<Focus>) => ({ focus: { ...noFocus, ...fields } });
const tight = { areExtrasFolded: true };
const system = [namespaceId('kube-system')];

it.each<[string, Partial<MapContent>, object, string]>([
  ['kube-system/dns! traefik/lb b/web a/db', {}, {}, 'b: web a: db traefik: lb kube-system: dns!'],
  ['traefik/lb', { reservesRow: true }, {}, 'reserved traefik: lb'],
  ['kube-system/dns', {}, {}, ''],
  ['kube-system/dns', {}, tight, ''],
  ['kube-system/dns', { involvedPods: new Set(['pod:dns']) }, {}, 'kube-system: dns'],
  ['kube-system/dns', focused({ subject: system }), {}, 'kube-system: dns'],
  ['shop/web traefik/lb', {}, tight, 'shop: web traefik: [lb]'],
  ['shop/web a/db', {}, {}, 'shop: web a: db'],
  ['shop/web shop/cart! a/db', {}, tight, 'shop: [web] [cart!] a: db'],
  ['traefik/lb! a/db', {}, tight, 'a: db traefik: lb!'],
  ['shop/web shop/cart a/db', focused({ subject: ['shop/web'] }), tight, 'shop: web cart a: db'],
  ['a/web a/db!', focused({ folded: [namespaceId('a')] }), {}, 'a: [web] [db!]'],
  ['default/web', {}, {}, 'default: web'],
  ['default/web a/db', focused({ only: ['workers'] }), {}, 'web a: db'],
])('the sections of "%s" (%#)', (rows, fields, fit, expected) => {
  expect(outline(rows, fields, fit)).toBe(expected);
});

it.each([
  [200, ''],
  [100, 'album-'],
])('with %i pixels for names, "%s" is left out', (side, prefix) => {
  const asked = content([], rowsOf('a/album-web a/album-db'));
  expect(sectionsOf(asked, { areExtrasFolded: false, side })).toMatchObject([
    { prefix, heading: { ready: 2, desired: 2 } },
  ]);
});
