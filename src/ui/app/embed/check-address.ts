// Validates an embed's attributes. The full page ignores invalid parameters, but an author needs to
// know about them.
import { presetNames } from '#actions/run.ts';
import { mistakes } from '#scripted/texts.ts';
import { maxPageNodes } from '#session/run/opening.ts';
import { say } from '../../i18n/say.ts';
import type { Address } from '../../store/address/address.ts';
import { controlNames } from '../../store/address/embed-options.ts';

const choices: Readonly<Record<string, readonly string[]>> = {
  preset: presetNames,
  controls: [...controlNames, 'none'],
  start: ['view', 'tap', 'now'],
  theme: ['light', 'dark', 'auto'],
  demo: ['shown', 'hidden'],
  commands: ['shown', 'hidden'],
  view: ['apps', 'machines', 'timeline'],
};
const ranges = {
  nodes: [1, maxPageNodes],
  seed: [0, Number.MAX_SAFE_INTEGER],
  step: [0, Number.MAX_SAFE_INTEGER],
} as const;

/** The element sends the manifest from `src` as `yaml`. */
const names = { story: 'story', lesson: 'lesson', yaml: 'yaml/src', command: 'command' };

/** Describes the first invalid attribute, if there is one. The caller checks `except` itself. */
export function findAddressProblem(address: Address, except?: string): string | undefined {
  const query = new URLSearchParams(address.search);
  for (const [name, known] of Object.entries(choices)) {
    const value = query.get(name);
    if (value === null || name === except) continue;

    const words = name === 'controls' ? (value.toLowerCase().match(/[^\s,]+/g) ?? []) : [value];
    const bad = words.find((word) => !known.includes(word));
    if (bad !== undefined)
      return say(mistakes.notOneOf({ key: name, value: bad, known: known.join(', ') }));
  }

  for (const [name, [min, max]] of Object.entries(ranges)) {
    const value = query.get(name);
    if (value === null || (/^\d+$/.test(value) && Number(value) >= min && Number(value) <= max))
      continue;

    const sentence = max === Number.MAX_SAFE_INTEGER ? mistakes.notNumber : mistakes.notWhole;
    return say(sentence({ key: name, value, min, max }));
  }

  const [first, second] = (['story', 'lesson', 'yaml', 'command'] as const).filter(
    (name) => address[name] !== undefined,
  );
  if (second !== undefined && first !== 'yaml')
    return say(mistakes.combined({ first: first ?? '', second: names[second] }));
  return undefined;
}

/** @throws if the `moment` link can't be read. The full page would start a new cluster instead. */
export async function checkMoment({ hash }: Address): Promise<void> {
  if (!hash.startsWith('#run=')) return;

  const [{ decodeLink, trimLink }, { problemText }] = await Promise.all([
    import('#session/links/link.ts'),
    import('../../clusters/read-run.ts'),
  ]);
  const { value, problems } = decodeLink(trimLink(hash.slice('#run='.length)));
  if (value === undefined) throw new Error(`moment: ${problems.map(problemText).join(' ')}`);
}
