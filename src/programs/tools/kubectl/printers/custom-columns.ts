// `-o custom-columns=NAME:.metadata.name,...`
import { CommandError, messageOf } from '../errors.ts';
import { goValue } from '#lang/go/go-value.ts';
import { JsonPath, relaxedExpression } from './jsonpath.ts';
import { tableOptions, TabWriter } from './tab-writer.ts';
import { itemsOfList } from '../objects.ts';

export function printCustomColumns(spec: string, object: object, noHeaders: boolean): string {
  let headers: string[];
  let paths: string[];
  if (spec.includes('\n')) {
    // In a file, the first line holds the headers and the second holds the paths.
    const lines = spec.split('\n');
    headers = (lines[0] as string).trim().split(/\s+/);
    paths = (lines[1] ?? '').trim().split(/\s+/);
    if (headers.length !== paths.length)
      throw new CommandError(
        `number of headers (${headers.length}) and field specifications (${paths.length}) don't match`,
      );
  } else {
    const parts = spec.split(',');
    headers = [];
    paths = [];
    for (const part of parts) {
      const colon = part.indexOf(':');
      if (colon < 0)
        throw new CommandError(
          `unexpected custom-columns spec: ${part}, expected <header>:<json-path-expr>`,
        );
      headers.push(part.slice(0, colon));
      paths.push(part.slice(colon + 1));
    }
  }

  const columns = paths.map((path) => {
    try {
      return new JsonPath(relaxedExpression(path), true);
    } catch (error) {
      throw new CommandError(messageOf(error));
    }
  });
  const writer = new TabWriter(tableOptions);
  if (!noHeaders) writer.write(headers.join('\t') + '\n');
  for (const item of itemsOfList(object) ?? [object]) {
    const cells = columns.map((column) => {
      const values = column.findResults(item).flat();
      return values.length === 0
        ? '<none>'
        : values.map((value) => (value === null ? '<nil>' : goValue(value))).join(',');
    });
    writer.write(cells.join('\t') + '\n');
  }

  return writer.flush();
}
