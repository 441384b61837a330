// Named time zones, each by its current rule. Intl is not used, because its tables differ between
// engines.
import timeZones from './time-zones.deferred.ts';
import { memoize } from '#lib/memoize.ts';
import { civilTime, formatTime, fromCivil } from '#lib/time.ts';

const hourMs = 3_600_000;
const dayMs = 24 * hourMs;

const ruleOf = memoize(
  (zone: string) =>
    Object.entries(timeZones().zonesByRule).find(([, zones]) =>
      zones.split(/\s+/).includes(zone),
    )?.[0],
);

/** `-9`, `3:30` */
function readHours(text: string): number {
  const [hours = 0, minutes = 0] = text.replace('-', '').split(':').map(Number);
  return (text.startsWith('-') ? -1 : 1) * (hours * hourMs + minutes * 60_000);
}

/** The local time of a transition such as `M3.5.0/2`: the fifth (last) Sunday of March at 2:00. */
function changeMs(change: string, year: number): number {
  const [date = '', time = '2'] = change.slice(1).split('/');
  const [month = 1, week = 1, weekday = 0] = date.split('.').map(Number);
  const firstMs = fromCivil(year, month, 1);
  const day = ((weekday - civilTime(firstMs).weekday + 7) % 7) + (week - 1) * 7;
  const isBeyond = civilTime(firstMs + day * dayMs).month !== month;
  return firstMs + (isBeyond ? day - 7 : day) * dayMs + readHours(time);
}

/**
 * The UTC offset of a zone (`Asia/Seoul`) at `wallMs`, in milliseconds. Undefined for an unknown
 * zone.
 */
export function zoneOffsetMs(zone: string, wallMs: number): number | undefined {
  const [standard, summer = '', start, end = ''] = ruleOf(zone)?.split(',') ?? [];
  if (standard === undefined) return undefined;

  // POSIX offsets are positive west of Greenwich.
  const standardMs = 0 - readHours(standard);
  if (start === undefined) return standardMs;

  const summerMs = summer === '' ? standardMs + hourMs : 0 - readHours(summer);
  const { year } = civilTime(wallMs);
  const [startMs, endMs] = [changeMs(start, year) - standardMs, changeMs(end, year) - summerMs];
  const isSummer =
    startMs < endMs ? wallMs >= startMs && wallMs < endMs : wallMs >= startMs || wallMs < endMs;

  return isSummer ? summerMs : standardMs;
}

/** RFC 3339 with the zone's offset, such as `2026-01-01T09:00:00+09:00`. The default zone is UTC. */
export function formatTimeIn(zone: string | undefined, wallMs: number): string {
  const offsetMs = zone === undefined ? 0 : (zoneOffsetMs(zone, wallMs) ?? 0);
  if (offsetMs === 0) return formatTime(wallMs);

  const hoursAndMinutes = formatTime(Math.abs(offsetMs)).slice(11, 16);
  return formatTime(wallMs + offsetMs).replace('Z', (offsetMs < 0 ? '-' : '+') + hoursAndMinutes);
}
