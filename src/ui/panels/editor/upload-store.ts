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
  constructor() {
    super({ names: [], isNew: false, guessed: undefined, withheld: [] });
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
