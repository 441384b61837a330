// Chooses the lessons that CI plays in the browser. The choice depends only on the commit, so that
// a failure can be repeated.
import { spawnSync } from 'node:child_process';

export interface Commit {
  /** Empty outside a Git repository. */
  readonly hash: string;
  /** The paths that differ from the first parent. Empty if the clone doesn't have that parent. */
  readonly changed: readonly string[];
}

/** It's odd, because neighboring lessons alternate between two screens. */
const stride = 23;
/** A commit that rewords the whole course would otherwise take hours. `test:long` plays them all. */
const maxChanged = 4;

function git(...args: string[]): string {
  const { status, stdout } = spawnSync('git', args, { encoding: 'utf8' });
  return status === 0 ? stdout.trim() : '';
}

export const readCommit = (): Commit => ({
  hash: git('rev-parse', 'HEAD'),
  changed: git('diff', '--name-only', 'HEAD^', 'HEAD', '--', 'lessons').split('\n').filter(Boolean),
});

/** Where a sample of every `every`th item begins for this commit. */
export const startOf = ({ hash }: Commit, every: number): number =>
  Number.parseInt(hash.slice(0, 6) || '0', 16) % every;

/** The first few lessons that the commit changed, and every `every`th, from a start that its hash picks. */
export function sampleLessons(ids: readonly string[], commit: Commit, every = stride): string[] {
  const start = startOf(commit, every);
  const isChanged = (id: string) => commit.changed.some((path) => path.includes(`/${id}/`));
  const changed = ids.filter(isChanged).slice(0, maxChanged);
  return ids.filter((id, place) => place % every === start || changed.includes(id));
}
