// Validates addresses and CIDRs (apimachinery/pkg/util/validation/ip.go, ValidateNonSpecialIP).
import { invalid, type FieldErrors } from '../validation/field-error.ts';
import { formatIp, maskIp, notAnIp, parseCidr, parseIp, type Cidr } from './ip.ts';

const withoutZeros = (text: string): string => text.replace(/(^|[./])0+(?=\d)/g, '$1');

export function checkIp(errors: FieldErrors, ip: string, field: string): void {
  if (parseIp(ip) !== undefined) return;

  const mapped = /^::ffff:([\d.]+)$/i.exec(ip)?.[1] ?? '';
  const problem = ipProblem(ip, mapped);
  errors.push(invalid(field, ip, problem));
}

export function checkCidr(errors: FieldErrors, cidr: string, field: string): void {
  const range = parseCidr(cidr);
  if (range !== undefined && maskIp(range.ip, range.prefix).bits === range.ip.bits) return;

  const problem = cidrProblem(cidr, range);
  errors.push(invalid(field, cidr, problem));
}

const special: readonly string[][] = [
  ['0.0.0.0/32 ::/128', ''],
  ['127.0.0.0/8 ::1/128', 'in the loopback range (127.0.0.0/8, ::1/128)'],
  ['169.254.0.0/16 fe80::/10', 'in the link-local range (169.254.0.0/16, fe80::/10)'],
  ['224.0.0.0/24 ff02::/16', 'in the link-local multicast range (224.0.0.0/24, ff02::/10)'],
];

/** Rejects unspecified, loopback and link-local addresses. */
export function checkReachableIp(errors: FieldErrors, text: string, field: string): void {
  if (/:|^(0|127|169|224)\./.test(text)) checkSpecialIp(errors, text, field);
}

function checkSpecialIp(errors: FieldErrors, text: string, field: string): void {
  const ip = parseIp(text);
  if (ip === undefined) return;
  for (const [ranges = '', words] of special) {
    const isIn = ranges.split(' ').some((range) => {
      const at = parseCidr(range);
      return (
        at !== undefined &&
        at.ip.family === ip.family &&
        formatIp(maskIp(ip, at.prefix)) === formatIp(at.ip)
      );
    });
    if (isIn)
      errors.push(
        invalid(field, text, `may not be ${words === '' ? `unspecified (${text})` : words}`),
      );
  }
}

function ipProblem(ip: string, mapped: string): string {
  if (parseIp(mapped) !== undefined) return 'must not be an IPv4-mapped IPv6 address';
  if (parseIp(withoutZeros(ip)) !== undefined) return 'must not have leading 0s';
  return notAnIp;
}

function cidrProblem(cidr: string, range: Cidr | undefined): string {
  if (range !== undefined) return 'must not have bits set beyond the prefix length';
  if (parseCidr(withoutZeros(cidr)) !== undefined)
    return 'must not have leading 0s in IP or prefix length';
  return 'must be a valid CIDR value, (e.g. 10.9.8.0/24 or 2001:db8::/64)';
}
