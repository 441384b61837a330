// Decoded JSON values as Go's fmt prints them.

/** fmt's %v of a decoded JSON value. */
export function goValue(value: unknown): string {
  if (value === null || value === undefined) return '<nil>';
  if (Array.isArray(value)) return `[${value.map((item) => goValue(item)).join(' ')}]`;
  if (typeof value === 'object') {
    const map = value as Readonly<Record<string, unknown>>;
    return `map[${Object.keys(map)
      .sort()
      .map((key) => `${key}:${goValue(map[key])}`)
      .join(' ')}]`;
  }

  if (typeof value === 'number') return goNumber(value);
  return String(value);
}

/** %v of an int64 or float64. */
export function goNumber(value: number): string {
  return Number.isInteger(value) && Math.abs(value) < 1e21 ? String(value) : goFloat(value);
}

/** %v of a float64, which uses an exponent for a million and above. */
export function goFloat(value: number): string {
  const text = value.toExponential();
  const exponent = Number(text.slice(text.indexOf('e') + 1));
  return exponent < -4 || exponent > 5 ? text.replace(/e([+-])(\d)$/, 'e$10$2') : String(value);
}

/** The name of a JSON value's type in Go's errors: "cannot unmarshal *array* into ...". */
export function jsonKindOf(value: unknown): string {
  if (Array.isArray(value)) return 'array';
  return typeof value === 'boolean' ? 'bool' : typeof value;
}
