// The open Markdown tutorial, and the files that came with it.
import * as v from 'valibot';
import type { HomeFile } from '#actions/command.ts';
import type { Sentence } from '#text/text.ts';
import { Store } from '../../store/base/store.ts';
import { fetchText } from '../embed/host-page.ts';
import { findAbove, listChapters, repositoryOf, tutorialUrl, type Tutorial } from './source.ts';
import { texts } from './texts.ts';

/** A file that the reader has opened, or one in the tutorial's repository. */
type CourseFile = HomeFile | { readonly name: string; readonly url: string };

interface TutorialState {
  readonly tutorial: Tutorial | undefined;
  readonly files: readonly CourseFile[];
  readonly problem: Sentence | undefined;
  /**
   * Origins that the reader has approved. Opening a link must not contact another site without
   * consent.
   */
  readonly allowedOrigins: readonly string[];
}

/** GitHub limits the rate of downloads, so a larger folder isn't loaded. */
const maxFolderFiles = 200;
const unusedFile =
  /(^|\/)(\.git\w*|node_modules)\/|\.(png|jpe?g|gif|svg|webp|pdf|pptx|mp4|zip|t?gz)$/i;
const gitTree = v.pipe(
  v.string(),
  v.parseJson(),
  v.object({ tree: v.array(v.object({ path: v.string(), type: v.string() })) }),
);

const fileAt = (root: string, name: string): CourseFile => ({
  name,
  url: root + name.split('/').map(encodeURIComponent).join('/'),
});

export const addressedTutorial = (): string =>
  new URLSearchParams(location.search).get('tutorial') ?? '';

export class TutorialStore extends Store<TutorialState> {
  /** The repository that `files` come from, and whether GitHub has listed them. */
  private repository: { readonly root: string; readonly isListed: Promise<boolean> } | undefined;

  constructor() {
    super({
      tutorial: undefined,
      files: [],
      problem: undefined,
      allowedOrigins: [location.origin],
    });
  }

  allow(origin: string): void {
    this.setState({ allowedOrigins: [...this.state.allowedOrigins, origin] });
  }

  /** Shows the tutorial in the page's URL, unless that requires the reader's consent. */
  async followAddress(): Promise<void> {
    const typed = addressedTutorial();
    const url = typed === '' ? undefined : tutorialUrl(typed, location.href);
    if (url?.href === this.state.tutorial?.url?.href) return;
    if (url !== undefined && this.state.allowedOrigins.includes(url.origin))
      await this.download(url);
    else this.show(undefined);
  }

  /** Opens a URL that the reader has chosen. */
  async openUrl(typed: string): Promise<void> {
    const url = tutorialUrl(typed, location.href);
    if (url === undefined) return this.setState({ problem: texts.badUrl() });
    this.allow(url.origin);

    const address = new URL(location.href);
    address.searchParams.set('tutorial', typed);
    if (typed !== addressedTutorial()) history.pushState(null, '', address);
    await this.download(url);
  }

  async openFiles(reading: Promise<readonly HomeFile[]>): Promise<void> {
    const files = await reading.catch(() => undefined);
    if (files === undefined) return this.setState({ problem: texts.unreadable() });

    const [first] = listChapters(files);
    if (first === undefined) return this.setState({ problem: texts.noMarkdown() });
    this.repository = undefined;
    this.setState({ files });
    this.openChapter(first.name);
  }

  openChapter(name: string): void {
    const file = this.state.files.find((each) => each.name === name);
    if (file === undefined) this.setState({ problem: texts.noChapter({ name }) });
    else if ('url' in file) this.openUrl(file.url).catch(reportError);
    else this.show({ name, markdown: file.text });
  }

  /** Looks among the files that the reader has opened, or in the tutorial's repository. */
  async findFiles(name: string): Promise<readonly HomeFile[]> {
    const { repository } = this;
    // Without a listing, we can still try for a single file at the root.
    const found =
      repository === undefined || (await repository.isListed)
        ? findAbove(this.state.tutorial?.name ?? '', name, this.state.files)
        : [fileAt(repository.root, name)];

    const files: HomeFile[] = [];
    if (repository === undefined || found.length <= maxFolderFiles)
      await Promise.all(
        found.map(async (file) => {
          const text = 'url' in file ? await fetchText(file.url) : file.text;
          if (text !== undefined) files.push({ name: file.name, text });
        }),
      );

    if (files.length < found.length) this.setState({ problem: texts.incomplete() });
    return files;
  }

  private async download(url: URL): Promise<void> {
    const markdown = await fetchText(url);
    if (markdown === undefined) return this.setState({ problem: texts.failed({ url: url.href }) });

    const { root, listing, path } = repositoryOf(url) ?? {};
    if (root === undefined || root !== this.repository?.root) {
      this.setState({ files: [] });
      this.repository = root && listing ? { root, isListed: this.list(root, listing) } : undefined;
    }

    this.show({ url, markdown, name: path });
  }

  /** Charts, `apply -f DIR` and the chapter menu need folders, which the host of raw files can't list. */
  private async list(root: string, listing: string): Promise<boolean> {
    const { success, output } = v.safeParse(gitTree, await fetchText(listing));
    if (!success || root !== this.repository?.root) return false;

    const files = output.tree.filter(({ path, type }) => type === 'blob' && !unusedFile.test(path));
    this.setState({ files: files.map(({ path }) => fileAt(root, path)) });
    return true;
  }

  private show(tutorial: Tutorial | undefined): void {
    this.setState({ tutorial, problem: undefined });
  }
}
