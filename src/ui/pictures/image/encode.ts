// Encodes a film as an image file.
import { GIFEncoder, nearestColorIndex } from 'gifenc';
import { addMetadata } from 'meta-png';
import { gifWithRun, marked, svgWithRun } from './carried-run.ts';
import { animatedSvg, svgDocument, type Film } from './film.ts';

export type Format = 'png' | 'svg' | 'animated' | 'gif';

async function rasterize(
  film: Film,
  body: string,
  scale = 1,
): Promise<OffscreenCanvasRenderingContext2D> {
  const image = new Image();
  image.src = `data:image/svg+xml,${encodeURIComponent(svgDocument(film, body))}`;
  await image.decode();

  const canvas = new OffscreenCanvas(film.width * scale, film.height * scale);
  const paint = canvas.getContext('2d', {
    willReadFrequently: true,
  }) as OffscreenCanvasRenderingContext2D;
  paint.drawImage(image, 0, 0, canvas.width, canvas.height);
  return paint;
}

const rgbOf = (pixel: number): number[] => [pixel & 255, (pixel >> 8) & 255, (pixel >> 16) & 255];

/**
 * The 255 most frequent colors stay exact. A quantizer would shift flat areas slightly and leave
 * ghosts of earlier stills.
 */
function indexChanges(pixels: Uint32Array, before: Uint32Array) {
  const counts = new Map<number, number>();
  pixels.forEach((pixel, at) => {
    if (pixel !== before[at]) counts.set(pixel, (counts.get(pixel) ?? 0) + 1);
  });

  const colors = [...counts].sort((a, b) => b[1] - a[1]).map(([pixel]) => pixel);
  const palette = colors.slice(0, 255).map(rgbOf);
  const indexOf = new Map(
    colors.map((pixel) => [pixel, nearestColorIndex(palette, rgbOf(pixel)) + 1]),
  );

  return {
    palette,
    indices: new Uint8Array(
      pixels.map((pixel, at) => (pixel === before[at] ? 0 : (indexOf.get(pixel) ?? 0))),
    ),
  };
}

/**
 * Each still stores only the pixels that changed, using its own palette. Index 0 is transparent.
 */
async function encodeGif(film: Film): Promise<Uint8Array> {
  const { width, height } = film;
  const gif = GIFEncoder();
  let before = new Uint32Array(width * height);
  for (const { shapes, durationMs: delay } of film.frames) {
    const paint = await rasterize(film, shapes.join(''));
    const pixels = new Uint32Array(paint.getImageData(0, 0, width, height).data.buffer);
    const { palette, indices } = indexChanges(pixels, before);
    gif.writeFrame(indices, width, height, {
      palette: [[0, 0, 0], ...palette],
      delay,
      transparent: true,
      transparentIndex: 0,
      dispose: 1,
    });
    before = pixels;
  }

  gif.finish();
  return gif.bytes();
}

/** `packed` is the run to embed in the file. A PNG has two pixels for each CSS pixel. */
export async function encodePicture(film: Film, format: Format, packed: string): Promise<File> {
  const still = film.frames[0]?.shapes.join('') ?? '';
  switch (format) {
    case 'svg':
      return new File([svgWithRun(svgDocument(film, still), packed)], 'terrarium.svg', {
        type: 'image/svg+xml',
      });
    case 'animated':
      return new File([svgWithRun(animatedSvg(film), packed)], 'terrarium-story.svg', {
        type: 'image/svg+xml',
      });
    case 'gif':
      return new File([gifWithRun(await encodeGif(film), packed).slice()], 'terrarium-story.gif', {
        type: 'image/gif',
      });
    case 'png': {
      const png = await (await rasterize(film, still, 2)).canvas.convertToBlob();
      return new File(
        [addMetadata(new Uint8Array(await png.arrayBuffer()), 'Comment', marked(packed)).slice()],
        'terrarium.png',
        {
          type: 'image/png',
        },
      );
    }
  }
}
