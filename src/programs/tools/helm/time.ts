// Formats times with Go's layouts, which show how January 2, 2006, 15:04:05 would be written. Every
// machine is in UTC.
import { civilTime, months, weekdays } from '#lib/time.ts';

export const timeLayouts = {
  ansic: 'Mon Jan _2 15:04:05 2006',
  string: '2006-01-02 15:04:05.999999999 -0700 MST',
};

const monthNames =
  'January February March April May June July August September October November December'.split(
    ' ',
  );
const dayNames = 'Sunday Monday Tuesday Wednesday Thursday Friday Saturday'.split(' ');
const two = (number: number): string => String(number).padStart(2, '0');

export function formatLayout(layout: string, ms: number): string {
  const { year, month, day, hour, minute, second, millisecond, weekday } = civilTime(ms);
  const fraction = `.${String(millisecond).padStart(3, '0')}`;
  // List longer tokens before their prefixes.
  const parts: readonly (readonly [string, string | number | undefined])[] = [
    ['January', monthNames[month - 1]],
    ['Jan', months[month - 1]],
    ['Monday', dayNames[weekday]],
    ['Mon', weekdays[weekday]],
    ['2006', year],
    ['01', two(month)],
    ['02', two(day)],
    ['_2', String(day).padStart(2)],
    ['03', two(hour % 12 || 12)],
    ['04', two(minute)],
    ['05', two(second)],
    ['06', two(year % 100)],
    ['15', two(hour)],
    ['1', month],
    ['2', day],
    ['3', hour % 12 || 12],
    ['4', minute],
    ['5', second],
    ['PM', hour < 12 ? 'AM' : 'PM'],
    ['MST', 'UTC'],
    ['Z07:00', 'Z'],
    ['-07:00', '+00:00'],
    ['-0700', '+0000'],
    ['.000', fraction],
    ['.999999999', fraction.replace(/\.?0*$/, '')],
  ];
  const pattern = new RegExp(parts.map(([part]) => part.replace('.', '\\.')).join('|'), 'g');
  return layout.replace(pattern, (found) => String(parts.find(([part]) => part === found)?.[1]));
}
