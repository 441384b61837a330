// A workload has one colour for as long as its cluster is shown, in both pictures.
import { scene } from '../store/scene-store.ts';

const colours = 7;
const known = new Map<string, number>();
// Each cluster starts with the first colour.
scene.store.subscribe((now, before) => {
  if (now.epoch !== before.epoch) known.clear();
});

/**
 * The name of a colour in design/tokens.css. Workloads get theirs in the order in which they
 * appear.
 */
export function workloadColour(namespace: string, name: string): string {
  const key = `${namespace}/${name}`;
  const number = known.get(key) ?? known.size;
  known.set(key, number);
  return `owner-${number % colours}`;
}
