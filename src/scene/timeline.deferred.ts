// The timeline's lanes, which the first screen doesn't have.
import { buildTimeline } from './timeline/build.ts';

export default () => ({ buildTimeline });
