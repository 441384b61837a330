// Tests the sanitizer of the Browser panel by itself. It runs in a browser, because its result
// depends on a real HTML parser.
import { expect, test } from '@playwright/test';
import { buildSync } from 'esbuild';

const cases = [
  ['<a href="https://evil.example/">a</a><a href="/b">b</a>', '<a>a</a><a>b</a>'],
  ['<a href="javascript:alert(1)" ping="//evil.example">a</a>', '<a>a</a>'],
  ['<img src="https://evil.example/a.png"><img src="//evil.example/b.png">', '<img><img>'],
  ['<img srcset="https://evil.example/a.png 2x" onerror="alert(1)">', '<img>'],
  ['<input type="image" src="https://evil.example/?data:image/">', '<input type="image">'],
  ['<p>a</p><link rel="preconnect" href="https://evil.example">', '<p>a</p>'],
  ['<p>a</p><meta http-equiv="refresh" content="0;https://evil.example">', '<p>a</p>'],
  ['<p>a</p><script>alert(1)</script><iframe src="//evil.example"></iframe>', '<p>a</p>'],
  ['<form action="https://evil.example"><button>a</button></form>', '<button>a</button>'],
  ['<img src="data:image/png;base64,AA" alt="a">', '<img src="data:image/png;base64,AA" alt="a">'],
] as const;

test('a served page keeps its content, and nothing that can reach the network', async ({
  page,
}) => {
  const { outputFiles } = buildSync({
    entryPoints: ['src/ui/panels/browser/sanitize-html.ts'],
    bundle: true,
    globalName: 'sanitizer',
    write: false,
  });
  await page.addScriptTag({ content: outputFiles.map(({ text }) => text).join('') });

  for (const [html, body] of cases) {
    const clean = await page.evaluate<string>(`sanitizer.sanitizeHtml(${JSON.stringify(html)})`);
    expect.soft(clean).toContain(`<html><head></head><body>${body}</body></html>`);
    expect.soft(clean).toContain("default-src 'none'");
  }
});
