// Short messages that are shown in a corner and read aloud.
import { createStore } from 'zustand/vanilla';
import { useStore } from 'zustand';

export interface Notice {
  readonly id: number;
  readonly text: string;
  readonly isProblem: boolean;
}
let nextId = 1;
const noticeStore = createStore<{ readonly notices: readonly Notice[] }>(() => ({ notices: [] }));
export function useNotices(): readonly Notice[] {
  return useStore(noticeStore, (state) => state.notices);
}
export const showProblem = (text: string) => show(text, true);
export const showNews = (text: string) => show(text, false);
function show(text: string, isProblem: boolean): void {
  const notice = { id: nextId++, text, isProblem };
  noticeStore.setState((state) => ({ notices: [...state.notices.slice(-2), notice] }));
  setTimeout(() => dismiss(notice.id), isProblem ? 8000 : 4000);
}
export function dismiss(id: number): void {
  noticeStore.setState((state) => ({
    notices: state.notices.filter((notice) => notice.id !== id),
  }));
}
