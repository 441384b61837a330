// A subset of sed.
import { definedFields } from '../../../api/meta/defined-fields.ts';
import { absolutePath } from '../files.ts';
import { checkSize } from '../limits.ts';
import { applet, getopt, inputs, linesOf } from './applet.ts';
import { basicToExtended, expandClasses } from './grep.ts';
import { compilePattern, splitAt } from './pattern.ts';

/** s, d, p, q with line numbers, $, and /patterns/ as addresses. */
export const sed = applet('sed', function* (host, args) {
  const { flags, lists, operands } = getopt(args, 'e:');
  const [script = '', ...files] = lists.has('e') ? [(lists.get('e') ?? []).join('\n'), ...operands] : operands;
  const extended = flags.has('E') || flags.has('r');
  const toPattern = (source: string, ignoresCase = false) =>
    compilePattern(expandClasses(extended ? source : basicToExtended(source)), ignoresCase);
  const rules: { from?: string; to?: string; action: string }[] = [];
  for (const part of script
    .split(/;(?=(?:[^/]*\/[^/]*\/)*[^/]*$)|\n/)
    .map((each) => each.trim())
    .filter((each) => each !== '')) {
    const match = /^(\d+|\$|\/(?:\\.|[^/])*\/)?(?:,(\d+|\$|\/(?:\\.|[^/])*\/))?\s*([\s\S]*)$/.exec(part);
    rules.push({ ...definedFields({ from: match?.[1], to: match?.[2] }), action: match?.[3] ?? '' });
  }
  const { texts, code } = yield* inputs(host, 'sed', files);
  for (const { name, text } of texts) {
    const lines = linesOf(text);
    const out: string[] = [];
    const active = new Set<number>();
    let quit = false;
    let added = 0;
    lines.forEach((original, index) => {
      if (quit) return;
      let line = original;
      let deleted = false;
      const at = (address: string): boolean => {
        if (address === '$') return index === lines.length - 1;
        return address.startsWith('/') ? toPattern(address.slice(1, -1)).test(line) : Number(address) === index + 1;
      };
      rules.forEach((rule, number) => {
        if (deleted) return;
        let applies = true;
        if (rule.from !== undefined && rule.to !== undefined) {
          if (active.has(number)) {
            if (at(rule.to)) active.delete(number);
          } else if (at(rule.from)) {
            if (!(/^\d+$/.test(rule.to) && Number(rule.to) <= index + 1)) active.add(number);
          } else applies = false;
        } else if (rule.from !== undefined) applies = at(rule.from);
        if (!applies) return;
        const action = rule.action;
        if (action === 'd') deleted = true;
        else if (action === 'p') out.push(line);
        else if (action === 'q') quit = true;
        else if (action.startsWith('s')) {
          const mark = action[1] ?? '/';
          const [, pattern = '', replacement = '', options = ''] = splitUnescaped(action, mark);
          const found = toPattern(pattern, /i/i.test(options)).findAll(line, options.includes('g') ? undefined : 1);
          const replaced = found.map(({ groups }) => {
            const piece = fillIn(replacement, groups);
            checkSize((added += piece.length));
            return piece;
          });
          line = splitAt(line, found)
            .map((kept, at) => kept + (replaced[at] ?? ''))
            .join('');
          if (found.length > 0 && options.includes('p')) out.push(line);
        } else if (/^[aic]/.test(action)) {
          const added = action.slice(1).replace(/^\\?\s*/, '');
          if (action.startsWith('i')) out.push(added);
          else if (action.startsWith('c')) line = added;
          else {
            out.push(line);
            line = added;
          }
        }
      });
      if (!deleted && !flags.has('n')) out.push(line);
    });
    const result = out.map((line) => `${line}\n`).join('');
    if (flags.has('i') && name !== '-') host.disk.write(absolutePath(host, name), result);
    else host.output.write(result);
  }
  return code;
});

/** A replacement with its `&`, `\1` and escapes filled in. */
function fillIn(replacement: string, groups: readonly (string | undefined)[]): string {
  return replacement.replace(/\\(\d)|\\(.)|&/g, (_, digit: string | undefined, escaped: string | undefined) => {
    if (escaped !== undefined) return escaped === 'n' ? '\n' : escaped;
    return groups[Number(digit ?? 0)] ?? '';
  });
}

function splitUnescaped(text: string, mark: string): string[] {
  const parts: string[] = [''];
  for (let i = 0; i < text.length; i++) {
    if (text[i] === '\\' && text[i + 1] === mark) {
      parts[parts.length - 1] += mark;
      i++;
    } else if (text[i] === '\\') {
      parts[parts.length - 1] += text[i] as string;
      parts[parts.length - 1] += text[++i] ?? '';
    } else if (text[i] === mark) parts.push('');
    else parts[parts.length - 1] += text[i] as string;
  }
  return parts;
}
