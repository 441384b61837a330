// Versions and version ranges as Helm's library parses them. Unlike in npm, a range with any
// pre-release (`>=1.19-0`) matches all pre-releases.
import { ascending } from '#lib/order.ts';

export interface Version {
  readonly numbers: readonly [major: number, minor: number, patch: number];
  readonly prerelease: string;
  readonly metadata: string;
}

const suffixes = String.raw`(?:-([\dA-Za-z.-]+))?(?:\+([\dA-Za-z.-]+))?`;
const versionPattern = new RegExp(String.raw`^v?(\d+)(?:\.(\d+))?(?:\.(\d+))?${suffixes}$`);
const boundPattern = new RegExp(
  String.raw`^(|=|!=|>|<|>=|=>|<=|=<|~>?|\^)v?([\dxX*]+(?:\.[\dxX*]+){0,2})${suffixes}$`,
);

export function parseVersion(text: string): Version | undefined {
  const [, major, minor = '0', patch = '0', prerelease = '', metadata = ''] =
    versionPattern.exec(text) ?? [];

  return major === undefined
    ? undefined
    : { numbers: [Number(major), Number(minor), Number(patch)], prerelease, metadata };
}

function compareLists<T>(
  a: readonly T[],
  b: readonly T[],
  compare: (x: T, y: T) => number,
): number {
  const orders = a.slice(0, b.length).map((item, at) => compare(item, b[at] as T));
  return orders.find((order) => order !== 0) ?? ascending(a.length, b.length);
}

/** Numeric identifiers sort before alphanumeric ones. */
function compareIdentifiers(a: string, b: string): number {
  const [isANumber, isBNumber] = [/^\d+$/.test(a), /^\d+$/.test(b)];
  if (isANumber !== isBNumber) return isANumber ? -1 : 1;
  return isANumber ? ascending(Number(a), Number(b)) : ascending(a, b);
}

export function compareVersions(a: Version, b: Version): number {
  return (
    compareLists(a.numbers, b.numbers, ascending) ||
    Number(a.prerelease === '') - Number(b.prerelease === '') ||
    compareLists(a.prerelease.split('.'), b.prerelease.split('.'), compareIdentifiers)
  );
}

/** Returns undefined for a malformed range. */
export function parseRange(text: string): ((version: Version) => boolean) | undefined {
  const alternatives = text.split('||').map((part) =>
    part
      .replace(/\s+/g, ' ')
      .replace(/(^|[ ,])([^ ,]+) - ([^ ,]+)/g, '$1>=$2 <=$3')
      .replace(/([=<>~^]) /g, '$1')
      .split(/[ ,]/)
      .filter((word) => word !== '')
      .map(parseBound),
  );
  if (alternatives.some((bounds) => bounds.length === 0 || bounds.includes(undefined)))
    return undefined;
  return (version) =>
    alternatives.some(
      (bounds) =>
        bounds.every((bound) => bound?.admits(version)) &&
        (version.prerelease === '' || bounds.some((bound) => bound?.hasPrerelease)),
    );
}

export function satisfies(version: string, range: string): boolean {
  const parsed = parseVersion(version);
  return parsed !== undefined && parseRange(range)?.(parsed) === true;
}

function parseBound(
  text: string,
): { readonly hasPrerelease: boolean; admits(version: Version): boolean } | undefined {
  const [, operator = '', digits, prerelease = ''] = boundPattern.exec(text) ?? [];
  if (digits === undefined) return undefined;

  // `1.2` and `1.2.x` specify two numbers and leave the third open.
  const given = (/^\d+(\.\d+)*/.exec(digits)?.[0].split('.') ?? []).map(Number);
  const least: Version = {
    numbers: [given[0] ?? 0, given[1] ?? 0, given[2] ?? 0],
    prerelease,
    metadata: '',
  };
  const compareFirst = (version: Version, count: number): number =>
    compareLists(version.numbers.slice(0, count), given.slice(0, count), ascending);

  const admits = (version: Version): boolean => {
    const isAtLeast = compareVersions(version, least) >= 0;
    const order =
      given.length === 3 ? compareVersions(version, least) : compareFirst(version, given.length);
    if (operator === '>=' || operator === '=>') return isAtLeast;
    if (operator === '<=' || operator === '=<') return order <= 0;
    if (operator === '<') return !isAtLeast;
    if (operator === '>') return order > 0;
    if (operator === '!=') return order !== 0;
    if (operator === '' || operator === '=') return isAtLeast && order === 0;

    const fixed = operator === '^' ? given.findIndex((number) => number > 0) + 1 || 3 : 2;
    return isAtLeast && compareFirst(version, Math.min(fixed, given.length)) === 0;
  };

  return { hasPrerelease: prerelease !== '', admits };
}
