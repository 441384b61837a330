// Encodes a lesson's files for a link, as base64url of deflated JSON.
import * as v from 'valibot';
import type { Lesson, Parsed, LessonFiles } from './lesson.ts';
import { parseLesson } from './parse-lesson.ts';
import { packJson, unpackJson } from '#lib/packed-json.ts';

/**
 * The total size limit for all files. A link that inflates to more is truncated and fails to parse.
 */
const maxBytes = 256 * 1024;

export const filesSchema = v.record(v.string(), v.string());

/** Encodes a lesson's files as a string for a link. */
export function packLesson(files: LessonFiles): string {
  return packJson(files);
}

/** Never throws. A corrupt link is reported as a problem in the file `link`. */
export function unpackLesson(packed: string): Parsed<Lesson> {
  try {
    return parseLesson(v.parse(filesSchema, unpackJson(packed, maxBytes)));
  } catch {
    return {
      value: undefined,
      problems: [{ file: 'link', line: 0, message: 'is incomplete, or larger than 256 KiB' }],
    };
  }
}
