// The valid edit in Files that the cluster does not have yet. The subtitle forecasts what applying
// it would do.
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import type { ApiObject } from '#api/meta/object.ts';

export interface UnappliedEdit {
  readonly objects: readonly ApiObject[];
  readonly apply: () => void;
}

const store = createStore<{ readonly edit: UnappliedEdit | undefined }>(() => ({
  edit: undefined,
}));

export const offerEdit = (edit: UnappliedEdit | undefined): void => store.setState({ edit });
export const useUnappliedEdit = (): UnappliedEdit | undefined =>
  useStore(store, ({ edit }) => edit);
