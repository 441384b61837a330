// The map's layers and open rows, which the first screen doesn't have.
import { focusOfInput, focusOfProblem } from './draw/map/choose-focus.ts';
import { describeMap } from './draw/map/details.ts';

export default () => ({ describeMap, focusOfInput, focusOfProblem });
