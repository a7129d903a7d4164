import { configDefaults, defineConfig } from 'vitest/config';

/** Real processes and services, every fault, every mutation, every schedule. `npm run test:slow` runs them. */
const SLOW = ['test/**/*.slow.test.ts'];
const areSlowAsked = process.env.TESTS === 'slow';

export default defineConfig({
  /** As in tsconfig.json. */
  resolve: { alias: { 'composite-finality/a2a': new URL('model/delegation/extension.ts', import.meta.url).pathname } },
  test: {
    include: areSlowAsked ? SLOW : ['test/**/*.test.ts'],
    exclude: [...configDefaults.exclude, ...(areSlowAsked ? [] : SLOW)],
    setupFiles: ['test/setup.ts'],
    /** Only for what hangs: a busy machine is no failure. */
    testTimeout: 600_000,
    hookTimeout: 600_000,
    /** Nothing of ours has state of its own, and loading everything anew for every file takes a fifth of the time. */
    isolate: false,
    maxWorkers: 2,
    /** The A2A SDK prints each card that it refuses. */
    silent: 'passed-only',
    coverage: {
      include: ['model/**', 'properties/**', 'sims/**', 'conformance/**', 'reports/**', 'runs/**', 'bin/**'],
    },
  },
});
