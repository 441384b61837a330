// Validates a component's configuration file against the keys that the real binary accepts, with
// the messages of Go's decoder.
import { readDuration } from '#lang/cel/time.ts';
import { jsonKindOf } from '#lang/go/go-value.ts';
import { parseSharedYaml } from '#lang/yaml/parse-yaml.ts';
import { PlainError } from '#kernel/plain-error.ts';
import { settingsOf, type KnownFile, type Setting } from './known.ts';

export interface SettingsFile<Values> {
  readonly values: Values;
  /** The keys that were set and have no effect here. */
  readonly gaps: readonly string[];
  /** The error for unknown keys. Some binaries exit with it, and others only log it. */
  readonly strictError: string | undefined;
}

const goTypes: Readonly<Record<string, string>> = {
  bool: 'bool',
  int: 'int32',
  float: 'float32',
  list: '[]string',
  map: 'map[string]string',
};

/**
 * Throws for invalid YAML, an unexpected kind or version, or a value of the wrong type. `Values`
 * declares the simulated keys.
 */
export function readSettingsFile<Values>(known: KnownFile, text: string): SettingsFile<Values> {
  const document = parseSharedYaml(text) ?? {};
  const { apiVersion, kind, ...values } = document as Readonly<Record<string, unknown>>;
  if (kind === undefined) throw new PlainError(`Object 'Kind' is missing in '${text}'`);
  if (apiVersion !== known.apiVersion || kind !== known.kind)
    throw new PlainError(
      `no kind ${JSON.stringify(kind)} is registered for version ${JSON.stringify(apiVersion ?? '')} in scheme`,
    );

  const settings = settingsOf(known);
  const gaps: string[] = [];
  const unknown: string[] = [];
  const hasKeysBelow = (prefix: string): boolean =>
    [...settings.keys()].some((key) => key.startsWith(prefix));

  const visit = (value: unknown, path: string): void => {
    const key = path.replace(/\[\d+\]/g, '[]');
    const setting = settings.get(key);
    const require = (type: string, goType = goTypes[type] ?? 'string'): void => {
      if (value !== null && !hasType(value, type))
        throw new PlainError(
          `json: cannot unmarshal ${jsonKindOf(value)} into Go struct field ${known.kind}.${key} of type ${goType}`,
        );
    };

    if (setting !== undefined) {
      require(setting.type);

      const duration =
        setting.type === 'duration' && typeof value === 'string' ? readDuration(value) : undefined;
      if (typeof duration === 'string') throw new PlainError(duration);
      if (isGap(setting, value)) gaps.push(path);
    } else if (hasKeysBelow(`${key}[]`)) {
      require('list', '[]struct');
      ((value ?? []) as readonly unknown[]).forEach((item, index) =>
        visit(item, `${path}[${index}]`),
      );
    } else if (hasKeysBelow(`${key}.`)) {
      require('map', 'struct');
      for (const [name, member] of Object.entries(value ?? {})) visit(member, `${path}.${name}`);
    } else unknown.push(`unknown field "${path}"`);
  };

  for (const [name, value] of Object.entries(values)) visit(value, name);
  const strictError =
    unknown.length === 0 ? undefined : `strict decoding error: ${unknown.join(', ')}`;

  return { values: withoutNulls(document) as Values, gaps, strictError };
}

function hasType(value: unknown, type: string): boolean {
  if (type === 'int') return Number.isInteger(value);

  const wanted: Readonly<Record<string, string>> = {
    bool: 'bool',
    float: 'number',
    list: 'array',
    map: 'object',
  };

  // A zero duration may omit its unit.
  return jsonKindOf(value) === (wanted[type] ?? 'string') || (type === 'duration' && value === 0);
}

/** Generated files spell out zero values, which mean "use the default". */
function isGap({ isSimulated, harmlessValue }: Setting, value: unknown): boolean {
  const text = typeof value === 'object' ? JSON.stringify(value) : String(value);
  return (
    !isSimulated && text !== harmlessValue && !['', '0', '0s', 'null', '[]', '{}'].includes(text)
  );
}

/** In Go, null is the same as unset. */
function withoutNulls(value: unknown): unknown {
  if (Array.isArray(value)) return value.map((item) => withoutNulls(item ?? {}));
  if (typeof value !== 'object' || value === null) return value;
  return Object.fromEntries(
    Object.entries(value).flatMap(([name, member]) =>
      member === null ? [] : [[name, withoutNulls(member)]],
    ),
  );
}
