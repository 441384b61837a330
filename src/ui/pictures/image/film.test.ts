import { expect, test } from 'vitest';
import { animatedSvg } from './film.ts';

test('a text that first appeared on another box is still drawn in front of its box', () => {
  const frames = [
    ['<plain/>', '<follower/>'],
    ['<lit/>', '<leader/>'],
    ['<plain/>', '<leader/>'],
  ].map((all) => ({ shapes: all.map((markup) => ({ markup })), durationMs: 80 }));
  const svg = animatedSvg({ title: '', width: 1, height: 1, background: '#fff', frames });

  // Without animation, only the last frame is visible.
  const lastFrame = svg.replace(/<g [^>]*visibility="hidden">.*?<\/g>/g, '');
  expect(lastFrame.match(/<\w+\/>/g)).toEqual(['<plain/>', '<leader/>']);
});

test('characters that XML forbids are left out, and emoji stay', () => {
  const title = 'a\uffffb\ufffec\ud800d\u0001🙂';
  const frames = [{ shapes: [], durationMs: 80 }];
  expect(animatedSvg({ title, width: 1, height: 1, background: '#fff', frames })).toContain(
    'a b c d 🙂',
  );
});
