import { expect, it } from 'vitest';
import { RedisStore } from './redis-store.ts';

it('answers commands as redis does, and finds its keys again', () => {
  let nowMs = 0;
  const store = new RedisStore(() => nowMs);
  const ask = (line: string): unknown => store.run(line.split(' '));
  const ok = { ok: 'OK' };
  const script: readonly (readonly [string, unknown])[] = [
    ['PING', { ok: 'PONG' }],
    ['set hits 10', ok],
    ['INCR hits', 11],
    ['GET hits', '11'],
    ['GET nothing', null],
    ['SET lock me NX EX 5', ok],
    ['SET lock you NX', null],
    ['TTL lock', 5],
    ['RPUSH queue a b c', 3],
    ['LRANGE queue 0 -1', ['a', 'b', 'c']],
    ['LPOP queue', 'a'],
    ['GET queue', { error: 'WRONGTYPE Operation against a key holding the wrong kind of value' }],
    ['SADD tags x y x', 2],
    ['HSET user name Ann age 7', 2],
    ['HGETALL user', ['name', 'Ann', 'age', '7']],
    ['GET', { error: "ERR wrong number of arguments for 'get' command" }],
    ['FOO bar', { error: "ERR unknown command 'FOO', with args beginning with: 'bar' " }],
  ];
  expect(script.map(([line]) => [line, ask(line)])).toEqual(script);
  nowMs = 6000;
  expect(ask('EXISTS lock hits')).toBe(1);

  const again = new RedisStore(() => nowMs, store.save());
  expect(again.run(['HGET', 'user', 'name'])).toBe('Ann');
  expect(again.run(['KEYS', '*s'])).toEqual(['hits', 'tags']);
});
