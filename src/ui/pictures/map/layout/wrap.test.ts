import { expect, it } from 'vitest';
import { quote } from '#scene/draw/map/layer.ts';
import { content } from '../testing/literals.ts';
import { heightOfTexts, lineHeight, measure, wrap, wrapFacts } from './wrap.ts';

it.each([
  ['iiii', 'tttt'],
  ['tttt', 'aaaa'],
  ['aaaa', 'AAAA'],
  ['AAAA', 'mmmm'],
  ['AAAA', '가나다라'],
])('%s is narrower than %s', (narrow, wide) => {
  expect(measure(narrow)).toBeLessThan(measure(wide));
  expect(measure(wide)).toBeLessThan(measure(wide, true));
});

it.each([
  // The text, another text that is exactly as wide as the room, and the lines.
  ['no free node', 'no free node', ['no free node']],
  ['no free node', 'no free', ['no free ', 'node']],
  ['a web-app', 'web-app', ['a ', 'web-app']],
  ['docker.io/nginx', 'docker.io/', ['docker.io/', 'nginx']],
  ['CrashLoopBackOff', 'CrashLoopB', ['CrashLoop', 'BackOff']],
  ['pods 10.244.2.0/24', '10.244.2.0/', ['pods ', '10.244.2.0/', '24']],
  ['node 192.168.1.101', 'node 192.', ['node ', '192.168.', '1.101']],
  ['nginx:1.27.3', 'nginx:1.27.', ['nginx:', '1.27.3']],
  ['aaaaa', 'aa', ['aa', 'aa', 'a']],
  ['ab', '', ['a', 'b']],
])('"%s", in the room of "%s", is %j', (text, room, lines) => {
  expect(wrap(text, measure(room))).toEqual(lines);
});

it.each([
  ['aa aa aa aa', {}, ['aa ', 'aa ', 'aa ', 'aa']],
  ['aa aa aa aa aa', {}, ['aa ', 'aa ', 'aa ', '…']],
  ['aaaa', {}, ['aaaa']],
  ['aaaa', { icon: 'volume' }, ['aaaa']],
  ['aaaa', { tone: 'title' }, ['aaa', 'a']],
] as const)('the fact "%s" with %j has the lines %j', (whole, look, lines) => {
  const texts = wrapFacts([quote(whole, look)], measure('aaaa'), content([], []).say);
  expect(texts).toMatchObject([{ whole, lines }]);
  expect(heightOfTexts(texts)).toBe(lines.length * lineHeight);
});
