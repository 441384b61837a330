// `node scripts/run.mjs scripts/lint/count-texts.ts` lists the texts that have no Korean
// translation. With `--complete` (used before a release), it fails if there are any.
import { findTexts, withoutKorean } from './find-texts.ts';

const texts = findTexts();
const missing = withoutKorean(texts);
for (const { file, key } of missing) console.log(`${file}: ${key}`);
console.log(`${texts.length} typed texts, ${missing.length} without Korean`);
if (missing.length > 0 && process.argv.includes('--complete')) process.exitCode = 1;
