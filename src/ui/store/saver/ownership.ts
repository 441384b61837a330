// The state machine that tracks which record the cluster belongs to, and whether this tab may write
// to it.
//
//   unsaved --opened--> loaded --claimed--> held
//      ^---forgotten----'    ^---released---'
//
// The user's first work in a cluster that isn't `held` claims a new record.

export type Ownership =
  | { readonly phase: 'unsaved'; readonly id?: undefined }
  /** The cluster came from this record, but another tab holds it, or this tab has released it. */
  | { readonly phase: 'loaded'; readonly id: string }
  | { readonly phase: 'held'; readonly id: string };

export type OwnershipChange =
  /** Another cluster is shown. It has no `id` unless it comes from a record. */
  | { readonly type: 'opened'; readonly id?: string | undefined }
  | { readonly type: 'claimed'; readonly id: string }
  | { readonly type: 'released' }
  /** The record was deleted, or can't be read. */
  | { readonly type: 'forgotten'; readonly id: string };

export const noRecord: Ownership = { phase: 'unsaved' };

export function nextOwnership(state: Ownership, change: OwnershipChange): Ownership {
  // A held record must be released first. Otherwise, its lock would never be dropped.
  if (state.phase === 'held')
    return change.type === 'released' ? { phase: 'loaded', id: state.id } : state;

  switch (change.type) {
    case 'opened':
      return change.id === undefined ? noRecord : { phase: 'loaded', id: change.id };
    case 'claimed':
      return { phase: 'held', id: change.id };
    case 'forgotten':
      return change.id === state.id ? noRecord : state;
    case 'released':
      return state;
  }
}
