// Encodes a film as an image file.
import { addMetadata } from 'meta-png';
import { gifWithRun, marked, svgWithRun } from './carried-run.ts';
import { animatedSvg, svgDocument, type Film } from './film.ts';
import { encodeGif, type Still } from './gif.ts';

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

async function* stillsOf(film: Film): AsyncIterable<Still> {
  for (const { shapes, durationMs } of film.frames) {
    const paint = await rasterize(film, shapes.join(''));
    const { data } = paint.getImageData(0, 0, film.width, film.height);
    yield { pixels: new Uint32Array(data.buffer), durationMs };
  }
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
      return new File(
        [gifWithRun(await encodeGif(film.width, film.height, stillsOf(film)), packed).slice()],
        'terrarium-story.gif',
        {
          type: 'image/gif',
        },
      );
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
