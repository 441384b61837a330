// Describes a mutation as lines for the picture: `+ spec.nodeName: a`, `- metadata.labels.x`,
// `spec.replicas: 1 → 2`.
const maxLines = 12;
const maxTextLength = 60;

export function changesOf(before: unknown, after: unknown): readonly string[] {
  const lines: string[] = [];
  compare(before, after, '', lines);
  return lines.length > maxLines
    ? [...lines.slice(0, maxLines), `… ${lines.length - maxLines} more`]
    : lines;
}

function compare(before: unknown, after: unknown, path: string, lines: string[]): void {
  if (before === after) return;
  if (before === undefined) lines.push(`+ ${path}: ${text(after)}`);
  else if (after === undefined) lines.push(`- ${path}`);
  else if (
    typeof before === 'object' &&
    typeof after === 'object' &&
    before !== null &&
    after !== null &&
    Array.isArray(before) === Array.isArray(after)
  ) {
    const was = before as Readonly<Record<string, unknown>>;
    const newFields = after as Readonly<Record<string, unknown>>;
    const step = (key: string): string => {
      if (Array.isArray(before)) return `${path}[${key}]`;
      return path === '' ? key : `${path}.${key}`;
    };

    for (const key of new Set([...Object.keys(was), ...Object.keys(newFields)]))
      compare(own(was, key), own(newFields, key), step(key), lines);
  } else lines.push(`${path}: ${text(before)} → ${text(after)}`);
}

/** Reads own properties only, because a field may have any name. */
const own = (object: Readonly<Record<string, unknown>>, key: string): unknown =>
  Object.hasOwn(object, key) ? object[key] : undefined;

function text(value: unknown): string {
  const json = typeof value === 'string' ? value : JSON.stringify(value);
  return json.length > maxTextLength ? `${json.slice(0, maxTextLength)}…` : json;
}
