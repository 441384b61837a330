// A property over the lessons' manifests, each saved or pasted in some way: kubectl reads the same
// objects as from the clean file, or the help has a repair that restores them.
import { expect, it } from 'vitest';
import { textOfFile } from '#actions/file-text.ts';
import { cleanYaml } from '#actions/pasted/yaml.ts';
import { readDocuments } from '#lang/yaml/documents.ts';
import { YamlError } from '#lang/yaml/parse-yaml.ts';
import { checkAndRepair } from '#session/yaml/repair.ts';
import { checkYaml } from '#session/yaml/yaml-check.ts';
import { filesOf, folders } from './testing/folders.ts';
import { pastes } from './testing/pastes.ts';
import { definitionsIn, manifestsOf } from './testing/slips.ts';
import { withRepair } from './tutor/repairs.ts';

const all = new Map(
  [...folders.keys()].flatMap((id) =>
    manifestsOf(filesOf(id)).map(([file, text]) => [text, `${id}/${file}`] as const),
  ),
);
const installed = [...all.keys()].flatMap(definitionsIn);
const valid = [...all].filter(([text]) => checkYaml(text, installed).problems.length === 0);

function objectsIn(text: string): string {
  try {
    return JSON.stringify([...readDocuments(text)].filter((value) => value !== null));
  } catch (error) {
    if (error instanceof YamlError) return error.message;
    throw error;
  }
}

it('finds nothing in a clean manifest', () => {
  expect(valid.length).toBeGreaterThan(50);
  expect([...all].filter(([text]) => cleanYaml(text)).map(([, name]) => name)).toEqual([]);
});

it.each(Object.entries(pastes))('%s', (_, paste) => {
  const misread = valid.filter(([original]) => {
    const text = textOfFile(Buffer.from(paste(original)));
    if (objectsIn(text) === objectsIn(original)) return false;

    const repair = checkAndRepair(text, installed).problems[0]?.repair;
    return repair === undefined || objectsIn(withRepair(text, repair)) !== objectsIn(original);
  });

  expect(misread.map(([, name]) => name)).toEqual([]);
});
