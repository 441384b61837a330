// Helpers that run a program to completion on one of a world's machines.
import { expect } from 'vitest';
import type { World } from '#kernel/world.ts';

export interface Outcome {
  readonly code: number | undefined;
  /** All of its output. */
  readonly text: string;
  readonly stdout: string;
}

/** Runs a program on a machine to completion. */
export function run(
  world: World,
  machine: string,
  program: string,
  args: readonly string[],
  timeoutMs = 120_000,
): Outcome {
  let text = '';
  let stdout = '';
  const onOutput = (stream: 'stdout' | 'stderr', part: string): void => {
    text += part;
    if (stream === 'stdout') stdout += part;
  };

  const process = world.spawn(machine, { program, args, privileged: true, onOutput });
  world.run(world.nowMs + timeoutMs, () => process.exit !== undefined);
  return { code: process.exit?.code, text, stdout };
}

export const words = (line: string): string[] => line.trim().split(/\s+/);

/** Runs a command that must succeed in the machine's shell, and returns its output. */
export function sh(world: World, machine: string, script: string, timeoutMs = 900_000): string {
  const { code, text } = run(world, machine, 'bash', ['-c', script], timeoutMs);
  expect(code, `${machine}# ${script}\n${text}`).toBe(0);
  return text;
}
