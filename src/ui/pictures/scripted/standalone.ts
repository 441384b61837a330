// A figure that needs no host: one HTML document with a wide and a narrow drawing, and the iframes
// that put it in a post (decision 30).
import type { Language } from '#text/languages.ts';
import { formatText } from '#text/formats.ts';
import type { Sentence } from '#text/text.ts';
import { frameMs } from '#scripted/script.ts';
import { animateShapes, escapeXml, svgDocument, type Film } from '../image/film.ts';
import { playerTexts } from './player-texts.ts';
import type { Projector } from './projector.ts';
import { runPlayer } from './standalone-player.ts';

export const standaloneFileName = 'terrarium-figure.html';

/** In CSS pixels: the least width at which the wide drawing is legible. */
const wideFrom = 580;
/** The narrow drawing shrinks a little rather than leave an empty band below the wide one. */
const minNarrowScale = 0.9;
/** In a frame, this is the post's own `color-scheme` if it has one. */
const prefersDark = '(prefers-color-scheme:dark)';

export interface Drawing extends Film {
  /** The distance from its top to the middle of the space that it leaves for the buttons. */
  readonly controlsY: number;
}

/** The figure in one theme. */
export interface Look {
  readonly wide: Drawing;
  readonly narrow: Drawing;
  readonly theme: 'light' | 'dark';
  /** The color of the buttons, as `#rrggbb`. */
  readonly color: string;
}

export interface Standalone extends Look {
  /** Replaces the figure's own look for a reader who prefers dark colors. */
  readonly dark: Look | undefined;
  readonly stops: Projector['stops'];
  readonly title: string;
  readonly language: Language;
  readonly playsByItself: boolean;
  readonly hasButtons: boolean;
  /** The `@font-face` rules for all films. */
  readonly fontRules: string;
}

/** A sandboxed frame can't tell the post its size, so it has room for the taller drawing. */
const heightOf = ({ wide, narrow }: Standalone): number =>
  Math.max(wide.height, Math.ceil(narrow.height * minNarrowScale));

function listStops({ stops }: Standalone): string {
  const items = stops.map(
    ({ first, last, caption }) =>
      `<li data-stop data-from="${first * frameMs}" data-to="${last * frameMs}">${escapeXml(caption)}</li>`,
  );

  return `<ol id="stops" start="${stops[0]?.number ?? 1}" hidden>${items.join('')}</ol>`;
}

function controlsOf({ language, hasButtons }: Standalone): string {
  const icon = (path: string, { text, params }: Sentence, name = '') =>
    `<svg class="${name}" viewBox="0 0 24 24" role="img" aria-label="${formatText(text, params, language)}"><path d="${path}"/></svg>`;
  const play = icon('M8 5v14l11-7z', playerTexts.play(), 'play');
  const pause = icon('M7 5h3v14H7zM14 5h3v14h-3z', playerTexts.pause(), 'pause');

  return [
    `<nav${hasButtons ? '' : ' hidden'}><span id="place"></span>`,
    `<button id="back">${icon('M15 6l-6 6 6 6', playerTexts.back())}</button>`,
    `<button id="play">${play}${pause}</button>`,
    `<button id="next">${icon('M9 6l6 6-6 6', playerTexts.next())}</button></nav>`,
  ].join('');
}

const colorsOf = ({ wide, color, theme }: Look): string =>
  `html{background:${wide.background};color:${color};color-scheme:${theme}}`;

/** The body has the drawing's shape, so that the buttons keep their place in it at any size. */
function sizeOf({ width, height, controlsY }: Drawing): string {
  const fitting = `${Math.floor((1000 * width) / height) / 10}vh`;
  const top = `calc(${Math.round((1000 * controlsY) / height) / 10}% - 22px)`;
  return `body{max-width:min(${width}px,${fitting})}nav{top:${top}}`;
}

/** Where scripts don't run, the body never becomes `live`, and shows the last frame without buttons. */
function stylesOf(figure: Standalone): string {
  const { wide, narrow, dark } = figure;
  const darkRules =
    dark &&
    `#dark{display:none}@media ${prefersDark}{${colorsOf(dark)}#dark{display:block}#drawings>:not(#dark){display:none}}`;

  return [
    colorsOf(figure),
    'html{overflow:hidden}body{position:relative;margin:auto;font:14px system-ui,sans-serif}',
    '#drawings div>svg{display:block;width:100%;height:auto}',
    `@media (min-width:${wideFrom}px){#narrow${dark ? ',#dark-narrow' : ''}{display:none}${sizeOf(wide)}}`,
    `@media not all and (min-width:${wideFrom}px){#wide${dark ? ',#dark-wide' : ''}{display:none}${sizeOf(narrow)}}`,
    darkRules,
    'body:not(.live) g{animation:none}',
    'nav{display:none;position:absolute;right:4px;align-items:center}',
    '.live nav:not([hidden]){display:flex}#place{margin-right:4px}',
    'button{width:44px;height:44px;padding:11px;border:0;border-radius:10px;background:none;color:inherit;cursor:pointer}',
    'button:hover{background:#8882}button[aria-disabled=true]{opacity:.35;background:none;cursor:default}',
    'button svg{display:block;fill:none;stroke:currentColor;stroke-width:2;stroke-linecap:round;stroke-linejoin:round}',
    '#play svg{fill:currentColor}.playing .play,body:not(.playing) .pause{display:none}',
    '#caption{position:absolute;margin:0;clip-path:inset(50%)}',
  ].join('');
}

function drawingOf(film: Film, id: string): string {
  const initials = id.replace(/\B\w|-/g, '');
  const { rules, body } = animateShapes(film, initials);
  // A title inside the drawing would be a tooltip with every caption.
  const svg = svgDocument({ ...film, title: '' }, `<style>${rules}</style>${body}`);
  return `<div id="${id}">${svg}</div>`;
}

/** A drawing's animations begin when it's displayed, so the player has to set their time again. */
const followsScheme = `;matchMedia("${prefersDark}").onchange=()=>dispatchEvent(new Event("resize"))`;

const darkDrawings = ({ wide, narrow }: Look): string =>
  `<div id="dark">${drawingOf(wide, 'dark-wide')}${drawingOf(narrow, 'dark-narrow')}</div>`;

/** The whole document. Its own policy forbids every request. */
export function standaloneHtml(figure: Standalone): string {
  const { language, title, wide, dark, fontRules, playsByItself } = figure;
  const policy =
    "default-src 'none'; style-src 'unsafe-inline'; script-src 'unsafe-inline'; font-src data:";

  return [
    `<!doctype html><html lang="${language}"><head><meta charset="utf-8">`,
    `<meta http-equiv="Content-Security-Policy" content="${policy}">`,
    '<meta name="viewport" content="width=device-width,initial-scale=1">',
    `<title>${escapeXml(title)}</title><style>${fontRules}${stylesOf(figure)}</style></head><body>`,
    `<div id="drawings" role="img" aria-label="${escapeXml(figure.wide.title)}">`,
    `${drawingOf(figure.wide, 'wide')}${drawingOf(figure.narrow, 'narrow')}`,
    `${dark ? darkDrawings(dark) : ''}</div>`,
    `<p id="caption" aria-live="polite"></p>${listStops(figure)}${controlsOf(figure)}`,
    `<script>(${runPlayer})(${(wide.frames.length - 1) * frameMs},${playsByItself})`,
    `${dark ? followsScheme : ''}</script></body></html>`,
  ].join('');
}

/**
 * An attribute's value in single quotes, because the document is full of double ones. Template
 * languages and MDX act on braces, and a line break can end an HTML block in Markdown.
 */
function quote(text: string): string {
  const escaped = text.replace(/[&'<>{}`\n\r\u2028\u2029]/g, (sign) => `&#${sign.charCodeAt(0)};`);
  return `'${escaped}'`;
}

/** HTML ignores the case of a name, and MDX needs React's. MDX would refuse a `style`. */
const iframeOf = (figure: Standalone, source: string): string =>
  `<iframe title=${quote(figure.title)} width="100%" height="${heightOf(figure)}" frameBorder="0" sandbox="allow-scripts" ${source}></iframe>`;

/** One line that holds the whole figure. `html` is its `standaloneHtml`. */
export const inlineSnippet = (figure: Standalone, html: string): string =>
  iframeOf(figure, `srcDoc=${quote(html)}`);

/** For a post that has the figure's file beside it. */
export const fileSnippet = (figure: Standalone): string =>
  iframeOf(figure, `loading="lazy" src="${standaloneFileName}"`);
