import { createServer } from 'node:http';
import { expect, onTestFinished, test, vi } from 'vitest';
import { listen, listenAsUsual } from './usual-port.ts';

test('the usual port is used while it is free, and another one with a remark', async () => {
  const remarks = vi.spyOn(console, 'error').mockImplementation(() => undefined);
  const [first, second] = [createServer(), createServer()];
  onTestFinished(() => [first, second].forEach((server) => server.close()));

  const usual = await listen(first, 0, '127.0.0.1');
  await new Promise((resolve) => first.close(resolve));
  expect(await listenAsUsual(first, usual, '127.0.0.1')).toBe(usual);
  expect(remarks).not.toHaveBeenCalled();

  expect(await listenAsUsual(second, usual, '127.0.0.1')).not.toBe(usual);
  expect(remarks).toHaveBeenCalledExactlyOnceWith(expect.stringContaining('Clusters will differ'));
});
