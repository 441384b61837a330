// The single source of diagnosis. The health line, the problem list, a story's ending, the tutor
// and `attach` all use it.
import type { Application } from '../view/application.ts';
import { examine } from './find-problems.ts';
import type { Problem } from './problem.ts';
import { evaluateHealth, type ClusterHealth } from './health.ts';

/** What is wrong at one moment, and what still works. It is plain data. */
export interface Diagnosis {
  /** One problem per cause, most severe first. */
  readonly problems: readonly Problem[];
  readonly health: ClusterHealth;
}

/** Runs every rule on the cluster at one moment, and summarizes the result. */
export function diagnose(app: Application): Diagnosis {
  const { problems, hasYoung } = examine(app);
  return { problems, health: evaluateHealth(app, problems, hasYoung) };
}
