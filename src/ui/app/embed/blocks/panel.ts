// The collapsible panel that holds the cluster's frame.
import type { Settings } from '../../../storage/settings.ts';
import { button, element, shadowHost } from './dom.ts';
import type { FromFrame, ToFrame } from './messages.ts';
import { sayerOf } from '../embed-texts.ts';
import { texts } from './texts.ts';

interface PanelOptions {
  readonly origin: string;
  /** Called each time that a cluster starts. */
  readonly frameUrl: () => URL;
  readonly styles: CSSStyleSheet;
  readonly onMessage: (message: FromFrame) => void;
  readonly onReset: () => void;
}

/** The panel opens automatically only if it has this much room beside the text. */
const minRoomPx = 366;
const marginsPx = 32;
const loadTimeoutMs = 45_000;

export class Panel {
  private readonly options: PanelOptions;
  private settings: Settings = { language: 'en', theme: 'light' };
  private frame: HTMLIFrameElement | undefined;
  /** Messages queued for the frame; undefined once it is ready. */
  private pending: ToFrame[] | undefined = [];
  private loadTimer: number | undefined;
  /** Undefined until the first block runs. */
  private isOpen: boolean | undefined;
  private hasRoom = false;
  private hasStory = false;
  private hasBlocks = true;
  private readonly title = element('b');
  private readonly subtitle = element('small');
  private readonly resetButton = button('', () => this.options.onReset(), 'reset');
  private readonly toggle = button('', () => this.setOpen(this.size === 'collapsed'));
  private readonly root = element(
    'aside',
    { class: 'panel' },
    element('header', {}, this.title, this.subtitle, this.resetButton, this.toggle),
  );
  private readonly host: HTMLElement;

  constructor(options: PanelOptions) {
    this.options = options;
    this.host = shadowHost('terrarium-panel', options.styles, this.root);
    addEventListener('message', ({ source, origin, data }) => {
      if (source === this.frame?.contentWindow && origin === options.origin) this.receive(data);
    });
  }

  get isReady(): boolean {
    return this.pending === undefined;
  }

  /** Starts the cluster if it hasn't already started. The panel stays invisible until `reveal`. */
  load(): void {
    if (this.frame !== undefined) return;

    const url = this.options.frameUrl();
    url.searchParams.set('lang', this.settings.language);
    url.searchParams.set('theme', this.settings.theme);
    this.frame = element('iframe', { src: url.href, title: 'Terrarium' });
    this.root.append(this.frame);
    this.render();
    // Some client-side routers replace the whole body, which would destroy the cluster.
    if (!this.host.isConnected) document.documentElement.append(this.host);

    const message = sayerOf(this.settings.language)(texts.unreachable());
    this.loadTimer = window.setTimeout(
      () => this.receive({ type: 'failed', message }),
      loadTimeoutMs,
    );
  }

  /** Shuts down the cluster. */
  unload(): void {
    clearTimeout(this.loadTimer);
    this.frame?.remove();
    this.frame = undefined;
    this.pending = [];
    this.hasStory = false;
    this.render();
  }

  /** `blocks` are all of the page's, because one of them may be narrow or hidden. */
  reveal(blocks: readonly Element[]): void {
    const column = blocks.flatMap((block) => [block, block.previousElementSibling ?? block]);
    const right = Math.max(0, ...column.map((each) => each.getBoundingClientRect().right));
    const room = document.documentElement.clientWidth - right - marginsPx;
    this.root.style.setProperty('--room', `${room}px`);
    this.hasRoom = room >= minRoomPx;
    this.isOpen ??= this.hasRoom;
    this.load();
    this.render();
  }

  setOpen(isOpen: boolean): void {
    // A story pauses the cluster, and covers the terminal.
    if (this.hasStory) this.send({ type: 'leave-story' });
    this.isOpen = isOpen;
    this.hasStory = false;
    this.render();
  }

  update(settings: Settings, hasBlocks: boolean): void {
    const hasChanged =
      settings.theme !== this.settings.theme || settings.language !== this.settings.language;
    if (hasChanged && this.frame !== undefined) this.send({ type: 'appearance', settings });
    this.settings = settings;
    this.hasBlocks = hasBlocks;
    this.render();
  }

  send(message: ToFrame): void {
    if (this.pending !== undefined) this.pending.push(message);
    else this.frame?.contentWindow?.postMessage(message, this.options.origin);
  }

  private get size(): 'collapsed' | 'open' | 'large' {
    if (this.hasStory) return 'large';
    return this.isOpen === true ? 'open' : 'collapsed';
  }

  private receive(message: FromFrame): void {
    if (message.type === 'ready') {
      clearTimeout(this.loadTimer);

      const pending = this.pending ?? [];
      this.pending = undefined;
      for (const each of pending) this.send(each);
    } else if (message.type === 'story') {
      this.hasStory = message.isOpen;
      this.render();
    } else if (message.type === 'attention') {
      if (this.hasRoom || !message.canWait) this.setOpen(true);
    } else this.options.onMessage(message);
  }

  private render(): void {
    const { root, size, frame } = this;
    const say = sayerOf(this.settings.language);
    root.inert = this.isOpen === undefined || frame === undefined || !this.hasBlocks;
    root.dataset['theme'] = this.settings.theme;
    root.dataset['size'] = size;
    root.ariaLabel = this.title.textContent = say(texts.cluster());
    this.subtitle.textContent = say(texts.simulated());
    this.resetButton.textContent = say(texts.reset());
    this.toggle.textContent = size === 'collapsed' ? say(texts.show()) : say(texts.hide());
    this.toggle.ariaExpanded = String(size !== 'collapsed');
    // A collapsed frame is transparent instead of hidden, because browsers throttle hidden frames.
    if (frame !== undefined) frame.inert = size === 'collapsed';
  }
}
