// The open entry's outcome and the latest fault's close-up, which the first screen doesn't have.
import { closeUpsOf, findMechanism } from './map/mechanism.ts';
import { commandOutcome, faultOutcome } from './map/outcome.ts';

export default () => ({ closeUpsOf, findMechanism, commandOutcome, faultOutcome });
