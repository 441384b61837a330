// A command keeps its story when it overlaps with the cluster's own requests. At high speeds, the
// page stops in the middle of those requests.
import { expect, it } from 'vitest';
import { LiveRun } from '#session/run/live-run.ts';
import { openCluster } from '#session/run/open-cluster.ts';
import { newRun } from '#session/run/opening.ts';

const manifest = (value: string) => ({
  name: 'a.yaml',
  text: `{apiVersion: v1, kind: ConfigMap, metadata: {name: a}, data: {a: ${value}}}`,
});
/** Each command, with all the steps of its story. */
const commands = [
  [
    { line: 'kubectl apply -f a.yaml', file: manifest('old') },
    ['explain.api-write.create', 'state.configuration.unused'],
  ],
  [
    { line: 'kubectl apply -f a.yaml', file: manifest('new') },
    ['explain.api-write.replaces', 'state.configuration.unused'],
  ],
  [{ line: 'kubectl create configmap a' }, ['explain.rejection.exists']],
  [
    { line: 'kubectl get configmaps' },
    ['explain.api-read.list', 'explain.read-result.found', 'state.configuration.unused'],
  ],
  [
    { line: 'kubectl delete configmap a' },
    ['explain.api-write.delete', 'explain.removal.ConfigMap'],
  ],
] as const;

it.each(['default', 'ha'] as const)(
  '%s: every story is the same, wherever its command falls among the writes of others',
  (preset) => {
    const live = new LiveRun(openCluster, newRun(preset, 1));
    const { scene } = live;
    live.advance(60_000);
    // Another client writes constantly.
    live.perform({
      do: 'spawn',
      machine: 'laptop',
      program: 'bash',
      args: ['-c', 'for i in $(seq 99999); do kubectl annotate --overwrite ns default n=$i; done'],
    });

    const sent = Array.from({ length: 30 }, () => commands)
      .flat()
      .map(([command, steps]) => {
        const { event } = live.perform({ do: 'run', machine: 'laptop', ...command });
        const { linesDone } = live;
        live.advance(live.nowMs + 5000, () => live.linesDone > linesDone);
        return { event, steps };
      });
    live.advance(live.nowMs + 300);
    for (const { event, steps } of sent) {
      const keys = scene.story(event)?.steps.map(({ sentence }) => sentence.key);
      expect(keys, `event ${event}`).toEqual(steps);
    }
  },
);
