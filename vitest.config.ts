// The tests that run in Node, as two projects. test/README.md says which command runs which.
import { defaultExclude, defineConfig } from 'vitest/config';

// The simulation makes many short-lived objects, so a larger young generation saves collections.
// Child processes inherit this.
process.env['NODE_OPTIONS'] = `--max-semi-space-size=64 ${process.env['NODE_OPTIONS'] ?? ''}`;

/**
 * These files start other programs and take a minute or more each. Their project runs first, so
 * that no core waits for them at the end.
 */
const commands = ['test/checks.test.ts', 'test/seeds.test.ts', 'test/transcripts/programs.test.ts'];
const minutes = 60_000;

/**
 * Vitest turns each use of an import into a getter call, which slows the simulation. So Node loads
 * it, unless Vitest watches or measures it.
 */
const loadsNatively = process.argv.includes('run') && !process.argv.includes('--coverage');
const native = {
  execArgv: ['--enable-source-maps', '--import', './scripts/load-typescript.mjs'],
  server: { deps: { external: [/\/src\/(?!ui\/).*(?<!\.test)\.ts$/] } },
};

export default defineConfig({
  test: {
    testTimeout: 5 * minutes,
    hookTimeout: 5 * minutes,
    pool: 'forks',
    // Files share their process: the cluster's thousand modules are loaded and warmed up once, not
    // once a file.
    isolate: false,
    maxWorkers: 2,
    coverage: {
      include: ['src/**/*.ts'],
      exclude: ['**/{generated,testing,vendor}/**'],
      reporter: ['text-summary', 'html'],
      reportsDirectory: '.cache/coverage',
    },
    projects: [
      {
        extends: true,
        test: { name: 'commands', include: commands, testTimeout: 10 * minutes, maxConcurrency: 2 },
      },
      {
        extends: true,
        test: {
          name: 'unit',
          include: ['{src,test,scripts}/**/*.test.ts'],
          exclude: [...defaultExclude, ...commands],
          setupFiles: ['scripts/before-test-file.ts', 'scripts/map-stack-traces.ts'],
          ...(loadsNatively ? native : {}),
        },
      },
    ],
  },
});
