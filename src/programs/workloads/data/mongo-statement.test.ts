import { expect, it } from 'vitest';
import { MongoGap, parseStatement, splitStatements } from './mongo-statement.ts';

it('splits at semicolons and line ends outside of brackets, texts and comments', () =>
  expect(splitStatements("use a; f({\n b: ';' }) // c; d\ng([")).toEqual({
    statements: ['use a', "f({\n b: ';' })"],
    rest: 'g([\n',
  }));

it.each([
  ["db.adminCommand('ping')", { kind: 'ping', result: { ok: 1 } }],
  ['quit(db.runCommand({ ping: 1 }).ok ? 0 : 2)', { kind: 'ping', exitCode: 0 }],
  ['db.hello().isWritablePrimary || db.hello().secondary', { kind: 'ping', result: true }],
  [
    `db.cats.insertOne({ name: 'O\\'Hara "a: b"', tags: [1, 2,], })`,
    { kind: 'insertOne', collection: 'cats', documents: [{ name: `O'Hara "a: b"`, tags: [1, 2] }] },
  ],
  ['db.cats.find().pretty()', { kind: 'find', collection: 'cats', filter: {} }],
])('%s', (text, statement) => expect(parseStatement(text)).toEqual(statement));

it.each([
  'db.cats.find({ age: { $gt: 1 } })',
  'db.cats.find({}, { name: 1 })',
  'db.cats.find().limit(1)',
  'db.cats.insertOne({ at: new Date() })',
  'db.cats.deleteMany({})',
  'rs.initiate()',
  '1 + 1',
])('%s is not simulated', (text) => expect(() => parseStatement(text)).toThrow(MongoGap));
