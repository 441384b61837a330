// A property over the lessons' manifests, each with one slip: the help finds it, and never offers a
// wrong repair. `FIRST_SEED` picks another sample.
import { expect, it } from 'vitest';
import { parseYamlNodes, toValue } from '#lang/yaml/parse-yaml.ts';
import { checkAndRepair } from '#session/yaml/repair.ts';
import { checkYaml } from '#session/yaml/yaml-check.ts';
import { withRepair } from './tutor/repairs.ts';
import { allSlips, type Slipped } from './testing/slips.ts';

/** There are about 22,000 slips, which would take a minute. */
const stride = Number(process.env['SLIP_STRIDE'] ?? 17);
const seed = Number(process.env['FIRST_SEED'] ?? 1);

const valueOf = (text: string) =>
  JSON.stringify([...parseYamlNodes(text)].map((each) => toValue(each)));
const withLine = (text: string, line: number, other: string) =>
  text
    .split('\n')
    .with(line - 1, other)
    .join('\n');

const results = [...allSlips()]
  .filter((_, at) => at % stride === seed % stride)
  .flatMap((slipped) => {
    const [problem] = checkAndRepair(slipped.text, slipped.installed).problems;
    return problem === undefined ? [] : [{ ...slipped, problem, repair: problem.repair }];
  });

const nameOf = ({ name, line, slip }: Slipped) => `${name}:${line}: ${slip}`;

/** Whether a nearby line gives another valid object, at any indentation, and as a list item or not. */
function hasOtherRepair({ text, original, line, installed }: Slipped, errorLine: number): boolean {
  const isOther = (other: string) =>
    checkYaml(other, installed).problems.length === 0 && valueOf(other) !== valueOf(original);

  return text.split('\n').some((each, at) => {
    if ([line, errorLine].every((near) => Math.abs(at + 1 - near) > 4)) return false;

    const bare = each.trim();
    const forms = [
      bare,
      `- ${bare}`,
      bare.replace(/^- /, ''),
      bare.replace(/^-/, '- '),
      bare.replace(/: (.*)/, ': [$1]'),
    ];

    return [...new Set(forms)].some((content) =>
      Array.from({ length: 16 }, (_, level) => '  '.repeat(level) + content).some((other) =>
        isOther(withLine(text, at + 1, other)),
      ),
    );
  });
}

it('names the line of nine in ten slips', () => {
  const named = results.filter(({ line, problem, repair }) => (repair ?? problem).line === line);
  console.info(`${named.length} of ${results.length} slips are named by their line`);

  expect(results.length).toBeGreaterThan(500);
  expect(named.length / results.length).toBeGreaterThanOrEqual(0.9);
});

it('never offers a wrong repair', () => {
  const wrong = results.filter(
    ({ text, original, repair }) =>
      repair && valueOf(withRepair(text, repair)) !== valueOf(original),
  );

  expect(wrong.map(nameOf)).toEqual([]);
});

it('restores the original wherever only one repair is valid', () => {
  const missed = results.filter(
    (each) => each.repair === undefined && !hasOtherRepair(each, each.problem.line),
  );
  expect(missed.map(nameOf)).toEqual([]);
});
