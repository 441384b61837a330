// Feeds handwritten events to a checker.
import { expect } from 'vitest';
import type { EventId, TraceData } from '#kernel/host.ts';
import type { World } from '#kernel/world.ts';
import type { LogView } from '#programs/control-plane/etcd/views.ts';
import type { Checker } from '../checker.ts';
import type { FakeEvent } from './fake-events.ts';

/** The violations that the checker reports for these events. */
export function runChecker(checker: Checker, events: readonly FakeEvent[]): string[] {
  const output: string[] = [];
  let atMs = 0;
  checker.attach?.(fakeWorld(events));
  events.forEach(({ machine = 'm1-k8s', process = 'main', cause = 0, data, atMs: given }, at) => {
    atMs = given ?? atMs + 1;
    expect(
      checker.sees === undefined || checker.sees.includes(data.type),
      `${checker.name} does not ask for ${data.type}`,
    ).toBe(true);

    const text = checker.see({
      id: (at + 1) as EventId,
      atMs,
      machine,
      process,
      cause: cause as EventId,
      data: data as TraceData,
    });
    if (text !== undefined) output.push(text);
  });

  const end = checker.finish?.();
  if (end !== undefined) output.push(end);
  return output;
}

/**
 * Provides a log for each event that has one, in the form that the log checkers expect. `term` is
 * the member's term, and entries are `term content`, starting at index 1.
 */
let logs: {
  readonly term: number;
  readonly vote?: string;
  readonly commit: number;
  readonly entries: readonly string[];
}[] = [];

function fakeWorld(events: readonly FakeEvent[]): World {
  logs = events.flatMap(({ data }) =>
    data['log'] === undefined ? [] : [data['log'] as (typeof logs)[number]],
  );

  let at = 0;
  const view = (): LogView => {
    const { term, vote = '', commit, entries } = logs[at++] as (typeof logs)[number];
    const all = entries.map((text, n) => ({
      index: n + 1,
      term: Number(text.split(' ')[0]),
      content: text.split(' ')[1],
      previousTerm: n === 0 ? 0 : Number((entries[n - 1] as string).split(' ')[0]),
    }));

    return {
      term,
      vote,
      firstIndex: 1,
      lastIndex: entries.length,
      commit,
      applied: commit,
      entries: (from, to) => all.filter((each) => each.index >= from && each.index <= to),
    };
  };

  return { view } as unknown as World;
}
