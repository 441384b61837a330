// `npm run fuzz:manifests` runs every faulty manifest that the API server accepts. `--only TEXT` keeps
// the mutants whose ids contain that text, and `--shard 2/12` takes every twelfth cluster, starting
// with the second. The exit code is 1 if anything failed.
import { parseArgs } from 'node:util';
import { findAccepted, MutantCluster } from '../fuzz/manifests/run-accepted.ts';

const { only, shard } = parseArgs({
  options: { only: { type: 'string', default: '' }, shard: { type: 'string', default: '1/1' } },
}).values;
const [first = 1, every = 1] = shard.split('/').map(Number);

const groups = await findAccepted((id) => id.includes(only));
let [ran, failed] = [0, 0];
for (const [at, mutants] of groups.entries()) {
  if (at % every !== first - 1) continue;

  const { failures, rejected } = new MutantCluster(mutants);
  for (const mutant of rejected.keys()) {
    const alone = new MutantCluster([mutant]);
    failures.push(...alone.failures);
    // A dry run skips some checks, such as that of a node port's range.
    for (const error of alone.rejected.values())
      console.log(`not created: ${mutant.id}: ${error.trim()}`);
  }

  console.log([`cluster ${at + 1}/${groups.length}`, ...failures].join('\n'));
  ran += mutants.length;
  failed += failures.length;
}

console.log(`${ran} mutants, ${failed} failures`);
process.exit(failed > 0 || ran === 0 ? 1 : 0);
