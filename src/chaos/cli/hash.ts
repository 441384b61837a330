// `hash.ts PRESET SEED UNTIL_MS` prints the hash of a run's history up to a given time. The run
// applies one Deployment and loses one worker. e2e/determinism.spec.ts plays the same run in
// Chromium, and the two hashes must be equal.
import { openCluster } from '#session/open-cluster.ts';
import type { FromSession } from '#session/protocol.ts';
import type { Run } from '#actions/run.ts';
import { Session } from '#session/session.ts';
import { sampleRun } from './sample-run.ts';

export function hashOf(run: Run, untilMs: number): string {
  let hash = '';
  const send = (message: FromSession) => {
    if (message.kind === 'answer') hash = String(message.answer);
    if (message.kind === 'crashed') throw new Error(message.message);
  };

  const session = new Session({ open: openCluster, send, realMs: () => 0 });
  session.receive({
    kind: 'control',
    control: { control: 'start', run, untilMs, playing: false, speed: 1 },
  });
  while (session.busy) session.advance();
  session.receive({ kind: 'query', id: 1, query: { query: 'hash' } });
  return hash;
}

const [preset = 'default', seed = '1', untilMs = '600000'] = process.argv.slice(2);
console.log(hashOf(sampleRun(preset as Run['preset'], Number(seed)), Number(untilMs)));
