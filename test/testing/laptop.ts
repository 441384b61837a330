// A user at the laptop of a running cluster, for tests that type commands and wait for their
// effects.
import { expect } from 'vitest';
import type { World } from '#kernel/world.ts';
import { run, sh } from './commands.ts';

export function laptopOf(world: World) {
  /** The output of a command line, which may fail. */
  const ask = (line: string): string => run(world, 'laptop', 'bash', ['-c', line]).text;
  const pass = (seconds: number): void => world.run(world.nowMs + seconds * 1000);
  return {
    world,
    ask,
    pass,
    /** The output of a command line that must succeed. */
    sh: (line: string): string => sh(world, 'laptop', line),
    /** Applies YAML and returns kubectl's output, including errors. */
    apply: (yaml: string, flags = ''): string =>
      ask(`kubectl apply ${flags} -f - <<'END-OF-YAML'\n${yaml}\nEND-OF-YAML\n`),
    /**
     * Repeats a command line until its output matches, for at most `seconds` of simulated time.
     * Returns that output.
     */
    until(line: string, pattern: RegExp, seconds = 120): string {
      const endMs = world.nowMs + seconds * 1000;
      let text = ask(line);
      for (; !pattern.test(text) && world.nowMs < endMs; text = ask(line)) pass(seconds / 30);
      expect(text, line).toMatch(pattern);
      return text;
    },
  };
}

export type Laptop = ReturnType<typeof laptopOf>;
