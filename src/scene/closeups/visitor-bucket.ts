// The unit in which close-ups count the visitors' requests.

/** The requests that ended in the `widthMs` from `fromMs` on. */
export interface VisitorBucket {
  readonly fromMs: number;
  readonly ok: number;
  readonly failed: number;
}
