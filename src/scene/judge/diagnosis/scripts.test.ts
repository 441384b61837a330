// Plays each script in `testdata/scripts`, whose first line says what is right, and compares all that
// it prints with the `.out` file beside it. `vitest -u` rewrites those files; read them afterward.
import { readdirSync, readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { playScript } from './testing/play-script.ts';

const folder = `${import.meta.dirname}/testdata/scripts`;
const scripts = readdirSync(folder).filter((name) => name.endsWith('.txt'));

it.each(scripts)('%s', async (name) => {
  // Generated names and client ports change with any change to the simulation.
  const output = [...playScript(readFileSync(`${folder}/${name}`, 'utf8'))]
    .join('')
    .replace(/-[\da-z]{8,10}-[\da-z]{5}\b/g, '-…')
    .replace(/[\d.]+:\d{5}\b/g, '…');

  await expect(output).toMatchFileSnapshot(`${folder}/${name.replace(/txt$/, 'out')}`);
});
