// The open entry's outcome and the latest fault's close-up, which the first screen doesn't have.
import { standingOf } from './judge/standing.ts';
import { closeUpsOf, findMechanism } from './tell/outcomes/mechanism.ts';
import { commandOutcome, faultOutcome } from './tell/outcomes/outcome.ts';
import { lostDataOutcomes, workloadOutcomes } from './tell/outcomes/workload-outcomes.ts';
import { fragileDatabasesIn } from './tell/outcomes/lost-data.ts';
import { commandBadge, faultBadge, repairBadge } from './tell/outcomes/badge.ts';

export default () => ({
  closeUpsOf,
  findMechanism,
  commandOutcome,
  commandBadge,
  faultBadge,
  repairBadge,
  faultOutcome,
  workloadOutcomes,
  standingOf,
  lostDataOutcomes,
  fragileDatabasesIn,
});
