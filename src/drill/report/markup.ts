// Prints a report as JUnit XML or as a self-contained HTML file. All text is escaped, because names
// come from the user's files.
import type { Say } from './rows.ts';
import { assumedTexts, reportTexts } from './texts.ts';
import type { WordedReport, WordedRow } from './worded.ts';

const escape = (text: string): string =>
  text.replace(/[&<>"']/g, (sign) => `&#${sign.charCodeAt(0)};`).replace(/[^\P{Cc}\n\t]/gu, '');

/** The report as JUnit XML, with one test case for each row. */
export function printJunit({ results, assumptions }: WordedReport): string {
  const failures = results.filter(({ verdict }) => verdict === 'fails').length;
  const cases = results.map(
    ({ title, drill = 'baseline', verdict, badge, cause, facts, repair }) => {
      const text = escape(
        [
          cause,
          ...facts,
          ...(repair === undefined ? [] : [...repair.steps, repair.proof, repair.diff]),
        ].join('\n'),
      );
      const body =
        verdict === 'fails'
          ? `<failure message="${escape(`${badge}: ${cause}`)}">${text}</failure>`
          : `${verdict === 'not-judged' ? '<skipped/>' : ''}<system-out>${text}</system-out>`;

      return `    <testcase classname="drill.${drill}" name="${escape(title)}">${body}</testcase>\n`;
    },
  );
  const properties = Object.entries(assumptions).map(
    ([name, value]) => `      <property name="${escape(name)}" value="${escape(value)}"/>\n`,
  );

  return `<?xml version="1.0" encoding="UTF-8"?>
<testsuites>
  <testsuite name="terrarium drill" tests="${results.length}" failures="${failures}">
    <properties>
${properties.join('')}    </properties>
${cases.join('')}  </testsuite>
</testsuites>
`;
}

const style = `
:root { color-scheme: light dark; --soft: light-dark(#51605a, #a9b8b0); --line: light-dark(#dfe3da, #28332f) }
body { margin: 0; padding: 20px; display: flex; flex-wrap: wrap; gap: 20px; align-items: start; font: 15px/1.45 system-ui, sans-serif;
  background: light-dark(#f1f2ec, #0e1412); color: light-dark(#17211c, #eaf2ed); overflow-wrap: anywhere }
header, main { background: light-dark(#fff, #171f1c); border-radius: 16px; min-width: 0 }
header { flex: 1 1 280px; padding: 8px 24px } main { flex: 4 1 640px }
h1 { font-size: 22px } h2 { font-size: 14px; color: var(--soft) } small, .note { color: var(--soft); font-size: 14px }
dl div { display: flex; justify-content: space-between; gap: 16px; padding: 6px 0; border-bottom: 1px solid var(--line) }
dt { flex: none; max-width: 65% } dd { margin: 0; text-align: right; font-weight: 600 }
article { padding: 16px 20px } article + article { border-top: 1px solid var(--line) }
.row { display: flex; flex-wrap: wrap; align-items: center; gap: 8px 16px } .row div { flex: 1 1 300px } .row small { display: block }
.holds { --ink: light-dark(#17764a, #55c98d) } .warns { --ink: light-dark(#7d5600, #e6b64a) } .fails { --ink: light-dark(#b3361b, #ff9277) }
.not-judged { --ink: var(--soft) }
.badge { width: 110px; color: var(--ink); font-weight: 600 }
svg { width: 190px; height: 22px; border-radius: 5px; background: light-dark(#e1f2e7, #173728); fill: light-dark(#b3361b, #ff9277) }
a, summary { color: light-dark(#4a3fd0, #a89dff); font-weight: 600; cursor: pointer } details { margin-top: 6px }
pre { overflow: auto; padding: 12px; border-radius: 10px; background: light-dark(#f6f7f2, #1c2521); font-size: 13px }
pre span { color: var(--ink) }`;

const paragraphs = (texts: readonly string[], kind = ''): string =>
  texts.map((text) => `<p class="${kind}">${escape(text)}</p>`).join('');

function printDiff(diff: string): string {
  const kinds: Readonly<Record<string, string>> = { '+': 'holds', '-': 'fails' };
  const lines = diff
    .split('\n')
    .map((line) => `<span class="${kinds[line.charAt(0)] ?? ''}">${escape(line)}</span>`);

  return `<pre style="--ink:currentColor">${lines.join('\n')}</pre>`;
}

function printRow(
  { title, verdict, badge, cause, facts, losses, repair, link }: WordedRow,
  say: Say,
): string {
  const bars = losses.map(
    ({ from, width }) =>
      `<rect x="${from.toFixed(1)}%" width="${Math.max(1, width).toFixed(1)}%" height="100%"/>`,
  );
  const offer = repair === undefined ? '' : paragraphs([repair.proof]) + printDiff(repair.diff);
  const summary = repair?.steps.join('; ') ?? say(reportTexts.details());
  return `<article class="${verdict}"><div class="row"><div><b>${escape(title)}</b><small>${escape(cause)}</small></div>
<svg aria-hidden="true">${bars.join('')}</svg><span class="badge">${escape(badge)}</span>
${link === undefined ? '' : `<a href="${escape(link)}">${escape(say(reportTexts.watch()))}</a>`}</div>
${facts.length === 0 && offer === '' ? '' : `<details><summary>${escape(summary)}</summary>${paragraphs(facts)}${offer}</details>`}</article>\n`;
}

/**
 * The report as one HTML file. `page` is the URL of the page that its links open, and `language`
 * the language of `say`, such as `en`.
 */
export function printHtml(
  report: WordedReport,
  say: Say,
  { page, language }: { readonly page: string; readonly language: string },
): string {
  const { title, about, summary, assumptions, notes, results } = report;
  const assumed = Object.entries(assumptions).map(
    ([name, value]) => `<div><dt>${escape(name)}</dt><dd>${escape(value)}</dd></div>`,
  );

  return `<!doctype html>
<html lang="${escape(language)}"><meta charset="utf-8"><meta name="viewport" content="width=device-width, initial-scale=1">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'">
<title>${escape(title)}</title><style>${style}</style>
<header><h1>${escape(title)}</h1><p><b>${escape(summary)}</b></p>${paragraphs([about])}
<h2>${escape(say(assumedTexts.title()))}</h2><dl>${assumed.join('')}</dl>
${paragraphs([...notes, say(reportTexts.links({ page }))], 'note')}</header>
<main>${results.map((row) => printRow(row, say)).join('')}</main></html>
`;
}
