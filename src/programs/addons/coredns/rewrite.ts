// The rewrite plugin's rules for names. Source: coredns/plugin/rewrite/name.go.
import { compileRegex } from '#lang/regex/regex.ts';

export interface Rewrite {
  /** Both names end with a dot. Undefined if the rule does not match. */
  apply(name: string): string | undefined;
  /** Whether later rules are still tried after this one matches. */
  readonly continues: boolean;
}

const withDot = (name: string): string => (name.endsWith('.') ? name : `${name}.`);

/**
 * `words` follow `rewrite`: `[stop|continue] name [TYPE] FROM TO [answer ...]`. Undefined for a
 * rule that rewrites anything but the name. The `answer` options have no effect, because the
 * resolvers here don't check a record's name.
 */
export function parseRewrite(
  words: readonly string[],
): Rewrite | { readonly problem: string } | undefined {
  const continues = words[0] === 'continue';
  const [field, ...args] = words
    .slice(continues || words[0] === 'stop' ? 1 : 0)
    .map((word) => word.replace(/^"(.*)"$/, '$1'));
  if (field !== 'name') return undefined;
  if (args.length < 2) return { problem: 'too few arguments for a name rule' };

  const [type, from = '', to = ''] = args.length === 2 ? ['exact', ...args] : args;
  const [whole, part] = [withDot(from).toLowerCase(), from.toLowerCase()];
  switch (type) {
    case 'exact':
      return { continues, apply: (name) => (name === whole ? withDot(to) : undefined) };
    case 'prefix':
      return {
        continues,
        apply: (name) => (name.startsWith(part) ? to + name.slice(part.length) : undefined),
      };
    case 'suffix':
      return {
        continues,
        apply: (name) =>
          name.endsWith(whole) ? name.slice(0, -whole.length) + withDot(to) : undefined,
      };
    case 'substring':
      return {
        continues,
        apply: (name) => (name.includes(part) ? name.split(part).join(to) : undefined),
      };
    case 'regex': {
      const regex = compileRegex(from);
      if ('problem' in regex) return { problem: `invalid regex matching pattern: ${from}` };

      const apply = (name: string): string | undefined => {
        const groups = regex.find(name)?.groups;
        return (
          groups && withDot(to).replace(/\{(\d+)\}/g, (_, at: string) => groups[Number(at)] ?? '')
        );
      };

      return { continues, apply };
    }
    default:
      return {
        problem: `name rule supports only exact, prefix, suffix, substring, and regex name matching, received: ${type}`,
      };
  }
}

/** `name` and the result have no trailing dot. */
export function rewriteName(name: string, rules: readonly Rewrite[]): string {
  let current = `${name}.`;
  for (const { apply, continues } of rules) {
    const next = apply(current);
    current = next ?? current;
    if (next !== undefined && !continues) break;
  }

  return current.toLowerCase().replace(/\.$/, '');
}
