// The table of a namespace's Pod Security standard against the pods that already run in it.
import { defineTexts, verbatim } from '#text/text.ts';
import { violations } from '#api/core/pod-standards.ts';
import type { Namespace, Pod } from '#api/generated/core-v1.ts';
import { shortList } from '../../../record/names.ts';
import { podTile } from '../pod-tile.ts';
import type { Snapshot } from '../../snapshot.ts';
import type { Candidate, MatchTable } from './table.ts';

const texts = defineTexts('match.security', {
  pods: 'Existing pods',
  violations: 'Violations',
  meets: 'Meets the standard',
  violates: "Stays, but can't be recreated",
});

const enforce = 'pod-security.kubernetes.io/enforce';

export function securityTable(snapshot: Snapshot, _: string, name: string): MatchTable | undefined {
  const labels = snapshot.get<Namespace>('Namespace', '', name)?.metadata.labels ?? {};
  const level = labels[enforce];
  if (level !== 'baseline' && level !== 'restricted') return undefined;

  const minor = Number(labels[`${enforce}-version`]?.split('.')[1] ?? Infinity);
  const candidates = snapshot.list<Pod>('Pod', name).map((pod): Candidate => {
    const tile = podTile(snapshot, pod);
    const row = { name: tile.name, pod: tile, values: [] };
    const found = violations({ level, minor }, pod.metadata.annotations, { ...pod.spec });
    if (found.length === 0) return { ...row, verdict: 'good', result: texts.meets() };

    const note = verbatim(shortList(found.map(({ reason }) => reason)));
    return { ...row, note, verdict: 'bad', result: texts.violates() };
  });

  return {
    rule: { kind: 'Namespace', name, field: 'enforce', values: [level] },
    columns: [texts.pods(), texts.violations()],
    candidates,
  };
}
