// The open entry's outcome and the latest fault's close-up, which the first screen doesn't have.
import { closeUpsOf, findMechanism } from './map/mechanism.ts';
import { commandOutcome, correctResult, faultOutcome } from './map/outcome.ts';
import { workloadOutcomes } from './map/workload-outcomes.ts';

export default () => ({
  closeUpsOf,
  findMechanism,
  commandOutcome,
  correctResult,
  faultOutcome,
  workloadOutcomes,
});
