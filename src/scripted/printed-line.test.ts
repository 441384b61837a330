import { expect, test } from 'vitest';
import { choosePrintedLine } from './printed-line.ts';

test.each([
  ['HTTP/1.1 200 OK\r\nServer: nginx\r\nContent-Type: text/html\r\n\r\n', 'HTTP/1.1 200 OK'],
  ['HTTP/1.1 308 Permanent Redirect\nLocation: /a\n\nHTTP/2 404\nserver: a\n', 'HTTP/2 404'],
  ['<html>\n<title>Shop</title>\n</html>\n', '<title>Shop</title>'],
  ['curl: (28) timed out\ncommand terminated with exit code 28\n', 'curl: (28) timed out'],
  ['deployment.apps/a created\nservice/a unchanged\n', 'deployment.apps/a created'],
  ['service/a unchanged\n', 'service/a unchanged'],
  ['', ''],
])('of %j, a figure shows %j', (output, line) => expect(choosePrintedLine(output)).toBe(line));
