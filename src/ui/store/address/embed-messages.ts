// Version 1 of the postMessage interface between an article and an embedded page. Every message
// also carries `terrarium: 1`.
import * as v from 'valibot';

const commandSchema = v.variant('command', [
  v.object({ command: v.picklist(['play', 'pause', 'next', 'back', 'restart', 'state']) }),
  v.object({
    command: v.literal('goto'),
    step: v.pipe(v.number(), v.safeInteger(), v.minValue(1)),
  }),
  v.object({ command: v.literal('theme'), theme: v.picklist(['light', 'dark']) }),
  v.object({ command: v.literal('seek'), atMs: v.pipe(v.number(), v.finite(), v.minValue(0)) }),
  v.object({
    command: v.literal('run'),
    line: v.pipe(v.string(), v.nonEmpty(), v.maxLength(10_000)),
  }),
]);

/** Messages from the article to the scene. */
export type SceneCommand = v.InferOutput<typeof commandSchema>;

/**
 * Messages from the scene to the article. Steps are 1-based; times are simulated milliseconds since
 * the cluster was powered on.
 */
export type SceneEvent =
  | { readonly event: 'ready' }
  | { readonly event: 'step'; readonly step: number; readonly text: string; readonly atMs: number }
  | { readonly event: 'done'; readonly text: string }
  | {
      readonly event: 'state';
      readonly started: boolean;
      readonly playing: boolean;
      /** Set in response to a `state` command. */
      readonly requested?: true;
      readonly step: number;
      readonly atMs: number;
    }
  /** Sent only by a figure or a scripted scene: the height that it needs, in CSS pixels. */
  | { readonly event: 'size'; readonly height: number }
  | { readonly event: 'error'; readonly message: string };

/**
 * Checks a posted message. Returns undefined for messages of other scripts (no `terrarium` field).
 * @throws if the version is unknown or the command is malformed.
 */
export function parseCommand(data: unknown): SceneCommand | undefined {
  if (typeof data !== 'object' || data === null || !('terrarium' in data)) return undefined;
  if (data.terrarium !== 1) throw new Error('terrarium: this page speaks version 1');

  const parsed = v.safeParse(commandSchema, data);
  if (parsed.success) return parsed.output;
  throw new Error(`${v.getDotPath(parsed.issues[0]) ?? 'command'}: ${parsed.issues[0].message}`);
}
