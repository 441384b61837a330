// Which tags of a known image exist: versions in ranges, with the flavours that its publisher builds.

export interface TagRule {
  /** Ranges of versions by their first numbers, separated by spaces: `1.7..1.31` has every patch of these, `14..18` every minor. */
  readonly versions?: string;
  /** Words that may follow a version or stand alone, as regular expressions: `1.27-alpine3.20`, `alpine`, `management-alpine`. */
  readonly flavours?: readonly string[];
  /** Further tags, whole, separated by spaces. */
  readonly names?: string;
  /** No `latest` was ever pushed. */
  readonly withoutLatest?: true;
}

export const alpine = 'alpine[0-9.]*';
export const debian = '(trixie|bookworm|bullseye|buster|stretch|jessie)';
export const ubuntu = '(resolute|noble|jammy|focal|bionic|xenial|trusty)';

/** No project has published more patches of one minor version than this. */
const maxPatches = 99;

export function hasTag(rule: TagRule, tag: string): boolean {
  if (tag === 'latest') return rule.withoutLatest !== true;
  if (rule.names?.split(' ').includes(tag) === true) return true;
  const [, version, rest] = /^(?:v?(\d+(?:\.\d+)*)(?=-|$)-?)?(.*)$/.exec(tag) ?? [];
  if (version !== undefined && !isReleased(rule.versions ?? '', version)) return false;
  const parts = rest === undefined || rest === '' ? [] : rest.split('-');
  if (version === undefined && parts.length === 0) return false;
  const flavours = (rule.flavours ?? []).map((each) => new RegExp(`^(?:${each})$`));
  return parts.every((part) => flavours.some((flavour) => flavour.test(part)));
}

function isReleased(ranges: string, version: string): boolean {
  const numbers = version.split('.').map(Number);
  return ranges.split(' ').some((range) => {
    const [low = '', high = low] = range.split('..');
    return isWithin(numbers, low.split('.'), high.split('.'));
  });
}

/** A shorter version names the newest that begins so: `1` is within 1.7..1.31. */
function isWithin(version: readonly number[], low: readonly string[], high: readonly string[]): boolean {
  for (let at = 0; at < version.length; at++) {
    const number = version[at] as number;
    const [least, most] = [low[at], high[at]];
    if (least === undefined || most === undefined) return number <= maxPatches && version.length <= low.length + 3;
    if (number < Number(least) || number > Number(most)) return false;
  }
  return true;
}

/** `1.27.3` of `1.27.3-alpine`; `newest` for a tag that names no version. */
export const versionOf = (tag: string, newest: string): string => /^v?(\d[\d.]*)/.exec(tag)?.[1] ?? newest;
