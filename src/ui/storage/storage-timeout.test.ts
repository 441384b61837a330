import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { StorageTimeout } from './storage-timeout.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

test('passes results and errors on, and counts neither as a hang', async () => {
  const timeout = new StorageTimeout(100);
  await expect(timeout.run(() => Promise.reject(new Error('full')))).rejects.toThrow('full');
  await vi.advanceTimersByTimeAsync(200);
  expect(await timeout.run(async () => 'record')).toBe('record');
});

test('starts nothing behind a hung operation, and recovers when it finishes', async () => {
  const timeout = new StorageTimeout(100);
  let finish = () => {};
  const hung = timeout.run(() => new Promise<void>((resolve) => (finish = resolve))).catch(String);
  await vi.advanceTimersByTimeAsync(100);
  expect(await hung).toContain('not responding');

  const next = vi.fn(async () => 'record');
  await expect(timeout.run(next)).rejects.toThrow('not responding');
  expect(next).not.toHaveBeenCalled();

  finish();
  await vi.advanceTimersByTimeAsync(0);
  expect(await timeout.run(next)).toBe('record');
});
