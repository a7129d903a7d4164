import { existsSync } from 'node:fs';
import { configDefaults, defineConfig } from 'vitest/config';
import type { ProjectConfig } from 'vitest/node';
import { KNOWN_TAG } from './scripts/checks/known.ts';
import { TEST_FOLDERS } from './scripts/checks/lanes.ts';
import { LongestFirst } from './scripts/checks/longest-first.ts';
import { FILES_AT_ONCE, QUICK_FILES_AT_ONCE } from './scripts/checks/seconds.ts';
import { SOURCE_FOLDERS } from './test/arrows.ts';

const source = (path: string): string => new URL(path, import.meta.url).pathname;

/** A file's suffix says which set it belongs to; CONTRIBUTING.md says what each set is for. */
const SUFFIXES = ['slow', 'realtime', 'full'] as const;
const filesOf = (suffix: string): string[] => TEST_FOLDERS.map((folder) => `${folder}/**/*.${suffix}.test.ts`);
const NOT_QUICK = [...configDefaults.exclude, ...SUFFIXES.flatMap(filesOf)];

/** As in tsconfig.json. */
const aliasesTo = (library: string, fastCheck: string) => ({
  'composite-finality/a2a': source('model/delegation/extension.ts'),
  'composite-finality/fake-timers': source('extras/own-models/party/conformance/fake-timers/index.ts'),
  'composite-finality/fast-check': source(fastCheck),
  'composite-finality': source(library),
});

/** The test files of one project share their modules, and so the parts that the extras have added. */
const ofCore = (test: ProjectConfig) => ({
  extends: true as const,
  resolve: { alias: aliasesTo('index.ts', 'runs/fast-check/index.ts') },
  test,
});
const ofPackage = (test: ProjectConfig) => ({
  extends: true as const,
  resolve: { alias: aliasesTo('package/index.ts', 'package/fast-check.ts') },
  test: { ...test, setupFiles: ['package/parts.ts'] },
});
const ofAllThatExists = existsSync(source('extras')) ? ofPackage : ofCore;

/** These tests often wait for a server or a timeout, so a third worker keeps two cores busy. The tests of `.ci/full` wait still more. */
const WITH_PROCESSES = { maxWorkers: process.env.CHECKS === 'full' ? FILES_AT_ONCE : 3, sequence: { groupOrder: 1 } };

export default defineConfig({
  test: {
    projects: [
      ofCore({ name: 'quick', include: ['test/**/*.test.ts'], exclude: NOT_QUICK }),
      ofAllThatExists({
        name: 'quick with extras',
        include: ['{extras/*,package}/test/**/*.test.ts'],
        exclude: NOT_QUICK,
      }),
      ofAllThatExists({ name: 'slow', include: filesOf('slow'), ...WITH_PROCESSES }),
      ofAllThatExists({ name: 'full', include: filesOf('full'), ...WITH_PROCESSES }),
      /** After all others, and one file at a time: a race in real time misses its moment if it shares its cores, even with other races. */
      ofAllThatExists({ name: 'realtime', include: filesOf('realtime'), maxWorkers: 1, sequence: { groupOrder: 2 } }),
    ],
    tags: [{ name: KNOWN_TAG, description: 'A known fault or a past false alarm, which `.ci/full --known` replays.' }],
    sequence: { sequencer: LongestFirst },
    setupFiles: ['test/setup.ts'],
    /** Only for what hangs: a busy machine is no failure. */
    testTimeout: 1_200_000,
    hookTimeout: 1_200_000,
    /** Nothing of ours has state of its own, and loading everything anew for every file takes a fifth of the time. */
    isolate: false,
    maxWorkers: QUICK_FILES_AT_ONCE,
    /** Transforming the sources takes longer than most test files do, so the result is kept between runs. */
    fsModuleCache: true,
    /** The A2A SDK prints each card that it refuses. */
    silent: 'passed-only',
    coverage: {
      include: SOURCE_FOLDERS.map((room) => `${room}/**`),
      exclude: TEST_FOLDERS.map((folder) => `${folder}/**`),
    },
  },
});
