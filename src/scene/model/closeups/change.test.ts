import { expect, it } from 'vitest';
import { diffFields } from './change.ts';

const diff = (before: unknown[], after: unknown[]) =>
  diffFields({ list: before }, { list: after })
    .slice(1)
    .map(({ sign, text }) => `${sign || ' '}${text}`);
const web = { name: 'web', image: 'nginx' };

it('shows an item that was inserted at the front as one addition', () => {
  expect(diff([web], [{ name: 'cache', image: 'redis' }, web])).toEqual([
    '+  - name: cache',
    '+    image: redis',
  ]);
  expect(diff([{ key: 'a' }], [{ key: 'b' }, { key: 'a' }])).toEqual(['+  - key: b']);
});

it('shows the removal of the first item, and nothing of the others', () => {
  expect(diff([{ key: 'a' }, { key: 'b' }], [{ key: 'b' }])).toEqual(['-  - key: a']);
});

it('names the item whose field changed', () => {
  expect(diff([web], [{ ...web, image: 'httpd' }])).toEqual([
    '   - name: web',
    '-    image: nginx',
    '+    image: httpd',
  ]);
});

it('compares items without a name in order', () => {
  expect(diff([{ port: 1, to: 2 }], [{ port: 1, to: 3 }])).toEqual([
    '   - port: 1',
    '-    to: 2',
    '+    to: 3',
  ]);
});

it('shows a long text from just before its change', () => {
  const file = (name: string) => ({ file: `${'# a long header\n'.repeat(6)}clusterName: ${name}` });
  expect(diffFields(file('old'), file('new')).map(({ text }) => text)).toEqual([
    'file: … clusterName: old',
    'file: … clusterName: new',
  ]);
});

it('shows only the line of a file that has changed', () => {
  const file = (mode: string) => ({
    file: `${'kind: Configuration\n'.repeat(6)}mode: ${mode}\nport: 1`,
  });
  expect(diffFields(file('iptables'), file('nftables')).map(({ text }) => text)).toEqual([
    'file: … mode: iptables',
    'file: … mode: nftables',
  ]);
});
