// Tests the cost of a large Service. Each sync reads all its pods, so a burst of changes must be
// batched into a few syncs.
import { expect, test } from 'vitest';
import type { AnyObject } from '../testing/fake-cluster.ts';
import { cluster, template } from '../testing/start-controllers.ts';

test('a burst of pod changes takes few syncs', () => {
  const fake = cluster(['n1']);
  const { metadata, spec } = template('nginx');
  const putPod = (number: number) =>
    fake.put('pods', { metadata: { name: `web-${number}`, ...metadata }, spec });
  for (let number = 0; number < 150; number++) putPod(number);
  fake.run(2000);

  const ports = [{ port: 80, protocol: 'TCP', targetPort: 80 }];
  fake.put('services', {
    metadata: { name: 'web' },
    spec: { selector: metadata.labels, ipFamilies: ['IPv4'], ports },
  });
  fake.run(2000);

  const from = fake.events.length;
  for (let number = 150; number < 210; number++) {
    putPod(number);
    fake.run(2);
  }

  const syncs = fake.events
    .slice(from)
    .filter(
      ({ data }: AnyObject) =>
        data.type === 'controller.reconcile' && data.controller === 'endpointslice',
    );
  expect(syncs.length).toBeGreaterThan(0);
  expect(syncs.length).toBeLessThan(20);
});
