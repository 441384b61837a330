// The types with which the scene's records say something, for rooms that may not import their
// homes.
export type { Sentence } from '#actions/text.ts';
export type { EventId } from '#kernel/host.ts';
