// The options for an embedded page (`?embed=v1&...`). `store/address/address.ts` determines which scene it
// shows.
import { sceneAttributes } from '#scripted/syntax.ts';

/** The values of `?controls=` (docs/embedding-reference.md). */
export const controlNames = [
  'failures',
  'terminal',
  'yaml',
  'time',
  'caption',
  'subtitle',
] as const;
export type ControlName = (typeof controlNames)[number];

/** Whether the reader has a way to change the cluster, besides the picture itself. */
export const invitesAction = (controls: readonly ControlName[]): boolean =>
  controls.some((name) => ['failures', 'terminal', 'yaml'].includes(name));

export interface EmbedOptions {
  /** Whether the page is the panel for runnable code blocks rather than a scene. */
  readonly servesBlocks: boolean;
  /** Whether the page is the `components` figure: the map, with that figure's controls. */
  readonly isFigure: boolean;
  /** Whether the scene has steps, or an attribute that directs its picture. */
  readonly isScripted: boolean;
  readonly controls: readonly ControlName[];
  /** Whether the pictures leave out the demo shop. */
  readonly hidesDemo: boolean;
  /** The indexes of a shared run's inputs that its poster leaves out, such as typos. */
  readonly unlisted: readonly number[];
  /** Whether a scripted scene shows each command and its output below the caption. */
  readonly hasCommands: boolean;
  /** `view`: starts when scrolled into view; `tap`: waits for a tap; `now`: starts immediately. */
  readonly start: 'view' | 'tap' | 'now';
  /** Whether the story advances automatically, without Next. */
  readonly autoplay: boolean;
  /** Replaces the story's title. */
  readonly heading: string | undefined;
}

/** Parses a URL's query string and fragment. Undefined unless it contains `embed`. */
export function parseEmbed(search: string, hash = ''): EmbedOptions | undefined {
  const query = new URLSearchParams(search.toLowerCase());
  if (!query.has('embed')) return undefined;

  const start = query.get('start');
  const controls = (query.get('controls') ?? 'subtitle time').split(/[\s,]+/);
  return {
    servesBlocks: query.get('embed') === 'blocks',
    isFigure: query.get('figure') === 'components',
    isScripted: /[#&]steps=/.test(hash) || sceneAttributes.some((name) => query.has(name)),
    controls: controlNames.filter((name) => controls.includes(name)),
    hidesDemo: query.get('demo') === 'hidden',
    unlisted: query.get('unlisted')?.match(/\d+/g)?.map(Number) ?? [],
    hasCommands: query.get('commands') !== 'hidden',
    start: start === 'tap' || start === 'now' ? start : 'view',
    heading: new URLSearchParams(search).get('heading')?.slice(0, 100),
    autoplay: !['0', 'false'].includes(query.get('autoplay') ?? '0'),
  };
}
