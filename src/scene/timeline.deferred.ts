// The timeline's lanes, which the first screen doesn't have.
import { buildTimeline } from './draw/timeline/build.ts';

export default () => ({ buildTimeline });
