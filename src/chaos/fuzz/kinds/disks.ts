// Fuzzes state files with full disks, truncation and corruption. Every accepted line must be in the
// file, complete and in order.
import { mkdtempSync, readFileSync, rmSync, truncateSync, writeFileSync, writeSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { RecordedInput } from '#actions/run.ts';
import { headLine, readLines, StateWriter, type Write } from '#server/state-file.ts';
import { chance, nastyNames, pick } from '../nasty.ts';
import type { Kind, FuzzProblem } from './kind.ts';

const pem = { certificatePem: '', keyPem: '' };
const head = headLine({
  run: { version: 1, preset: 'bare', seed: 1, epochMs: 0, inputs: [] },
  identity: { authority: pem, client: pem, token: 'x'.repeat(20) },
});

export function disks(): Kind {
  const folder = mkdtempSync(join(tmpdir(), 'terrarium-fuzz-'));
  const path = join(folder, 'run.state');
  return {
    name: 'disks that fill up',
    perThousand: 25,
    attempt(random, note): FuzzProblem {
      rmSync(path, { force: true });

      let room = 0;
      const write: Write = (file, bytes, offset, length, position) => {
        const count = Math.min(length, 1 + random.below(5000), room - position);
        if (count <= 0) throw new Error('ENOSPC: no space left on device, write');
        return writeSync(file, bytes, offset, count, position);
      };

      let writer = new StateWriter(path, write);
      const taken: string[] = [];
      const steps: string[] = [];
      for (let step = 0; step < 12; step++) {
        room += random.below(pick(random, [10, 20_000]));

        const lines = Array.from(
          { length: 1 + random.below(5) },
          (_, at) => `${step}.${at} ${pick(random, nastyNames).repeat(random.below(20))}`,
        );
        steps.push(`${room} bytes, ${lines.length} lines`);
        try {
          if (writer.isEmpty) writer.append([head]);
          writer.append(
            lines.map((line) =>
              JSON.stringify({
                atMs: 1,
                command: { do: 'run', machine: 'laptop', line },
              } satisfies RecordedInput),
            ),
          );
          taken.push(...lines);
        } catch (error) {
          if (!(error as Error).message.startsWith('ENOSPC')) throw error;
        }

        if (writer.isEmpty || !chance(random, 0.3)) continue;

        // The process is killed in the middle of a line, and restarts.
        const { length } = readFileSync(path);
        writeFileSync(path, '{"atMs":1,"comm', { flag: 'a' });
        if (chance(random, 0.5)) truncateSync(path, length);
        writer = new StateWriter(path, write);
      }

      note(steps.join('; '));
      if (writer.isEmpty) return undefined;

      const found = [...readLines(path)].flatMap((line) =>
        'input' in line && line.input.command.do === 'run' ? [line.input.command.line] : [],
      );

      return JSON.stringify(found) === JSON.stringify(taken)
        ? undefined
        : `${taken.length} lines were taken, ${found.length} are there`;
    },
    close: () => rmSync(folder, { recursive: true, force: true }),
  };
}
