// The unit in which close-ups count the visitors' requests.

/** The requests that finished in the `widthMs` starting at `fromMs`. */
export interface VisitorBucket {
  readonly fromMs: number;
  readonly ok: number;
  readonly failed: number;
}
