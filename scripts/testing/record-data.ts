// `npm run update:fixtures [WORD]` records the clusters used to test rules, layouts and blame. With
// WORD, it records only those whose name contains it (decision 720).
import { recordDrill } from '#drill/testing/record-drill.ts';
import { blamedPairs, recordingPathOf } from '#drill/testing/recorded-drill.ts';
import { recordApplication, type SituationName } from '#scene/apps/testing/recorded.ts';
import { situations } from '#scene/apps/testing/situations.ts';
import { writeRecording } from '#test/testing/recorded-data.ts';

const word = process.argv[2] ?? '';

for (const name of Object.keys(situations) as SituationName[]) {
  if (!name.includes(word)) continue;

  const { live } = situations[name]();
  recordApplication(name, live);
  console.log(`recorded: ${name}`);
}

for (const pair of blamedPairs) {
  if (!pair.name.includes(word)) continue;
  writeRecording(recordingPathOf(pair), recordDrill(pair));
  console.log(`recorded: ${pair.name}`);
}
