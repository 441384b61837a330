// A learner's progress as a link that a teacher can read. It isn't signed, so it can't be verified.
import * as v from 'valibot';

const lessonId = v.pipe(v.string(), v.regex(/^[\w-]{1,80}$/));
const reportSchema = v.object({
  name: v.pipe(v.string(), v.trim(), v.nonEmpty(), v.maxLength(80)),
  done: v.pipe(v.array(lessonId), v.maxLength(500)),
  /** Unfinished lessons and the step reached in each (1-based). */
  started: v.record(lessonId, v.pipe(v.number(), v.safeInteger(), v.minValue(1))),
  alone: v.optional(v.pipe(v.array(lessonId), v.maxLength(500))),
  /** The percentage score for each exam: `cka-short:7`. */
  scores: v.optional(
    v.record(
      v.pipe(v.string(), v.regex(/^\w{1,20}-(short|full):\d{1,9}$/)),
      v.pipe(v.number(), v.minValue(0), v.maxValue(100)),
    ),
  ),
});
export type Report = v.InferOutput<typeof reportSchema>;

/** The link's fragment: `#report=` followed by base64url-encoded JSON. */
export function encodeReport(report: Report): string {
  const base64 = btoa(String.fromCharCode(...new TextEncoder().encode(JSON.stringify(report))));
  return `#report=${base64.replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '')}`;
}

/**
 * Finds the reports in any text, such as a chat log, sorted by name. If a name appears twice, the
 * later report wins.
 */
export function findReports(text: string): {
  readonly reports: readonly Report[];
  readonly damaged: number;
} {
  const byName = new Map<string, Report>();
  let damaged = 0;
  for (const [, packed = ''] of text.matchAll(/#report=([\w-]*)/g)) {
    try {
      const bytes = Uint8Array.from(
        atob(packed.replaceAll('-', '+').replaceAll('_', '/')),
        (letter) => letter.charCodeAt(0),
      );
      const report = v.parse(reportSchema, JSON.parse(new TextDecoder().decode(bytes)));
      byName.set(report.name, report);
    } catch {
      damaged++;
    }
  }

  return { reports: [...byName.values()].sort((a, b) => a.name.localeCompare(b.name)), damaged };
}
