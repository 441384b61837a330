import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { mixText, bytesOf, checksumOf } from './etcd-weight.ts';

test('the checksum is CRC-32C', () => {
  // The standard check value: the CRC of "123456789", with the usual inversions.
  expect(~mixText(-1, '123456789') >>> 0).toBe(0xe3069283);
});

test('checksums are equal for equal values and differ otherwise; the size is about that of the JSON', async () => {
  await fc.assert(
    fc.property(fc.jsonValue({ maxDepth: 4 }), fc.jsonValue({ maxDepth: 4 }), (a, b) => {
      const copy = JSON.parse(JSON.stringify(a)) as unknown;
      expect([bytesOf(copy), checksumOf(copy)]).toEqual([bytesOf(a), checksumOf(a)]);
      if (JSON.stringify(a) !== JSON.stringify(b))
        expect(checksumOf({ a, value: b })).not.toBe(checksumOf({ a: b, value: a }));
    }),
  );

  const pod = {
    metadata: { name: 'web-1', namespace: 'default', labels: { app: 'web' } },
    spec: { containers: [{ name: 'nginx', image: 'nginx:1.27', ports: [{ containerPort: 80 }] }] },
  };
  const { length } = JSON.stringify(pod);
  expect(bytesOf(pod)).toBeGreaterThan(length * 0.8);
  expect(bytesOf(pod)).toBeLessThan(length * 1.2);
});
