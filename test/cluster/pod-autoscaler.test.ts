// Follows the autoscaling walkthrough in the Kubernetes documentation. Pods are added under load,
// and removed five minutes after it stops.
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { metrics as metricsServer } from '#api/add-ons/metrics.ts';
import { createCluster } from '#cluster/create-cluster.ts';
import { sh } from '../testing/commands.ts';

const example = readFileSync(
  new URL('../../src/ui/panels/editor/examples/autoscaling.yaml', import.meta.url),
  'utf8',
);

describe('horizontal pod autoscaling', () => {
  it('reports missing metrics, then follows the load', () => {
    const { world } = createCluster('default', { seed: 5, nodes: 2 });
    world.run(60_000);

    const shell = (script: string): string => sh(world, 'laptop', script);
    const wait = (seconds: number): void => world.run(world.nowMs + seconds * 1000);
    const [generator = '', ...quiet] = example.split('---\n').toReversed();
    shell(`kubectl apply -f - <<'EOF'\n${quiet.join('---\n')}EOF`);
    wait(30);
    expect(shell('kubectl get hpa --no-headers')).toMatch(
      /^thumbnails +Deployment\/thumbnails +cpu: <unknown>\/60% +1 +8 +1 +\d+s\n$/,
    );
    expect(shell('kubectl describe hpa thumbnails')).toContain(
      'failed to get cpu utilization: unable to get metrics for resource cpu: unable to fetch metrics from resource metrics API: the server could not find the requested resource (get pods.metrics.k8s.io)',
    );
    shell(`kubectl apply -f - <<'EOF'\n${metricsServer}EOF`);
    wait(90);
    expect(shell('kubectl get hpa --no-headers')).toMatch(/cpu: 0%\/60% +1 +8 +1 /);
    shell(`kubectl apply -f - <<'EOF'\n${generator}EOF`);
    wait(180);

    const [, use = '', replicas = ''] =
      /cpu: (\d+)%\/60% +1 +8 +(\d+) /.exec(shell('kubectl get hpa --no-headers')) ?? [];
    expect([Number(use) > 40 && Number(use) < 80, Number(replicas) > 3]).toEqual([true, true]);
    expect(shell('kubectl get events --field-selector reason=SuccessfulRescale')).toMatch(
      /New size: \d; reason: cpu resource utilization \(percentage of request\) above target/,
    );
    shell('kubectl delete pod crowd --now');
    wait(240);

    // The highest recommendation from the last five minutes still applies.
    const needed = Math.ceil((Number(replicas) * Number(use)) / 60);
    const kept = Number(shell('kubectl get deployment thumbnails -o jsonpath={.spec.replicas}'));
    expect(kept).toBeGreaterThanOrEqual(Math.min(needed, Number(replicas)));
    wait(180);
    expect(shell('kubectl get deployment thumbnails -o jsonpath={.spec.replicas}')).toBe('1');
    expect(shell('kubectl get hpa thumbnails -o jsonpath={.status.conditions[*].reason}')).toBe(
      'ReadyForNewScale ValidMetricFound TooFewReplicas',
    );
  });
});
