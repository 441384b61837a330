// `<terrarium-scene>`: built into `embed.js`, the only code that runs in the article. It wraps an
// iframe (docs/embedding.md).
import { settingNames } from '../../figures/setting-names.ts';
import type { SceneCommand, SceneEvent } from '../../store/embed-messages.ts';

/**
 * A module has no `currentScript` and a classic script has no `import.meta`; a stack trace names
 * the file in both.
 */
const scriptUrl =
  (document.currentScript as HTMLScriptElement | null)?.src ??
  /https?:\/\/\S+?\.js\b(?![./])/.exec(new Error().stack ?? '')?.[0];
const pageUrl = new URL('./', scriptUrl);
const parameters = [
  'story',
  'lesson',
  'command',
  'step',
  'preset',
  'seed',
  'nodes',
  'theme',
  'controls',
  'start',
  'autoplay',
  'heading',
  'view',
  'figure',
  ...settingNames,
];

const styles = new CSSStyleSheet();
styles.replaceSync(`
  :host { display: block; height: 720px; }
  :host([controls='none']) { height: 520px; }
  :host([lesson]) { height: 760px; }
  :host([controls*='terminal']), :host([controls*='yaml']) { height: 860px; }
  :host([figure]) { height: auto; }
  :host([figure]) iframe { height: 480px; border: 0; border-radius: 0; }
  :host([hidden]) { display: none; }
  iframe { display: block; box-sizing: border-box; width: 100%; height: 100%; border: 1px solid #8884; border-radius: 16px; }
`);

/** Removes the indentation that a manifest has inside HTML. */
function dedent(text: string): string {
  const indents = [...text.matchAll(/^ *(?=\S)/gm)].map(([spaces]) => spaces.length);
  return text.replace(new RegExp(`^ {${Math.min(...indents)}}`, 'gm'), '').trim() + '\n';
}

export class TerrariumScene extends HTMLElement {
  static readonly observedAttributes = [...parameters, 'lang', 'moment', 'yaml'];
  readonly #root = this.attachShadow({ mode: 'open' });
  #frame: HTMLIFrameElement | undefined;
  /** Commands that wait for the page's `ready`; undefined once it is ready. */
  #pending: SceneCommand[] | undefined = [];
  /**
   * The browser's own lazy loading looks several screens ahead, so the first figure of an article
   * would wait for the next ones.
   */
  readonly #nearScreen = new IntersectionObserver(
    (entries) => entries.some(({ isIntersecting }) => isIntersecting) && this.#fetch(),
    { rootMargin: '50%' },
  );

  connectedCallback(): void {
    this.#root.adoptedStyleSheets = [styles];
    addEventListener('message', this.#receive);
    // While the document is being parsed, the child that holds the manifest may be missing.
    if (document.readyState === 'loading')
      document.addEventListener('DOMContentLoaded', () => this.#load(), { once: true });
    else this.#load();
  }
  disconnectedCallback(): void {
    removeEventListener('message', this.#receive);
    this.#nearScreen.disconnect();
  }
  attributeChangedCallback(): void {
    if (this.#frame !== undefined && this.#frame.src !== this.#address()) this.#load();
  }

  play(): void {
    this.#send({ command: 'play' });
  }
  pause(): void {
    this.#send({ command: 'pause' });
  }
  next(): void {
    this.#send({ command: 'next' });
  }
  back(): void {
    this.#send({ command: 'back' });
  }
  restart(): void {
    this.#send({ command: 'restart' });
  }
  /** Asks for a `state` event. */
  state(): void {
    this.#send({ command: 'state' });
  }
  /** Shows a step of the story, counted from 1. */
  goto(step: number): void {
    this.#send({ command: 'goto', step });
  }
  /** Pauses at a past moment, in simulated milliseconds. */
  seek(atMs: number): void {
    this.#send({ command: 'seek', atMs });
  }
  /** Runs a shell line on the simulated laptop and opens its story. */
  run(line: string): void {
    this.#send({ command: 'run', line });
  }

  #address(): string {
    const isFigure = this.hasAttribute('figure');
    const url = new URL(isFigure ? 'figure.html' : '?embed=v1', pageUrl);
    if (isFigure) url.searchParams.set('theme', this.#figureTheme());
    for (const name of parameters)
      if (this.hasAttribute(name)) url.searchParams.set(name, this.getAttribute(name) ?? '');
    const language = this.closest('[lang]')?.getAttribute('lang');
    if (language) url.searchParams.set('lang', language.slice(0, 2).toLowerCase());
    const moment = this.getAttribute('moment');
    const yaml =
      this.getAttribute('yaml') ?? this.querySelector('script[type="text/yaml"]')?.textContent;
    if (moment) url.hash = `run=${moment.replace(/^.*#run=/, '')}`;
    else if (yaml) url.hash = `yaml=${encodeURIComponent(dedent(yaml))}`;
    return url.href;
  }

  /** A figure stands on the article's own background, which is dark if its text is light. */
  #figureTheme(): string {
    const [red = 0, green = 0, blue = 0] = getComputedStyle(this).color.match(/[\d.]+/g) ?? [];
    const isTextLight = Number(red) + Number(green) + Number(blue) > 3 * 128;
    return this.getAttribute('theme') ?? (isTextLight ? 'dark' : 'light');
  }

  /** Always a new iframe: changing `src` would add to the article's history. */
  #load(): void {
    this.#pending ??= [];
    this.#frame = document.createElement('iframe');
    this.#frame.title = this.title || 'Terrarium';
    if (this.getAttribute('start') === 'now' || this.#pending.length > 0) this.#fetch();
    else this.#nearScreen.observe(this);
    // A frame is transparent only if both documents have the same colour scheme.
    if (this.hasAttribute('figure')) this.#frame.style.colorScheme = this.#figureTheme();
    this.#root.replaceChildren(this.#frame);
  }

  #fetch(): void {
    this.#nearScreen.disconnect();
    if (this.#frame?.src === '') this.#frame.src = this.#address();
  }

  #send(command: SceneCommand): void {
    if (this.#pending === undefined)
      return this.#frame?.contentWindow?.postMessage({ terrarium: 1, ...command }, pageUrl.origin);
    this.#pending.push(command);
    this.#fetch();
  }

  readonly #receive = ({
    source,
    origin,
    data,
  }: MessageEvent<(SceneEvent & { readonly terrarium: unknown }) | null>): void => {
    if (source !== this.#frame?.contentWindow || origin !== pageUrl.origin || data?.terrarium !== 1)
      return;
    if (data.event === 'size') this.#frame.style.height = `${data.height}px`;
    if (data.event === 'ready') {
      const pending = this.#pending ?? [];
      this.#pending = undefined;
      for (const command of pending) this.#send(command);
    }
    this.dispatchEvent(new CustomEvent(data.event, { detail: data }));
  };
}

if (customElements.get('terrarium-scene') === undefined)
  customElements.define('terrarium-scene', TerrariumScene);
