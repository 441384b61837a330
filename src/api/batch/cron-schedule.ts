// Parses cron schedules like robfig/cron, with its error messages, and computes their next run
// time.
import { civilTime, parseDuration } from '#lib/time.ts';
import { zoneOffsetMs } from '../meta/time-zone.ts';

interface Field {
  readonly values: ReadonlySet<number>;
  /** Whether the field has a `*` or `?` without a step above 1. */
  readonly isAny: boolean;
}

type Calendar = Readonly<Record<'minutes' | 'hours' | 'days' | 'months' | 'weekdays', Field>>;

export type Schedule = Calendar | { readonly everyMs: number };

interface Bounds {
  readonly min: number;
  readonly max: number;
  /** The first name maps to `min`. */
  readonly names?: readonly string[];
}

const macros: Readonly<Record<string, string>> = {
  '@yearly': '0 0 1 1 *',
  '@annually': '0 0 1 1 *',
  '@monthly': '0 0 1 * *',
  '@weekly': '0 0 * * 0',
  '@daily': '0 0 * * *',
  '@midnight': '0 0 * * *',
  '@hourly': '0 * * * *',
};
const monthNames = [
  'jan',
  'feb',
  'mar',
  'apr',
  'may',
  'jun',
  'jul',
  'aug',
  'sep',
  'oct',
  'nov',
  'dec',
];
const dayNames = ['sun', 'mon', 'tue', 'wed', 'thu', 'fri', 'sat'];
const minuteMs = 60_000;
const dayMs = 86_400_000;

class CronProblem extends Error {}

function parseNumber(text: string): number {
  if (!/^[+-]?\d+$/.test(text))
    throw new CronProblem(
      `failed to parse int from ${text}: strconv.Atoi: parsing ${JSON.stringify(text)}: invalid syntax`,
    );

  const value = Number(text);
  if (value < 0) throw new CronProblem(`negative number (${value}) not allowed: ${text}`);
  return value;
}

function parseValue(text: string, { min, names = [] }: Bounds): number {
  const named = names.indexOf(text.toLowerCase());
  return named < 0 ? parseNumber(text) : min + named;
}

/** Parses one list element: `5`, `1-5` or `*`, each with an optional `/step`. */
function parseRange(expression: string, bounds: Bounds): Field {
  const [range = '', stepText, ...more] = expression.split('/');
  const [low = '', high, ...rest] = range.split('-');
  const isStar = low === '*' || low === '?';
  const start = isStar ? bounds.min : parseValue(low, bounds);
  let end = bounds.max;
  if (!isStar) {
    if (rest.length > 0) throw new CronProblem(`too many hyphens: ${expression}`);
    if (high !== undefined) end = parseValue(high, bounds);
    else if (stepText === undefined) end = start;
  }

  if (more.length > 0) throw new CronProblem(`too many slashes: ${expression}`);

  const step = stepText === undefined ? 1 : parseNumber(stepText);
  if (start < bounds.min)
    throw new CronProblem(
      `beginning of range (${start}) below minimum (${bounds.min}): ${expression}`,
    );
  if (end > bounds.max)
    throw new CronProblem(`end of range (${end}) above maximum (${bounds.max}): ${expression}`);
  if (start > end)
    throw new CronProblem(
      `beginning of range (${start}) beyond end of range (${end}): ${expression}`,
    );
  if (step === 0) throw new CronProblem(`step of range should be a positive number: ${expression}`);

  const values = new Set<number>();
  for (let value = start; value <= end; value += step) values.add(value);
  return { values, isAny: isStar && step === 1 };
}

function parseField(text: string, bounds: Bounds): Field {
  const ranges = text
    .split(',')
    .filter((part) => part !== '')
    .map((part) => parseRange(part, bounds));

  return {
    values: new Set(ranges.flatMap(({ values }) => [...values])),
    isAny: ranges.some(({ isAny }) => isAny),
  };
}

function parseText(text: string): Schedule {
  if (text.trim() === '') throw new CronProblem('empty spec string');
  if (text.startsWith('@every ')) {
    const duration = text.slice('@every '.length);
    const everyMs = parseDuration(duration);
    if (everyMs === undefined)
      throw new CronProblem(
        `failed to parse duration ${text}: time: invalid duration ${JSON.stringify(duration)}`,
      );
    return { everyMs: Math.max(1000, everyMs) };
  }

  const expanded = text.startsWith('@') ? macros[text] : text;
  if (expanded === undefined) throw new CronProblem(`unrecognized descriptor: ${text}`);

  const fields = expanded.trim().split(/\s+/);
  if (fields.length !== 5)
    throw new CronProblem(
      `expected exactly 5 fields, found ${fields.length}: [${fields.join(' ')}]`,
    );

  const [minute = '', hour = '', day = '', month = '', weekday = ''] = fields;
  return {
    minutes: parseField(minute, { min: 0, max: 59 }),
    hours: parseField(hour, { min: 0, max: 23 }),
    days: parseField(day, { min: 1, max: 31 }),
    months: parseField(month, { min: 1, max: 12, names: monthNames }),
    weekdays: parseField(weekday, { min: 0, max: 6, names: dayNames }),
  };
}

/** Ignores a leading `TZ=` or `CRON_TZ=`, which validation rejects. */
export function parseSchedule(text: string): Schedule | { readonly problem: string } {
  try {
    return parseText(text.replace(/^(CRON_)?TZ=\S* /, ''));
  } catch (error) {
    if (error instanceof CronProblem) return { problem: error.message };
    throw error;
  }
}

/**
 * The first time after `afterMs` that matches the schedule in `zone`. Undefined if there is none
 * within five years.
 */
export function nextTime(schedule: Schedule, afterMs: number, zone = 'UTC'): number | undefined {
  if ('everyMs' in schedule) return Math.floor(afterMs / 1000) * 1000 + schedule.everyMs;

  let at = (Math.floor(afterMs / minuteMs) + 1) * minuteMs;
  const limit = afterMs + 5 * 366 * dayMs;
  while (at < limit) {
    const { month, day, weekday, hour, minute } = civilTime(at + (zoneOffsetMs(zone, at) ?? 0));
    const isDay = schedule.months.values.has(month) && dayMatches(schedule, day, weekday);
    // A day may have only 23 hours, so advance through its last hour in a separate step.
    if (!isDay) at += (Math.max(1, 23 - hour) * 60 - minute) * minuteMs;
    else if (!schedule.hours.values.has(hour)) at += (60 - minute) * minuteMs;
    else if (schedule.minutes.values.has(minute)) return at;
    else at += minuteMs;
  }

  return undefined;
}

function dayMatches(schedule: Calendar, day: number, weekday: number): boolean {
  const byDay = schedule.days.values.has(day);
  const byWeekday = schedule.weekdays.values.has(weekday);
  // When both fields restrict the day, one match is enough.
  return schedule.days.isAny || schedule.weekdays.isAny ? byDay && byWeekday : byDay || byWeekday;
}
