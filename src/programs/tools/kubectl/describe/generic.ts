// Describes kinds that have no dedicated describer by printing the whole object, field by field.
import { ascending } from '#lib/order.ts';
import type { Task } from '#kernel/task.ts';
import { goValue } from '#lang/go/go-value.ts';
import type { Subject } from './subject.ts';
import { DescribeWriter, eventsSection, namedLines } from './writer.ts';

const skipped = new Set([
  'metadata.managedFields',
  'metadata.name',
  'metadata.namespace',
  'metadata.labels',
  'metadata.annotations',
]);

export function* describeGeneric({ k, object, events }: Subject): Task<string> {
  const w = new DescribeWriter();
  namedLines(w, object.metadata);
  fields(w, 0, object, '');
  eventsSection(w, events, k.nowMs());
  return w.text();
}

function fields(w: DescribeWriter, level: number, map: object, path: string): void {
  for (const [key, value] of Object.entries(map).sort(([a], [b]) => ascending(a, b)) as [
    string,
    unknown,
  ][]) {
    const inside = path === '' ? key : `${path}.${key}`;
    if (skipped.has(inside) || value === undefined) continue;

    const label = smartLabel(key);
    if (Array.isArray(value)) {
      w.at(level, `${label}:`);
      for (const item of value) {
        if (item !== null && typeof item === 'object' && !Array.isArray(item))
          fields(w, level + 1, item, inside);
        else w.at(level + 1, goValue(item));
      }
    } else if (value !== null && typeof value === 'object') {
      w.at(level, `${label}:`);
      fields(w, level + 1, value, inside);
    } else w.at(level, `${label}:\t${goValue(value)}`);
  }
}

const acronyms = new Set(['API', 'URL', 'UID', 'GUID']);

/**
 * `lastTransitionTime` -> `Last Transition Time`; names with digits or symbols stay as they are.
 */
function smartLabel(field: string): string {
  if (/[^A-Za-z-]/.test(field)) return field;

  const words: string[] = [];
  for (const word of field.match(/[A-Z]+(?![a-z])|[A-Z]?[a-z]+|-+/g) ?? []) {
    // Uppercase letters belong to the word that follows them: `URLs`, `HTTPPort`.
    if (/^[A-Z]/.test(word) && /^([A-Z]{2,}|--+)$/.test(words.at(-1) ?? ''))
      words.push(words.pop() + word + ' ');
    else words.push(word);
  }

  return words
    .map((word) => word.trim())
    .map((word) => {
      if (acronyms.has(word.toUpperCase())) return word.toUpperCase();
      return word === word.toLowerCase() ? word.charAt(0).toUpperCase() + word.slice(1) : word;
    })
    .join(' ');
}
