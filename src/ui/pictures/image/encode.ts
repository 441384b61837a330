// Encodes a film as an image file.
import { addMetadata } from 'meta-png';
import { gifWithRun, marked, svgWithRun } from './carried-run.ts';
import { animatedSvg, markupOf, svgDocument, type Film } from './film.ts';
import { embedFonts, loadFonts } from './fonts.ts';
import { encodeGif, type Still } from './gif.ts';
import { nextTask } from './next-task.ts';
import { paintShape, parseShapes } from './paint.ts';

export type Format = 'png' | 'svg' | 'animated' | 'gif';

/** A narrow GIF is for phones, whose screens have at least two pixels for each CSS pixel. */
const gifScaleOf = ({ width }: Film): number => (width < 480 ? 2 : 1);

function rasterize(film: Film, body: string, scale: number): OffscreenCanvasRenderingContext2D {
  const canvas = new OffscreenCanvas(film.width * scale, film.height * scale);
  const paint = canvas.getContext('2d', {
    willReadFrequently: true,
  }) as OffscreenCanvasRenderingContext2D;

  paint.scale(scale, scale);
  paint.textRendering = 'geometricPrecision';
  paint.fillStyle = film.background;
  paint.fillRect(0, 0, film.width, film.height);
  paintShape(paint, parseShapes(body));
  return paint;
}

/** Frames that look the same become one longer still. */
async function* stillsOf(film: Film, onFrame?: (share: number) => void): AsyncIterable<Still> {
  const bodies = film.frames.map(({ shapes }) => markupOf(shapes));
  let durationMs = 0;

  for (const [index, body] of bodies.entries()) {
    durationMs += film.frames[index]?.durationMs ?? 0;
    if (body === bodies[index + 1]) continue;

    // Lets the page paint the progress, and take a click on Cancel.
    await nextTask();
    onFrame?.(index / bodies.length);

    const paint = rasterize(film, body, gifScaleOf(film));
    const { data } = paint.getImageData(0, 0, paint.canvas.width, paint.canvas.height);
    yield { pixels: new Uint32Array(data.buffer), durationMs };
    durationMs = 0;
  }
}

interface EncodeOptions {
  /** The text of a link, for a file that reopens its run. Without it, the file has only the picture. */
  readonly run?: string | undefined;
  /** For a GIF, it gets the share of the frames that are done, and may throw to cancel. */
  readonly onFrame?: (share: number) => void;
}

/** A PNG has two pixels for each CSS pixel. */
export async function encodePicture(
  film: Film,
  format: Format,
  { run, onFrame }: EncodeOptions = {},
): Promise<File> {
  const still = markupOf(film.frames[0]?.shapes ?? []);
  const svgFile = (svg: string, name: string) =>
    new File([run ? svgWithRun(svg, run) : svg], name, { type: 'image/svg+xml' });
  await loadFonts(film);

  switch (format) {
    case 'svg':
      return svgFile(svgDocument(film, still, await embedFonts(film)), 'terrarium.svg');
    case 'animated':
      return svgFile(animatedSvg(film, await embedFonts(film)), 'terrarium-figure.svg');
    case 'gif': {
      const scale = gifScaleOf(film);
      const gif = await encodeGif(film.width * scale, film.height * scale, stillsOf(film, onFrame));
      const bytes = run ? gifWithRun(gif, run) : gif;
      return new File([bytes.slice()], 'terrarium-figure.gif', { type: 'image/gif' });
    }
    case 'png': {
      const blob = await rasterize(film, still, 2).canvas.convertToBlob();
      const png = new Uint8Array(await blob.arrayBuffer());
      const bytes = run ? addMetadata(png, 'Comment', marked(run)) : png;
      return new File([bytes.slice()], 'terrarium.png', { type: 'image/png' });
    }
  }
}
