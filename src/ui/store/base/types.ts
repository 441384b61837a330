// Short aliases for a few types shared across the page.
export type { EventId } from '#kernel/host.ts';

export interface Place {
  readonly machine: string;
  readonly process: string;
}
