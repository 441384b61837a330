// Holds the lines that the user types while Apply runs. The shell would run them before the add-ons,
// and `kubectl rollout status` would then wait for an add-on that waits for it.
import type { Page } from '../page.ts';

/** `page.part(TypeAhead)`. */
export class TypeAhead {
  private readonly page: Page;
  private held: Promise<unknown> | undefined;

  constructor(page: Page) {
    this.page = page;
  }

  /** Holds the laptop's lines until `work` is done, or an Undo or another cluster ends its run. */
  async holdDuring(work: Promise<void>): Promise<void> {
    const { run } = this.page;
    const own = run.state.run;
    this.held = Promise.race([work, run.waitFor((state) => state.run !== own)]);
    await this.held.finally(() => (this.held = undefined));
  }

  /** Echoes a line until it may be sent. Undefined if it needn't wait. */
  turnOf(line: string): Promise<unknown> | undefined {
    return this.held?.finally(this.page.terminal.showWaitingLine('laptop', line));
  }
}
