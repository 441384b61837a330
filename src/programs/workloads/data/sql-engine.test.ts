// Tests SQL from tutorials against the full expected output.
import { expect, it } from 'vitest';
import { SqlEngine, SqlError } from './sql-engine.ts';
import { type Dialect, parseSql } from './sql-syntax.ts';

/** The output of the last statement. */
function run(dialect: Dialect, sql: string): string {
  const data = { databases: { shop: {}, other: {} }, accounts: {} };
  const engine = new SqlEngine(dialect, data, 'shop', (name) =>
    name === 'version()' ? '18.4' : undefined,
  );
  const id = dialect === 'mysql' ? 'INT AUTO_INCREMENT' : 'SERIAL';
  const cats = `CREATE TABLE cats (id ${id} PRIMARY KEY, name VARCHAR(6) NOT NULL UNIQUE, age INT);
    INSERT INTO cats (name, age) VALUES ('Tom', 3), ('O''Hara', NULL);`;
  const {
    titles,
    rows = [],
    tag = '',
  } = [...parseSql(cats + sql, dialect)].map((statement) => engine.run(statement)).at(-1) ?? {};

  return titles === undefined ? tag : [titles, ...rows].map((row) => row.join('|')).join('\n');
}

it.each([
  ['postgres', 'SELECT 1, version(), 2 AS two;', '?column?|version|two\n1|18.4|2'],
  ['postgres', 'select * from public.CATS', "id|name|age\n1|Tom|3\n2|O'Hara|"],
  ['postgres', "SELECT count(*) FROM cats WHERE name = 'tom'", 'count\n0'],
  ['mysql', 'SELECT count(*) FROM cats WHERE NAME = "tom"', 'count(*)\n1'],
  [
    'mysql',
    "INSERT INTO cats VALUES (7, 'a', 1), (NULL, 'b', 1); SELECT id FROM shop.cats WHERE age = 1",
    'id\n7\n8',
  ],
  [
    'mysql',
    'CREATE TABLE other.notes (text TEXT); USE other; SHOW TABLES',
    'Tables_in_other\nnotes',
  ],
  ['postgres', '\\c other\n\\dt', 'Name'],
  [
    'postgres',
    "CREATE USER app WITH PASSWORD 'x'; SELECT 1 FROM pg_roles WHERE rolname = 'app'",
    '?column?\n1',
  ],
] as const)('%s: %s', (dialect, sql, expected) => expect(run(dialect, sql)).toBe(expected));

it.each([
  ['SELECT * FROM dogs', 'no-table: dogs'],
  ['SELECT colour FROM cats', 'no-column: colour'],
  ["INSERT INTO cats VALUES (1, 'Kit', 1)", 'duplicate: cats'],
  ["INSERT INTO cats (name) VALUES ('Tom')", 'duplicate: cats'],
  ['INSERT INTO cats (age) VALUES (1)', 'null: cats'],
])('%s is an error', (sql, message) => {
  expect(() => run('postgres', sql)).toThrow(SqlError);
  expect(() => run('postgres', sql)).toThrow(message);
});

it.each([
  'begin',
  'DELETE FROM cats',
  'GRANT ALL ON cats TO app',
  'select 7/2',
  'select 1.5',
  'SELECT age FROM cats GROUP BY age',
  'SELECT DISTINCT age FROM cats',
  'SELECT name, count(*) FROM cats',
  'SELECT random()',
  'SELECT * FROM pg_stat_activity',
  "INSERT INTO cats (name) VALUES ('Garfield')",
  "INSERT INTO cats (name) VALUES ('Kit') ON CONFLICT DO NOTHING",
  'CREATE TABLE t (a INT DEFAULT 5)',
])('%s is not simulated', (sql) =>
  expect(() => run('postgres', sql)).toThrow(/^Terrarium does not simulate /),
);
