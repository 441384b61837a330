// Saves a figure's picture as a PNG file.
import { download } from '../design/download.ts';
import { encodePicture } from '../pictures/image/encode.ts';
import { hexColor, traceShapes } from '../pictures/image/trace.ts';
import type { FigurePlayer } from './figure-player.ts';

export async function saveImage(player: FigurePlayer, picture: Element): Promise<void> {
  const title = player.figure.subject(player.state).name;
  // Shapes are traced in the frame's coordinates, so the image gets the same margin on both sides.
  const { left, right, top, bottom } = picture.getBoundingClientRect();
  const film = {
    title,
    width: Math.ceil(left + right),
    height: Math.ceil(top + bottom),
    background: hexColor(getComputedStyle(picture).getPropertyValue('--raised')),
    frames: [{ shapes: traceShapes(picture), durationMs: 0 }],
  };
  const file = await encodePicture(film, 'png');
  download(new File([file], `${title}.png`, { type: file.type }));
}
