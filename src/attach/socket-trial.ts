// Finds out once whether WebSockets reach the cluster. kubectl opens them without a kubeconfig's
// `proxy-url`, so each may hang until it times out, and a browser opens only one at a time.

/** All reflectors of a page share one. */
export class SocketTrial {
  private result: Promise<boolean> | undefined;

  /**
   * The first caller gets a function to report whether its socket opened. The others get that
   * result, as soon as it's known.
   */
  join(): Promise<boolean> | ((hasOpened: boolean) => void) {
    if (this.result !== undefined) return this.result;

    let report!: (hasOpened: boolean) => void;
    this.result = new Promise((resolve) => (report = resolve));
    return report;
  }

  /** For a socket that failed for a reason that also stops HTTP. */
  repeat(): void {
    this.result = undefined;
  }
}
