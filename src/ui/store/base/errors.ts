// Handles unexpected errors. `design/Part.tsx` handles rendering errors.
import { say } from '../../i18n/say.ts';
import { isLoadError, isOutdated } from '../../design/load-error.ts';
import type { NoticeStore } from './notice-store.ts';
import { uiLabels } from '../../labels/ui.ts';

/** The message of any thrown value. */
export const messageOf = (error: unknown): string =>
  error instanceof Error ? error.message : String(error);

/** `page.errors`. */
export class ErrorReporter {
  private readonly notices: NoticeStore;

  constructor(notices: NoticeStore) {
    this.notices = notices;
  }

  /** Reports the rejection of a promise that nothing awaits. Use this instead of `void`. */
  catch(work: Promise<unknown> | undefined): void {
    work?.catch((error: unknown) => this.report(error));
  }

  /**
   * Logs the error with its stack, and notifies the user unless the same notice is still showing.
   */
  report(error: unknown): void {
    // The console and browser tests still see it as an uncaught error.
    reportError(error);

    if (isLoadError(error)) this.catch(this.explainLoadError());
    else this.show(say(uiLabels['failure.action']({ message: messageOf(error) })));
  }

  private async explainLoadError(): Promise<void> {
    if (await isOutdated()) this.notices.offerUpdate(() => location.reload());
    else this.show(say(uiLabels['failure.actionNotLoaded']()));
  }

  private show(text: string): void {
    if (!this.notices.state.messages.some((message) => message.text === text))
      this.notices.showProblem(text);
  }
}
