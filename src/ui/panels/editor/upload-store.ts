// What the page remembers of the uploads until it's reloaded.
import type { HomeFile } from '#actions/command.ts';
import { Store } from '../../store/base/store.ts';

interface UploadState {
  /** The names of the files in the latest upload. */
  readonly names: readonly string[];
  /** Whether that upload still waits for Apply all. */
  readonly isNew: boolean;
  /** The file that the page chose to open, until the user has chosen what to apply. */
  readonly guessed: string | undefined;
  /** Files that may contain passwords. They stay out of the run until the user includes them. */
  readonly withheld: readonly HomeFile[];
}

/** `page.part(UploadStore)`. */
export class UploadStore extends Store<UploadState> {
  /** Set while uploads are under way. Resolves to whether they have saved any file. */
  public pending: Promise<boolean> | undefined;

  constructor() {
    super({ names: [], isNew: false, guessed: undefined, withheld: [] });
  }

  /** `upload` resolves to whether it has saved any file. */
  noteStarted(upload: Promise<boolean>): void {
    const all = Promise.all([this.pending, upload.catch(() => false)]).then((results) => {
      if (this.pending === all) this.pending = undefined;
      return results.includes(true);
    });

    this.pending = all;
  }

  noteUpload({ names, guessed, withheld }: Omit<UploadState, 'isNew'>): void {
    const earlier = this.state.withheld.filter(
      ({ name }) => !withheld.some((each) => each.name === name),
    );
    this.setState({ names, guessed, isNew: true, withheld: [...earlier, ...withheld] });
  }

  noteChosen(): void {
    this.setState({ guessed: undefined });
  }

  noteApplied(): void {
    this.setState({ isNew: false });
  }
}
