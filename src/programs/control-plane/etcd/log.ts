// etcd's log: one JSON object per line.

export function logLine(
  level: 'info' | 'warn' | 'fatal',
  message: string,
  fields: Readonly<Record<string, string>> = {},
): string {
  return `${JSON.stringify({ level, msg: message, ...fields })}\n`;
}
