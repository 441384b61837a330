// Defers work that would delay the first paint until after it.

/** A hidden tab never paints, so limit the wait to this. */
const maxWaitMs = 1000;

/** `page.firstPaint`. */
export class FirstPaint {
  private resolve = (): void => undefined;
  /** Resolves after the first paint, or after a second. */
  readonly done = new Promise<void>((resolve) => {
    this.resolve = resolve;
    setTimeout(resolve, maxWaitMs);
  });

  /** A picture calls this when it has mounted. bench/start.ts reads the first of these marks. */
  mark(): void {
    performance.mark('first-node');
    requestAnimationFrame(() => setTimeout(this.resolve));
  }
}
