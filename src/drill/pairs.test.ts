// Tests that each flawed application fails its drill for the right reason, and that its fixed
// version passes. `test:cluster` runs the first pair, `test:long` all. blame.test.ts checks
// the cause of each.
import { describe, expect, it } from 'vitest';
import { ownManifest, publishedManifest, triesPublished } from '#test/testing/applications.ts';
import { holds, type Report } from './campaign.ts';
import { causesOf, computeVerdict } from './outcome.ts';
import { writeEdits } from './report/diff.ts';
import { drillHere } from './testing/drill-here.ts';
import { pairs } from './testing/pairs.ts';

const isLong = process.env['LONG_TESTS'] === '1';
const longMs = 30 * 60_000;

const failuresOf = ({ results }: Report) =>
  results.flatMap(({ shown, ...rest }) =>
    shown !== undefined && computeVerdict(shown, 0) === 'fails' ? [{ ...rest, shown }] : [],
  );

it.each(pairs.slice(0, isLong ? undefined : 1))(
  '$name',
  async ({ careless, careful, drill, preset, cause, repair }) => {
    const failures = failuresOf(await drillHere(careless, { only: [drill] }, preset));
    expect([...new Set(failures.map(({ shown }) => causesOf(shown)[0]?.name))]).toEqual([cause]);
    for (const { offer } of failures) {
      const steps = offer?.steps.map(({ key }) => key);
      expect(steps).toEqual(
        repair === undefined ? undefined : expect.arrayContaining([`repair.${repair}`]),
      );
    }

    const twin = await drillHere(careful, { only: [drill] }, preset);
    expect(twin.results).not.toEqual([]);
    expect(holds(twin)).toBe(true);
  },
);

describe.runIf(isLong)('in full', { timeout: longMs }, () => {
  it('a careful application holds in every drill, on three seeds', async () => {
    const report = await drillHere(pairs[0]?.careful ?? [], { seeds: 3 });
    expect([report.survey.troubles, failuresOf(report)]).toEqual([[], []]);
  });

  const published = [
    'guestbook',
    'online-boutique',
    'podinfo',
    'sock-shop',
    'voting-app',
    'wordpress',
    'zookeeper',
    'ingress-nginx',
    'metallb',
    'metrics-server',
  ];
  const applications = [
    ...['ticket-shop', 'voting-app', 'zookeeper'].map((name) => ({ name, read: ownManifest })),
    ...(triesPublished ? published : []).map((name) => ({ name, read: publishedManifest })),
  ];
  // An application takes minutes, so `test:long` drills the next few each day.
  const first = Number(process.env['FIRST_APP'] ?? 0);
  const count = Number(process.env['DRILL_APPS'] ?? applications.length);
  const sample = applications.filter((_, at) => (at + first) % applications.length < count);
  it.each(sample)(
    '$name works, each failure has a cause, and each repair fits its file',
    async ({ name, read }) => {
      const text = read(name);
      const report = await drillHere(text);
      const { objects } = report.plan.subject;
      expect(report.survey).toMatchObject({ refusal: undefined, troubles: [] });
      for (const { shown, offer } of failuresOf(report)) {
        expect(causesOf(shown)[0]?.name).not.toMatch(/unexplained|no-pod/);
        if (offer === undefined) continue;
        expect(writeEdits(offer.edits, [{ name, text }], objects)).toMatchObject([
          { name, isPrinted: false },
        ]);
      }
    },
  );
});
