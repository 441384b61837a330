import { describe, expect, it } from 'vitest';
import { fuzz } from './fuzz.ts';
import { tryKinds } from './try-kinds.ts';

describe('other untrusted input', () => {
  it('crashes nothing and loses nothing', async () => {
    const problems: string[] = [];
    const tried = await tryKinds({
      seed: 2026,
      count: 600,
      budgetMs: Infinity,
      cpuMs: () => 0,
      onProblem: (kind, number, problem, input) =>
        problems.push(`${kind} ${number}: ${problem}\n${input}`),
    });
    expect(problems).toEqual([]);
    expect(tried.size).toBe(6);
  }, 120_000);
});

describe('the API server under malformed requests', () => {
  it('answers each, stores only valid objects, and stays healthy', () => {
    const result = fuzz({ seed: 2026, count: 3000, budgetMs: Infinity, cpuMs: () => 0 });
    expect(result.problems).toEqual([]);
    expect(result.checked).toBeGreaterThan(50);
    expect([...result.statuses.keys()].filter((status) => status < 300).length).toBeGreaterThan(1);
  }, 120_000);

  it('makes the same requests from the same seed', () => {
    const once = fuzz({ seed: 5, count: 120, budgetMs: Infinity, cpuMs: () => 0 });
    const again = fuzz({ seed: 5, count: 120, budgetMs: Infinity, cpuMs: () => 0 });
    expect([...again.statuses]).toEqual([...once.statuses]);
  }, 60_000);
});
