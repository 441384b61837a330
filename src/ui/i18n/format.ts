// Formats numbers for display. Times are virtual, in minutes, seconds and milliseconds.
import { formatText } from '#text/formats.ts';
import { defineTexts } from '#text/text.ts';
import { currentLanguage } from './set-up.ts';

const units = defineTexts('unit', {
  seconds: '{{value}} s',
  minutes: '{{value}} min',
});

function withUnit(value: number, unit: keyof typeof units, language: string): string {
  const { text, params } = units[unit]({ value });
  return formatText(text, params, language);
}

export function clock(ms: number): string {
  const whole = Math.max(0, Math.floor(ms));
  const hours = Math.floor(whole / 3_600_000);
  const minutes = Math.floor(whole / 60_000) % 60;
  const seconds = Math.floor(whole / 1000) % 60;
  const rest = whole % 1000;
  const two = (value: number) => String(value).padStart(2, '0');
  return `${hours > 0 ? `${hours}:` : ''}${two(minutes)}:${two(seconds)}.${String(rest).padStart(3, '0')}`;
}

/** Like `clock`, without the milliseconds. */
export const minutesAndSeconds = (ms: number): string => clock(ms).slice(0, -4);

/**
 * A duration with at most three digits: `0.25 ms`, `40 ms`, `3.2 s`, `5 min`; in Korean `3.2초`,
 * `5분`.
 */
export function span(ms: number): string {
  const language = document.documentElement.lang;
  if (ms < 1) return `${Math.round(ms * 100) / 100} ms`;
  if (ms < 1000) return `${Math.round(ms)} ms`;
  if (ms < 60_000) return withUnit(Math.round(ms / 100) / 10, 'seconds', language);

  const rounded = Math.round(ms / 1000);
  const whole = withUnit(Math.floor(rounded / 60), 'minutes', language);
  const rest = rounded % 60;
  return rest === 0 ? whole : `${whole} ${withUnit(rest, 'seconds', language)}`;
}

/** A countdown in whole seconds: `27 s` or `2:54`; in Korean `27초`. */
export function timeLeft(ms: number, language = document.documentElement.lang): string {
  const seconds = Math.ceil(ms / 1000);
  if (seconds >= 60) return `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, '0')}`;
  return withUnit(seconds, 'seconds', language);
}

/** A real time, in the page's language and the user's time zone. */
export function dateAndTime(ms: number): string {
  const style = { dateStyle: 'medium', timeStyle: 'short' } as const;
  return new Date(ms).toLocaleString(currentLanguage(), style);
}

export function speedText(speed: number): string {
  return `${Number(speed.toPrecision(3))}×`;
}

export function bytes(value: number): string {
  if (value >= 1 << 30) return `${Math.round((value / (1 << 30)) * 10) / 10}Gi`;
  return `${Math.round(value / (1 << 20))}Mi`;
}

export function cpu(milli: number): string {
  return milli % 1000 === 0 ? `${milli / 1000}` : `${Math.round(milli)}m`;
}
