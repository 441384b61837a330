// The picture, `kubectl describe node` and the scheduler agree on what 200 random pods request.
import { expect, it } from 'vitest';
import { milliValue, wholeValue } from '#api/meta/quantity.ts';
import { Picture } from '#chaos/checkers/picture.ts';
import { createRandom } from '#kernel/random.ts';
import type { TraceEvent } from '#kernel/world.ts';
import { Workbench } from '#scene/draw/apps/testing/workbench.ts';
import { createCluster } from '#cluster/create-cluster.ts';
import { sh } from '../testing/commands.ts';

const random = createRandom(39);
const between = (least: number, most: number): number => least + random.below(most - least + 1);
const sometimes = <T>(value: T): T | undefined => (random.below(3) === 0 ? value : undefined);

function drawContainers(prefix: string, count: number) {
  return Array.from({ length: count }, (_, at) => ({
    name: `${prefix}-${at}`,
    image: 'example.com/app:1',
    resources: { requests: { cpu: `${between(0, 6)}m`, memory: `${between(0, 6000)}Ki` } },
  }));
}

const pods = Array.from({ length: 200 }, (_, at) => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name: `pod-${at}` },
  spec: {
    containers: drawContainers('main', between(1, 2)),
    initContainers: drawContainers('init', between(0, 3)).map((container) => ({
      ...container,
      restartPolicy: sometimes('Always'),
    })),
    resources: sometimes({ requests: { cpu: `${between(30, 40)}m`, memory: sometimes('40Mi') } }),
    runtimeClassName: sometimes('heavy'),
  },
}));

const runtimeClass = {
  apiVersion: 'node.k8s.io/v1',
  kind: 'RuntimeClass',
  metadata: { name: 'heavy' },
  handler: 'runc',
  overhead: { podFixed: { cpu: '3m', memory: '1Mi' } },
};

it("the picture's sums are those of kubectl describe node", () => {
  const bench = new Workbench();
  const { world, scene } = bench.live;
  bench.apply(JSON.stringify(runtimeClass));
  bench.apply(pods.map((pod) => JSON.stringify(pod)).join('\n---\n'));
  bench.wait(5);
  expect(sh(world, 'laptop', 'kubectl get pods -o wide').match(/ w\d-k8s /g)).toHaveLength(200);
  for (const node of ['w1-k8s', 'w2-k8s', 'w3-k8s']) {
    const described = sh(world, 'laptop', `kubectl describe node ${node}`);
    const [, count, cpu, memory] =
      /\((\d+) in total\)[^]*Allocated resources:[^]*? cpu +(\S+)[^]*? memory +(\S+)/.exec(
        described,
      ) ?? [];
    expect(scene.store.get(`node:${node}`)).toMatchObject({
      requested: {
        pods: Number(count),
        cpuMilli: milliValue(cpu),
        memoryBytes: wholeValue(memory),
      },
    });
  }
});

it("the seeds' checker notices a picture that has missed a pod", () => {
  const [whole, partial] = [new Picture(), new Picture()];
  const onTrace = (event: TraceEvent): void => {
    whole.see(event);
    if (event.atMs < 60_000) partial.see(event);
  };

  const { world } = createCluster('default', { seed: 1, onTrace });
  world.run(60_000);

  const objects = [runtimeClass, ...pods.slice(0, 20)].map((object) => JSON.stringify(object));
  sh(world, 'laptop', `kubectl apply -f - <<'EOF'\n${objects.join('\n---\n')}\nEOF\nsleep 5`);
  expect(whole.describeMismatch(world)).toBeUndefined();
  expect(partial.describeMismatch(world)).toMatch(/the picture shows .* the scheduler counts/);
});
