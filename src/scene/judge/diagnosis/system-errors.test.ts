// Finding the path that an error line is about.
import { expect, test } from 'vitest';
import { findFailedPath } from './system-errors.ts';

test.each([
  "/bin/sh: can't create /data/x: Read-only file system",
  'open() "/data/x" failed (13: Permission denied) in /etc/nginx/nginx.conf:3',
  "Error: EACCES: permission denied, open '/data/x'",
])('finds the path that failed in: %s', (line) => {
  expect(findFailedPath(line)).toBe('/data/x');
});
