// Tests that a translated page has no text node that React would have to find again.
import { renderToStaticMarkup } from 'react-dom/server';
import { afterEach, expect, test } from 'vitest';
import { Fragment, jsx, jsxs, setWrapsText } from './jsx-runtime.ts';

const icon = jsx('i', {});
const html = (tag: 'p' | 'option', ...children: unknown[]) =>
  renderToStaticMarkup(jsxs(tag, { children })).replaceAll(/ style=".*?"/g, '');

afterEach(() => setWrapsText(false));

test('an untranslated page only has its code marked', () => {
  expect(html('p', 'Run ', jsx('code', { children: 'ls' }))).toBe(
    '<p>Run <code translate="no">ls</code></p>',
  );
});

test.each([
  ['beside an element', () => ['3 pods']],
  ['in several parts', () => [3, ' pods', '']],
  ['in a list', () => [['3 pods']]],
  ['in a fragment', () => [jsx(Fragment, { children: '3 pods' })]],
  ['that a component returns', () => [jsx(() => '3 pods', {})]],
])('text %s gets an element of its own', (_, children) => {
  setWrapsText(true);
  expect(html('p', icon, ...children())).toBe('<p><i></i><span>3 pods</span></p>');
});

test('an option keeps its plain text', () => {
  setWrapsText(true);
  expect(html('option', 3, ' pods')).toBe('<option>3 pods</option>');
});
