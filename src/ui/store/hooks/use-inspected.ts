// What Details and the etcd tool show of the cluster. A lesson's `shown` goal and an incident's clues read it.
import { use, useEffect } from 'react';
import { TabShownContext } from './use-answer.ts';
import { usePage } from './use-page.ts';

function stringsIn(value: unknown): readonly string[] {
  if (typeof value === 'string') return [value];
  return typeof value === 'object' && value !== null ? Object.values(value).flatMap(stringsIn) : [];
}

/** `page.part(Inspected)`. */
export class Inspected {
  private readonly parts = new Set<{ readonly data: unknown }>();

  /** Empty if no tool is open. */
  get text(): string {
    return [...this.parts].flatMap(stringsIn).join('\n');
  }

  /** Returns a function that removes the data again. */
  add(data: unknown): () => void {
    const part = { data };
    this.parts.add(part);
    return () => {
      this.parts.delete(part);
    };
  }
}

/** Counts every string in `data` as seen by the learner, while the component's tab is in front. */
export function useInspected(data: unknown): void {
  const inspected = usePage().part(Inspected);
  const isShown = use(TabShownContext);
  useEffect(() => (isShown ? inspected.add(data) : undefined), [inspected, isShown, data]);
}
