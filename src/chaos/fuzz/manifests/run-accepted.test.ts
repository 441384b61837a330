// Runs a few of the accepted mutants. `npm run fuzz:manifests` runs them all.
import { expect, it } from 'vitest';
import { findAccepted, MutantCluster } from './run-accepted.ts';

it('runs objects with a blank value or list item without an exception', async () => {
  const blanks =
    /^POST (Secret|ConfigMap|Pod)\S+ \S*(data\.k|\.bin|limits\.memory|(volumes|sources|Secrets|options)\.0) set null$/;
  const [mutants = []] = await findAccepted((id) => blanks.test(id));
  expect(mutants.map(({ id }) => id)).toContain('POST Secret/sec data.k set null');

  const { failures, rejected, bench } = new MutantCluster(mutants);
  expect([...failures, ...rejected.values()]).toEqual([]);
  expect(bench.attempt('kubectl get pods -A >&2').errors).toMatch(/user +1\/1 +Running/);
});
