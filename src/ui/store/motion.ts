// Loads the animation library late.
import { firstPaint } from './first-scene.ts';

/** For `LazyMotion`: the code that animates is fetched after the first paint. */
export const loadMotion = () =>
  firstPaint.then(() => import('../design/motion-features.ts')).then((module) => module.features);
