// The map's layers and open rows, which the first screen doesn't have.
import { focusOfInput, focusOfProblem } from './map/choose-focus.ts';
import { describeMap } from './map/details.ts';

export default () => ({ describeMap, focusOfInput, focusOfProblem });
