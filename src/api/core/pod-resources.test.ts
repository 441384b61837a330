// Tests a pod's totals against hand-computed values, and against a simple reference implementation
// that simulates the pod's startup.
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import type { Container } from '../generated/core-v1.ts';
import { podTotal, requestedAmounts } from './pod-resources.ts';

const asking = (cpu: string): Container => ({
  name: 'any',
  resources: { requests: { cpu }, limits: { cpu } },
});
const sidecar = (cpu: string): Container => ({ ...asking(cpu), restartPolicy: 'Always' });
const containers = [asking('100m'), asking('150m')];

it.each([
  ['containers add up', {}, '250m'],
  ['a larger init container wins', { initContainers: [asking('1'), asking('2')] }, '2'],
  ['a sidecar runs beside the containers', { initContainers: [sidecar('1')] }, '1250m'],
  ['and beside a later init container', { initContainers: [sidecar('1'), asking('2')] }, '3'],
  ['but not beside an earlier one', { initContainers: [asking('2'), sidecar('1')] }, '2'],
  ["the pod's own request replaces the sum", { resources: { requests: { cpu: '3' } } }, '3'],
  ['overhead is added', { resources: { requests: { cpu: '3' } }, overhead: { cpu: '1' } }, '4'],
])('%s', (_name, rest, cpu) => {
  expect(podTotal({ containers, ...rest }, 'requests')).toEqual({ cpu });
});

it('adds overhead only to a limit that exists', () => {
  const overhead = { cpu: '50m', memory: '10Mi' };
  expect(podTotal({ containers, overhead }, 'limits')).toEqual({ cpu: '300m' });
});

it('takes the defaults for each container that omits a resource', () => {
  const spec = { containers: [asking('0'), { name: 'plain' }] };
  const total = podTotal(spec, 'requests', { cpu: '100m', memory: '200Mi' });
  expect(total).toEqual({ cpu: '100m', memory: '400Mi' });
});

it('is the peak of what runs while the pod starts', async () => {
  const steps = fc.array(fc.record({ milli: fc.nat(4000), stays: fc.boolean() }));
  await fc.assert(
    fc.property(steps, fc.array(fc.nat(4000), { minLength: 1 }), (inits, mains) => {
      let [running, peak] = [0, 0];
      for (const { milli, stays } of [
        ...inits,
        ...mains.map((milli) => ({ milli, stays: true })),
      ]) {
        peak = Math.max(peak, running + milli);
        if (stays) running += milli;
      }

      const spec = {
        initContainers: inits.map(({ milli, stays }) => (stays ? sidecar : asking)(`${milli}m`)),
        containers: mains.map((milli) => asking(`${milli}m`)),
      };
      expect(requestedAmounts(spec)).toEqual({ cpu: peak });
    }),
  );
});
