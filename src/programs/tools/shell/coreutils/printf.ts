// printf, and its formats for awk.
import { refuseOption } from '#client/options.ts';
import { unescape } from '../escapes.ts';
import { checkSize } from '../limits.ts';
import { simple } from './applet.ts';

export const printf = simple('printf', (host, args) => {
  if (args[0] === '-v') throw refuseOption('-v');

  const [format = '', ...rest] = args[0] === '--' ? args.slice(1) : args;
  let index = 0;
  let out = '';
  do {
    out += formatText(format, () => rest[index++] ?? '');
    checkSize(out.length);
  } while (index > 0 && index < rest.length);

  host.output.write(out);
  return 0;
});

/** `nextValue` returns the argument for each conversion. */
export function formatText(
  format: string,
  nextValue: (verb: string | undefined) => string,
): string {
  let length = 0;
  return format.replace(
    /\\(?:x[0-9a-fA-F]{1,2}|0[0-7]{0,3}|[0-7]{1,3}|.)|%%|%([-+ 0#]*)(\d+|\*)?(?:\.(\d+))?([sdiuxXofcbqeg])/gs,
    (
      whole,
      flags: string | undefined,
      width: string | undefined,
      precision: string | undefined,
      verb: string | undefined,
    ) => {
      if (whole.startsWith('\\')) return unescape(whole);
      if (whole === '%%') return '%';

      const size = Number(width === '*' ? nextValue('d') : (width ?? 0));
      const text = formatArgument(verb, nextValue(verb), precision);
      checkSize((length += Math.max(size, text.length)));
      return (flags ?? '').includes('-')
        ? text.padEnd(size)
        : text.padStart(size, (flags ?? '').includes('0') ? '0' : ' ');
    },
  );
}

/** Applies one of printf's conversions, without padding. */
function formatArgument(
  verb: string | undefined,
  value: string,
  precision: string | undefined,
): string {
  if (verb === 'd' || verb === 'i' || verb === 'u') return String(Math.trunc(Number(value) || 0));
  if (verb === 'x') return (Math.trunc(Number(value)) || 0).toString(16);
  if (verb === 'X') return (Math.trunc(Number(value)) || 0).toString(16).toUpperCase();
  if (verb === 'o') return (Math.trunc(Number(value)) || 0).toString(8);
  if (verb === 'f') return (Number(value) || 0).toFixed(Math.min(100, Number(precision ?? 6)));
  if (verb === 'c') return value.slice(0, 1);
  if (verb === 'b') return unescape(value);
  if (precision !== undefined) return value.slice(0, Number(precision));
  return value;
}
