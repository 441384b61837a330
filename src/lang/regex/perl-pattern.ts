// Patterns of programs that support more than Go's syntax, such as grep and nginx. They cannot hang
// either.
import { compileRegex, type Regex } from './regex.ts';

export type Pattern = Pick<Regex, 'test' | 'findAll'>;

export function compilePerlPattern(
  source: string,
  ignoresCase: boolean,
): Pattern | { readonly problem: string } {
  const regex = compileRegex((ignoresCase ? '(?i)' : '') + source);
  if (!('problem' in regex)) return regex;

  // Only JavaScript's engine supports backreferences and lookarounds. It backtracks, so it gets no
  // repeated group and few repetitions.
  const signs = source.replace(/\\.|\[[^\]]*\]|\(\?/g, '');
  const native =
    /\)[*+{]/.test(signs) || signs.split(/[*+?{|]/).length > 5
      ? undefined
      : compileNative(source, ignoresCase);
  if (native === undefined) return regex;
  return {
    test: (text) => text.search(native) >= 0,
    findAll: (text, limit) =>
      [...text.matchAll(native)]
        .slice(0, limit)
        .map((groups) => ({ start: groups.index, end: groups.index + groups[0].length, groups })),
  };
}

function compileNative(source: string, ignoresCase: boolean): RegExp | undefined {
  try {
    return new RegExp(source, ignoresCase ? 'gi' : 'g');
  } catch {
    return undefined;
  }
}
