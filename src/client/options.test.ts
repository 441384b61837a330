import { expect, test } from 'vitest';
import { readOptions } from './options.ts';

const known = 'q|quiet n|lines= p?';

function read(line: string, stopsAtOperand = false): string {
  const { flags, lists, operands } = readOptions(line.split(' '), known, { stopsAtOperand });
  return [
    ...[...flags].map((name) => [name, ...(lists.get(name) ?? [])].join(':')),
    '/',
    ...operands,
  ].join(' ');
}

test.each([
  ['-qn5 a', 'q n:5 / a'],
  ['a --lines 5 --quiet --lines=6 -n -7', 'n:5:6:-7 q / a'],
  ['-n=5', 'n:=5 /'],
  ['-p db', 'p / db'],
  ['-psecret -', 'p:secret / -'],
  ['a -- -x', '/ a -x'],
])('%s', (line, expected) => expect(read(line)).toBe(expected));

test('the options of another command are left alone', () =>
  expect(read('-q ls -x', true)).toBe('q / ls -x'));

test.each([
  [
    '--retry-max-time 60 url',
    'Terrarium does not simulate the option --retry-max-time. It knows -q --quiet -n --lines -p.',
  ],
  ['-qx', 'Terrarium does not simulate the option -x.'],
  ['a -n', 'option -n requires an argument'],
])('%s is refused', (line, message) => expect(() => read(line)).toThrow(message));
