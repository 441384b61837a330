// Estimates a call's own cost and its result size: cel-go's own functions, and those of Kubernetes
// (apiserver's pkg/cel/library/cost.go).
import { add, fixed, most, multiply, scale, type Range, unknown } from './estimate-range.ts';
import type { CelType } from './types.ts';
import type { CelValue } from './values.ts';

export interface Argument {
  readonly size: Range | undefined;
  readonly type: CelType;
  /** The item size, for a list that is accessed through a variable. */
  readonly itemSize: Range | undefined;
  readonly literal: CelValue | undefined;
}

export interface CallEstimate {
  readonly cost: Range;
  readonly size?: Range;
}

/** Cost factors per character, for traversing a string and for a regular expression. */
const walk = 0.1;
const regex = 0.25;
const one = fixed(1);
const only = (cost: Range): CallEstimate => ({ cost });
const sizeOf = (argument: Argument | undefined): Range => argument?.size ?? unknown;

/** `left` and `right` are the kinds of the first two parameters, counting the receiver. */
export function callEstimate(
  name: string,
  left: string,
  right: string,
  target: Argument | undefined,
  args: readonly Argument[],
): CallEstimate {
  const [first, second] = args;
  switch (name) {
    case 'check':
      return only(fixed(350_000));
    case 'fieldSelector':
    case 'labelSelector':
      return only(add(fixed(10), scale(sizeOf(first), walk), scale(scale(sizeOf(first), 0.5), 50)));
    case 'isSorted':
    case 'sum':
    case 'max':
    case 'min':
    case 'indexOf':
    case 'lastIndexOf':
      return target === undefined ? only(one) : traversal(target);
    case 'url':
    case 'jsonpatch.escapeKey':
      return { cost: scale(sizeOf(first), walk), size: sizeOf(first) };
    case 'lowerAscii':
    case 'upperAscii':
    case 'substring':
    case 'trim':
      return { cost: scale(sizeOf(target), walk), size: sizeOf(target) };
    case 'replace':
      return {
        cost: scale(sizeOf(target), 2 * walk),
        size: replacedSize(sizeOf(target), sizeOf(first), sizeOf(second)),
      };
    case 'split':
      return {
        cost: scale(sizeOf(target), 2 * walk),
        size: {
          min: 0,
          max:
            typeof second?.literal === 'bigint'
              ? Number(BigInt.asUintN(64, second.literal))
              : sizeOf(target).max,
        },
      };
    case 'join':
      return joined(target, first);
    case 'find':
    case 'findAll':
      return {
        cost: matching(sizeOf(target), sizeOf(first)),
        size: { min: 0, max: sizeOf(target).max },
      };
    case 'ip':
      return only(left === 'string' ? scale(sizeOf(first), walk) : one);
    case 'cidr':
    case 'isIP':
    case 'isCIDR':
    case 'quantity':
    case 'isQuantity':
    case 'semver':
    case 'isSemver':
      return only(scale(sizeOf(first), walk));
    case 'ip.isCanonical':
      return only(scale(sizeOf(first), 2 * walk));
    case 'containsIP':
    case 'containsCIDR':
      return only(containment(name, right === 'string' ? sizeOf(first) : undefined));
    case 'validate':
      return only(scale(scale(sizeOf(first), walk), 128 * regex));
    default:
      return listExtension(name, left, target, args) ?? standard(name, left, right, target, args);
  }
}

/** cel-go's list extension. Undefined for any other function. */
function listExtension(
  name: string,
  left: string,
  target: Argument | undefined,
  [first, second]: readonly Argument[],
): CallEstimate | undefined {
  switch (name) {
    case 'lists.range':
      return listing(literalSize(first, most));
    case 'slice':
      return target === undefined
        ? only(one)
        : listing(
            fixed(
              Math.max(0, literalSize(second, sizeOf(target).max).max - literalSize(first, 0).max),
            ),
          );
    case 'reverse':
      return left === 'list' ? listing(sizeOf(target)) : only(one);
    case 'flatten':
      return listing(sizeOf(target), first === undefined ? 1 : literalSize(first, most).max);
    case 'distinct':
    case 'sort':
      return compared(sizeOf(target), target?.type);
    case '@sortByAssociatedKeys':
      return compared(sizeOf(first), first?.type);
    default:
      return undefined;
  }
}

/** CEL's standard functions. Any that is not listed costs 1. */
function standard(
  name: string,
  left: string,
  right: string,
  target: Argument | undefined,
  args: readonly Argument[],
): CallEstimate {
  const [first, second] = args;
  switch (name) {
    case '_==_':
    case '_!=_':
      return only(
        name === '_==_' && isOpaquePair(first, second)
          ? opaqueEquality(first?.type, sizeOf(second))
          : comparison(sizeOf(first), sizeOf(second)),
      );
    case '_<_':
    case '_<=_':
    case '_>_':
    case '_>=_':
      return only(
        left === 'string' || left === 'bytes' ? comparison(sizeOf(first), sizeOf(second)) : one,
      );
    case '_+_': {
      const whole = add(sizeOf(first), sizeOf(second));
      if (left === 'list') return { cost: one, size: whole };
      return left === 'string' || left === 'bytes'
        ? { cost: scale(whole, walk), size: whole }
        : only(one);
    }
    case '@in':
      return only(right === 'list' ? scale(sizeOf(second), 1) : one);
    case 'startsWith':
    case 'endsWith':
      return only(scale(sizeOf(first), walk));
    case 'contains':
      return only(
        target === undefined
          ? one
          : multiply(scale(sizeOf(target), walk), scale(sizeOf(first), walk)),
      );
    case 'matches':
      return only(
        target === undefined
          ? matching(sizeOf(first), sizeOf(second))
          : matching(sizeOf(target), sizeOf(first)),
      );
    case 'format':
      return only(scale(sizeOf(target), walk));
    case 'bytes':
      return left === 'string'
        ? {
            cost: scale(sizeOf(first), walk),
            size: {
              min: sizeOf(first).min,
              max: add(sizeOf(first), sizeOf(first), sizeOf(first), sizeOf(first)).max,
            },
          }
        : only(one);
    case 'string':
      return left === 'bytes'
        ? {
            cost: scale(sizeOf(first), walk),
            size: { min: Math.floor(sizeOf(first).min / 4), max: sizeOf(first).max },
          }
        : only(one);
    case 'strings.quote':
      return {
        cost: scale(sizeOf(first), walk),
        size: add(fixed(2), { min: sizeOf(first).min, max: add(sizeOf(first), sizeOf(first)).max }),
      };
    default:
      return only(one);
  }
}

/** Comparing two scalars costs 1; values without a size in their schema cost 0. */
function comparison(a: Range, b: Range): Range {
  const max = Math.min(a.max, b.max);
  return scale({ min: max > 0 ? 1 : 0, max }, walk);
}

const isOpaquePair = (a: Argument | undefined, b: Argument | undefined): boolean =>
  a?.type.kind === 'opaque' && b?.type.kind === 'opaque' && a.type.name === b.type.name;

function opaqueEquality(type: CelType | undefined, other: Range): Range {
  const name = type?.kind === 'opaque' ? type.name : '';
  if (name.endsWith('NamedFormat')) return scale({ min: 1, max: 64 }, walk);
  return name.endsWith('URL') ? scale({ min: 1, max: other.max }, walk) : one;
}

/** A new list with this many items. */
const listing = (size: Range, factor = 1): CallEstimate => ({
  cost: add(fixed(11), scale(size, factor)),
  size,
});
const literalSize = (argument: Argument | undefined, otherwise: number): Range =>
  fixed(typeof argument?.literal === 'bigint' ? Math.max(0, Number(argument.literal)) : otherwise);

/** The cost of comparing every item with every other. */
function compared(size: Range, type: CelType | undefined): CallEstimate {
  const item = type?.kind === 'list' ? type.item.kind : '';
  return listing(multiply(size, size), item === 'string' || item === 'bytes' ? 2 + walk : 2);
}

/** The cost of one pass over a list or a string. Lists of strings are compared string by string. */
function traversal({ size = unknown, type, itemSize = unknown }: Argument): CallEstimate {
  if (type.kind !== 'list') return only(scale(size, walk));

  const isLong = type.item.kind === 'string' || type.item.kind === 'bytes';
  return only(multiply(size, isLong ? add(one, scale(itemSize, walk)) : one));
}

/** Adds 1 to the string's size, so that an expensive pattern has a cost even on an empty string. */
const matching = (text: Range, pattern: Range): Range =>
  multiply(scale(add(text, one), walk), scale(pattern, regex));

function replacedSize(text: Range, old: Range, by: Range): Range {
  // The longest result replaces the shortest match by the longest replacement as often as possible.
  // An empty match occurs around every character.
  const most = longestReplacement(text, old, by);
  const least = shortestReplacement(text, old, by);
  return add(multiply({ min: least.count, max: most.count }, by), {
    min: least.kept,
    max: most.kept,
  });
}

function joined(list: Argument | undefined, separator: Argument | undefined): CallEstimate {
  const count = list?.size ?? unknown;
  let size = list?.type.kind === 'list' ? multiply(count, list.itemSize ?? unknown) : fixed(0);
  if (separator !== undefined)
    size = add(
      size,
      multiply(separator.size ?? unknown, {
        min: Math.max(0, count.min - 1),
        max: Math.max(0, count.max - 1),
      }),
    );
  return { cost: scale(size, walk), size };
}

/** The cost of comparing the addresses' bytes, plus parsing a string argument. */
function containment(name: string, text: Range | undefined): Range {
  const bytes: Range = { min: 4, max: 16 };
  const compared = scale(add(bytes, bytes), walk);
  const masked = name === 'containsCIDR' ? add(scale(bytes, walk), one) : fixed(0);
  return add(compared, masked, text === undefined ? fixed(0) : scale(text, walk));
}

/**
 * How many matches `text.replace(old, by)` replaces and how many characters it keeps, when its
 * result is longest.
 */
function longestReplacement(text: Range, old: Range, by: Range): { count: number; kept: number } {
  if (old.min === 0) return { count: text.max + 1, kept: text.max };
  if (by.max <= old.min) return { count: 0, kept: text.max };
  return { count: Math.ceil(text.max / old.min), kept: 0 };
}

function shortestReplacement(text: Range, old: Range, by: Range): { count: number; kept: number } {
  if (old.max === 0) return { count: text.min + 1, kept: text.min };
  if (old.max <= by.min) return { count: 0, kept: text.min };
  return { count: Math.ceil(text.min / old.max), kept: 0 };
}
