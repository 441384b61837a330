// The frame's side of runnable blocks. Runs the blocks that the parent page sends, and reports the
// results.
import type { EventId } from '#kernel/host.ts';
import { BlockRun } from '#tutorial/block-run.ts';
import type { Cluster, Reader } from '#tutorial/context.ts';
import { Runner } from '#tutorial/runner.ts';
import { setUp } from '#tutorial/setup.ts';
import { Fetcher } from '../../panels/terminal/fetch-addresses.ts';
import { messageOf } from '../../store/base/errors.ts';
import type { Page } from '../../store/page.ts';
import { leaveStory, retell } from '../../store/commands/story-navigation.ts';
import { idOf, placeOf, type TerminalId } from '../../store/mirror/terminal-store.ts';
import type { FromFrame, PageFacts, Question, Reply, ToFrame } from './blocks/messages.ts';
import { say } from '../../i18n/say.ts';
import { texts } from './blocks/texts.ts';
import { EmbedStore } from './embed-store.ts';

const tickMs = 25;
const fastSpeed = 20;
/** A block waits this long for the previous one, and then runs in its own terminal. */
const queueMs = 3000;

const sleep = (ms: number) => new Promise<void>((resolve) => setTimeout(resolve, ms));
const post = (message: FromFrame): void => parent.postMessage(message, '*');

function clusterOf(page: Page): Cluster {
  return {
    // The cluster runs in real time, but the page's copy of its clock stops while the page isn't
    // being painted.
    nowMs: () => performance.now(),
    tick: () => sleep(tickMs),
    async send(command, options) {
      // An open story would hold the clock, and hide what the block does.
      leaveStory(page);
      if (command.do === 'run' && !options?.isBackground) page.terminal.choose(idOf(command));
      return (await page.session.command(command)).event;
    },
    query: (query) => page.session.query(query),
    onOutput: (listener) => page.session.onOutput(listener),
    setFastForward: (isOn) =>
      page.session.control({ control: 'speed', speed: isOn ? fastSpeed : 1 }),
  };
}

/** `page.part(BlockServer)`. */
export class BlockServer {
  private readonly page: Page;
  private readonly runner: Runner;
  private readonly runs = new Map<number, BlockRun>();
  private readonly stories = new Map<number, EventId>();
  private readonly questions = new Map<number, (reply: Reply) => void>();
  /** As of the latest block. */
  private about: PageFacts = { pageCommands: [], missingImages: [], folder: undefined };
  /** Resolves when the next block may start. */
  private turn: Promise<unknown> = Promise.resolve();

  constructor(page: Page) {
    this.page = page;
    this.runner = new Runner(clusterOf(page));
  }

  start(): void {
    const { page } = this;
    const fail = (error: unknown) => post({ type: 'failed', message: messageOf(error) });
    this.turn = this.startCluster();
    this.turn.catch(fail);
    addEventListener('message', ({ source, data }) => {
      if (source === parent) page.errors.catch(this.receive(data));
    });
    page.run.subscribe(({ crash }) => crash && fail(crash.message));
    page.story.subscribe(({ openStory }, before) => {
      const isOpen = openStory !== undefined;
      if (isOpen !== (before.openStory !== undefined)) post({ type: 'story', isOpen });
    });
    page.part(Fetcher).subscribe((all) => {
      if (Object.values(all).some((each) => each?.question)) post({ type: 'attention' });
    });
    page.part(Fetcher).beforeLine = (line, id) => this.prepareTyped(line, id);
    post({ type: 'ready' });
  }

  private async startCluster(): Promise<void> {
    const embed = this.page.part(EmbedStore);
    await embed.startScene();
    if (embed.state.problem !== undefined) throw new Error(embed.state.problem);

    const query = new URLSearchParams(this.page.address.search);
    const setup = {
      addOns: query.get('add-ons') ?? '',
      missingImages: query.get('missing-images') ?? '',
      script: query.get('setup') ?? '',
    };
    await setUp(this.runner, setup, this.readerOf(0));
  }

  /** A typed command has no block to report in, so it uses notices. */
  private async prepareTyped(line: string, id: TerminalId): Promise<void> {
    const { page, runner } = this;
    const place = placeOf(id);
    if (place.machine !== 'laptop') return;

    const run = new BlockRun(() => {
      const { output, addOns = [] } = run.state;
      if (output === '') page.notices.showNews(say(texts.addOns({ names: addOns.join(', ') })));
      else page.notices.showProblem(output);
    });

    await runner.prepareCluster(line, run, this.readerOf(0));
    page.errors.catch(runner.followTyped(line, place, run, this.readerOf(0)));
  }

  private async receive(message: ToFrame): Promise<void> {
    const { page } = this;
    switch (message.type) {
      case 'run':
        return this.enqueue(message);
      case 'stop': {
        const run = this.runs.get(message.id);
        return run && this.runner.stop(run);
      }
      case 'explain': {
        const root = this.stories.get(message.id);
        return root === undefined ? undefined : retell(page, root);
      }
      case 'reply':
        return this.questions.get(message.id)?.(message.reply);
      case 'leave-story':
        return leaveStory(page);
      case 'appearance':
        page.settings.setTheme(message.settings.theme);
        return page.settings.setLanguage(message.settings.language);
    }
  }

  private enqueue(message: ToFrame & { type: 'run' }): void {
    const { id } = message;
    let wasInteractive = this.runner.isAtInnerPrompt;
    const run = new BlockRun(() => {
      const { state } = run;
      // Its block has a link to the terminal, so the panel needn't cover the text.
      if (state.isInteractive && !wasInteractive) post({ type: 'attention', canWait: true });
      wasInteractive ||= state.isInteractive;
      post({ type: 'state', id, state });
    });
    this.runs.set(id, run);
    this.turn = this.turn.then(() => Promise.race([this.run(message, run), sleep(queueMs)]));
    // Only cluster startup can reject, and `start` has already reported that.
    this.turn.catch(() => undefined);
  }

  private async run(
    { id, block, settles, about }: ToFrame & { type: 'run' },
    run: BlockRun,
  ): Promise<void> {
    const { page, runner } = this;
    this.about = about;
    leaveStory(page);
    post({ type: 'state', id, state: run.state });
    await runner.run(block, run, this.readerOf(id));
    await this.offerStory(id, run);
    if (settles) await runner.settle(run);
    // An unsupported command, such as `docker build`, doesn't count as a failure, so later blocks
    // can still run.
    post({
      type: 'released',
      id,
      hasFailed: run.failure !== undefined && !run.state.isNotSimulated,
    });
  }

  /** Explain opens the block's first command that wasn't read-only, or else its last command. */
  private async offerStory(id: number, { events }: BlockRun): Promise<void> {
    for (const root of events) {
      const isEventful = await this.page.session.query({ query: 'has-story', root });
      if (isEventful !== true && root !== events.at(-1)) continue;
      this.stories.set(id, root);
      return post({ type: 'has-story', id });
    }
  }

  private readerOf(id: number): Reader {
    const ask = (question: Question) =>
      new Promise<Reply>((resolve) => {
        this.questions.set(id, resolve);
        post({ type: 'question', id, question });
      });

    return {
      ...this.about,
      chooseValues: async (text, placeholders) =>
        (await ask({ wants: 'values', text, placeholders })).values,
      confirmReplace: async (name, doubt) =>
        (await ask({ wants: 'replace', name, doubt })).isConfirmed === true,
      findFiles: async (name, isManifest) =>
        (await ask({ wants: 'files', name, isManifest })).files ?? [],
      download: async (url, place) =>
        (await ask({ wants: 'download', url })).text ?? this.downloadWithConsent(url, idOf(place)),
    };
  }

  /** The reader consents inside this frame, so that the parent page can't answer for them. */
  private downloadWithConsent(url: string, terminal: string): Promise<string | undefined> {
    const { page } = this;
    const stopped = page.terminal.waitFor(({ fetches }) => fetches[terminal] !== url);
    return Promise.race([
      stopped.then(() => undefined),
      page.part(Fetcher).fetchText(terminal, url),
    ]);
  }
}
