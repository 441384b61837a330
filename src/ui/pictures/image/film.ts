// A recorded story, and its SVG. The animation is CSS only, so it plays inside an <img>, where
// scripts do not run.
export interface Frame {
  /** SVG markup, back to front. */
  readonly shapes: readonly string[];
  readonly durationMs: number;
}
export interface Film {
  readonly title: string;
  readonly width: number;
  readonly height: number;
  readonly background: string;
  readonly frames: readonly Frame[];
}

export const round = (value: number): number => Math.round(value * 10) / 10;
export const escapeXml = (text: string): string =>
  text.replace(/\p{Cc}/gu, ' ').replace(/[<>&"]/g, (sign) => `&#${sign.charCodeAt(0)};`);

const fonts =
  "Pretendard,-apple-system,'Segoe UI',Roboto,Arial,'Apple SD Gothic Neo','Malgun Gothic','Noto Sans KR',sans-serif";

/** Wraps `body` in a complete SVG document of the film's size. */
export function svgDocument({ width, height, background, title }: Film, body: string): string {
  const size = `width="${width}" height="${height}"`;
  const style = `font-family="${fonts}" stroke-linecap="round" stroke-linejoin="round" xml:space="preserve"`;
  const head = `<title>${escapeXml(title)}</title><rect ${size} fill="${background}"/>`;
  return `<svg xmlns="http://www.w3.org/2000/svg" ${size} viewBox="0 0 ${width} ${height}" ${style}>${head}${body}</svg>`;
}

/**
 * Loops through the frames. Each distinct shape is written once. A viewer without animation support
 * shows the last frame.
 */
export function animatedSvg(film: Film): string {
  const totalMs = film.frames.reduce((sum, { durationMs }) => sum + durationMs, 0);
  const percent = (ms: number) => `${Number(((100 * ms) / totalMs).toFixed(3))}%`;
  const ids = new Map<string, string>();
  const reuse = (shape: string): string => {
    if (!ids.has(shape)) ids.set(shape, `s${ids.size.toString(36)}`);
    return `<use href="#${ids.get(shape)}"/>`;
  };

  const rules: string[] = [];
  const animate = (keyframes: string): string => {
    const name = `a${rules.length}`;
    rules.push(
      `@keyframes ${name}{${keyframes}}.${name}{animation:${name} ${totalMs}ms step-end infinite}`,
    );

    return name;
  };

  let startMs = 0;
  const groups = film.frames.map(({ shapes, durationMs }, index) => {
    const name = animate(
      `0%{opacity:0}${percent(startMs)}{opacity:1}${percent(startMs + durationMs)}{opacity:0}`,
    );
    startMs += durationMs;
    return `<g class="${name}" opacity="${index === film.frames.length - 1 ? 1 : 0}">${shapes.map(reuse).join('')}</g>`;
  });
  const definitions = [...ids].map(([shape, id]) => `<g id="${id}">${shape}</g>`).join('');
  const style = `<style>@media (prefers-reduced-motion:no-preference){${rules.join('')}}</style>`;
  return svgDocument(film, `${style}<defs>${definitions}</defs>${groups.join('')}`);
}
