// Our versions of the conformance tests for resizing running pods (sig-node).
import { beforeAll, describe, expect, it } from 'vitest';
import { canonicalText } from '#lib/hash.ts';
import { wholeValue } from '#api/meta/quantity.ts';
import { ConformanceBench, type Json, podOf, shell } from '../testing/conformance-bench.ts';

for (const preset of ['default', 'conformance'] as const) {
  describe(`resize, ${preset}`, () => {
    let bench: ConformanceBench;
    beforeAll(() => {
      bench = new ConformanceBench(preset);
    });

    it('Pod InPlace Resize: cgroups and status follow, restart policies apply, and a request that does not fit waits', () => {
      const resources = (
        cpu: readonly [string, string],
        memory: readonly [string, string],
      ): Json => ({
        requests: { cpu: cpu[0], memory: memory[0] },
        limits: { cpu: cpu[1], memory: memory[1] },
      });
      const policy = (cpu: string, memory: string): Json => ({
        resizePolicy: [
          { resourceName: 'cpu', restartPolicy: cpu },
          { resourceName: 'memory', restartPolicy: memory },
        ],
      });
      const sleeps = shell('trap exit TERM; while true; do sleep 1; done');
      bench.create(
        podOf(
          'resize',
          {
            c1: {
              ...sleeps,
              resources: resources(['50m', '100m'], ['50Mi', '100Mi']),
              ...policy('NotRequired', 'NotRequired'),
            },
            c2: {
              ...sleeps,
              resources: resources(['50m', '100m'], ['50Mi', '100Mi']),
              ...policy('NotRequired', 'RestartContainer'),
            },
            c3: { ...sleeps, resources: { requests: { cpu: '20m' } } },
          },
          { restartPolicy: 'Always' },
        ),
        podOf(
          'resize-guaranteed',
          { c1: { ...sleeps, resources: resources(['100m', '100m'], ['100Mi', '100Mi']) } },
          { restartPolicy: 'Always' },
        ),
      );
      bench.ready('resize');
      bench.ready('resize-guaranteed');

      const cgroup = (pod: string, container: string): string =>
        bench
          .kubectl(
            'exec',
            pod,
            '-c',
            container,
            '--',
            '/bin/sh',
            '-c',
            'cd /sys/fs/cgroup; for f in cpu.weight cpu.max memory.max; do head -n 1 $f; done; cat /proc/1/oom_score_adj',
          )
          .text.trim()
          .replaceAll('\n', ', ');
      const resize = (pod: string, containers: readonly Json[]): string =>
        bench.kubectl(
          'patch',
          'pod',
          pod,
          '--subresource=resize',
          '-p',
          JSON.stringify({ spec: { containers } }),
        ).text;
      const capacity = bench.value(
        `node ${bench.value('pod resize', '.spec.nodeName')}`,
        '.status.capacity.memory',
      );
      const score = (bytes: number): number =>
        1000 - Math.floor((1000 * bytes) / wholeValue(capacity));
      expect(bench.exec('resize', '/bin/sh', '-c', 'mount -t cgroup2').text).toContain(
        '/sys/fs/cgroup',
      );
      expect(cgroup('resize', 'c1')).toBe(`2, 10000 100000, 104857600, ${score(50 * 1024 ** 2)}`);
      expect(cgroup('resize', 'c3')).toBe('1, max 100000, max, 999');
      expect(cgroup('resize-guaranteed', 'c1')).toBe('4, 10000 100000, 104857600, -997');
      expect(
        resize('resize', [
          { name: 'c1', resources: resources(['100m', '200m'], ['60Mi', '120Mi']) },
          { name: 'c2', resources: resources(['50m', '100m'], ['60Mi', '120Mi']) },
          { name: 'c3', resources: { requests: { cpu: '30m' }, limits: { cpu: '500m' } } },
        ]),
      ).toContain('patched');
      bench.until(
        () =>
          bench.value(
            'pod resize',
            '.status.containerStatuses[*].resources.limits.cpu} {.status.containerStatuses[*].restartCount',
          ),
        '200m 100m 500m 0 1 0',
      );
      bench.ready('resize');
      expect(
        bench.value('pod resize', '.status.containerStatuses[?(@.name=="c1")].allocatedResources'),
      ).toBe('{"cpu":"100m","memory":"60Mi"}');
      expect(bench.value('pod resize', '.status.conditions[*].type')).not.toContain('PodResize');
      expect(bench.value('pod resize', '.status.observedGeneration')).toBe(
        bench.value('pod resize', '.metadata.generation'),
      );
      expect(cgroup('resize', 'c1')).toMatch(/^4, 20000 100000, 125829120, /);
      expect(cgroup('resize', 'c2')).toBe(`2, 10000 100000, 125829120, ${score(60 * 1024 ** 2)}`);
      expect(cgroup('resize', 'c3')).toMatch(/^2, 50000 100000, max, /);

      // Requesting all of the node's CPU is feasible, but another pod is using some of it.
      const nodeName = bench.value('pod resize-guaranteed', '.spec.nodeName');
      const cpu = bench.value(`node ${nodeName}`, '.status.allocatable.cpu');
      bench.create(
        podOf(
          'neighbour',
          { c: { ...sleeps, resources: { requests: { cpu: '20m' } } } },
          { nodeName },
        ),
      );
      bench.ready('neighbour');
      resize('resize-guaranteed', [
        { name: 'c1', resources: resources([cpu, cpu], ['100Mi', '100Mi']) },
      ]);
      bench.until(
        () =>
          bench.value(
            'pod resize-guaranteed',
            '.status.conditions[?(@.type=="PodResizePending")].reason',
          ),
        'Deferred',
      );
      expect(cgroup('resize-guaranteed', 'c1')).toMatch(/^4, 10000 /);
      resize('resize-guaranteed', [
        { name: 'c1', resources: resources(['150m', '150m'], ['100Mi', '100Mi']) },
      ]);
      bench.until(
        () =>
          cgroup('resize-guaranteed', 'c1') +
          (bench.value('pod resize-guaranteed', '.status.conditions[*].type').includes('Resize')
            ? ' pending'
            : ' done'),
        /^6, 15000 .* done$/,
      );
      // A memory limit is not lowered below the current usage.
      resize('resize-guaranteed', [
        { name: 'c1', resources: resources(['150m', '150m'], ['10Ki', '10Ki']) },
      ]);
      bench.until(
        () =>
          bench.value(
            'pod resize-guaranteed',
            '.status.conditions[?(@.type=="PodResizeInProgress")].message',
          ),
        /^attempting to set container "c1" memory limit \(10240\) below current usage \(\d+\)$/,
      );
      expect(
        bench.value(
          'pod resize-guaranteed',
          '.status.containerStatuses[0].resources.limits.memory',
        ),
      ).toBe('100Mi');
      expect(
        bench.value('pod resize-guaranteed', '.status.containerStatuses[0].restartCount'),
      ).toBe('0');
      bench.kubectl('delete pod resize resize-guaranteed --wait=false');
    });

    it('Pod InPlace Resize: adds requests and limits to five containers; the resize subresource can be read and replaced', () => {
      const sleeps = shell('trap exit TERM; while true; do sleep 1; done');
      const five = [
        { requests: { cpu: '20m' } },
        { requests: { memory: '35Mi' } },
        { requests: { cpu: '20m', memory: '35Mi' } },
        { requests: { cpu: '20m' } },
        { requests: { memory: '35Mi' } },
      ];
      const wanted = [
        { requests: { cpu: '25m' }, limits: { cpu: '35m' } },
        { requests: { memory: '30Mi' }, limits: { memory: '50Mi' } },
        { requests: { cpu: '20m', memory: '30Mi' } },
        { requests: { cpu: '15m', memory: '35Mi' } },
        { requests: { cpu: '20m', memory: '40Mi' } },
      ];
      bench.create(
        podOf(
          'resize-five',
          Object.fromEntries(five.map((resources, n) => [`c${n + 1}`, { ...sleeps, resources }])),
          {
            restartPolicy: 'Always',
          },
        ),
      );
      bench.ready('resize-five');

      const path = '/api/v1/namespaces/default/pods/resize-five';
      interface Contained {
        readonly name: string;
        readonly resources: Json;
        readonly restartCount: number;
      }
      const actual = (): string =>
        canonicalText(
          (bench.done('GET', path).status['containerStatuses'] as readonly Contained[]).map(
            ({ resources, restartCount }) => [resources, restartCount],
          ),
        );
      const expected = canonicalText(wanted.map((resources) => [resources, 0]));
      bench.done('PATCH', `${path}/resize`, {
        spec: { containers: wanted.map((resources, n) => ({ name: `c${n + 1}`, resources })) },
      });
      bench.until(actual, expected, 60_000);

      const now = bench.done('GET', `${path}/resize`);
      const replaced = bench.done('PUT', `${path}/resize`, {
        ...now,
        spec: {
          ...now.spec,
          containers: (now.spec['containers'] as readonly Contained[]).map((each) =>
            each.name === 'c3'
              ? { ...each, resources: { requests: { cpu: '22m', memory: '36Mi' } } }
              : each,
          ),
        },
      });
      expect((replaced.spec['containers'] as readonly Contained[])[2]?.resources).toEqual({
        requests: { cpu: '22m', memory: '36Mi' },
      });
      bench.until(
        () =>
          JSON.stringify(
            (bench.done('GET', path).status['containerStatuses'] as readonly Contained[])[2]
              ?.resources,
          ),
        '{"requests":{"cpu":"22m","memory":"36Mi"}}',
        60_000,
      );
      expect(bench.done('GET', path).status['qosClass']).toBe('Burstable');
    });
  });
}
