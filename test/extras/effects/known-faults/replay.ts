/** Replays a recorded schedule, and checks that a search would still try it. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, vi } from 'vitest';
import { type FaultSchedule, scheduleText } from '../../../../conformance/harness/search/faults.ts';
import { currentIdOf } from '../../../../extras/effects/search/failure-migration.ts';
import { prunedSingles } from '../../../../extras/effects/search/pruning.ts';
import { type Run, runSchema } from '../../../../extras/effects/search/run.ts';
import { childrenOf } from '../../../../extras/effects/search/tree/tree.ts';
import type { EffectsOptions, EffectsTested } from '../../../../runs/extras/effects.ts';
import { EFFECTS } from '../../../../runs/roles.ts';
import type { Journal } from '../../../../sims/run/campaign/journal.ts';
import { failedIn, flat, tester } from '../tested.ts';
import { type Batch, type KnownFault, namesHarmOf, type Runner, runnerOf, type Twin, withPorts } from './batches.ts';
import { type Caught, caughtBy, savedFailureOf } from './caught-by.ts';

/** The key of a run in the journal of `extras/effects/search/tree/tree-search.ts`. */
const keyOfFirstRun = (schedule: FaultSchedule): string => `play 0 of ${scheduleText(schedule)}`;

const journalIn = (runs: Map<string, Run>): Journal => ({
  keep: (key, run) => void runs.set(key, runSchema.parse(run)),
  recalled: () => undefined,
});

/** The single faults that a search plans from the run without faults. */
const planFrom = (root: Run): string[] =>
  prunedSingles(childrenOf({ schedule: [], run: root }), root).map((schedule) => scheduleText(schedule));

/**
 * `replay` makes one call of `testEffects` with saved failures that have these schedules. The first fault of each must be in the plan
 * that a search makes from the replay's own run without faults. Such calls must not overlap.
 */
export async function replayedAsPlanned(
  schedules: readonly FaultSchedule[],
  replay: () => Promise<EffectsTested>,
): Promise<EffectsTested> {
  const runs = new Map<string, Run>();
  const { search } = EFFECTS;
  const spy = vi
    .spyOn(EFFECTS, 'search')
    .mockImplementation((plan, options) => search(plan, { ...options, journal: journalIn(runs) }));
  const tested = await replay().finally(() => spy.mockRestore());
  const root = runs.get(keyOfFirstRun([])) ?? expect.fail(`there was no run without faults\n${tested.text}`);
  for (const first of schedules.flatMap((steps) => steps.slice(0, 1)))
    expect(planFrom(root), tested.text).toContain(scheduleText([{ ...first, at: currentIdOf(first.at, root) }]));
  return tested;
}

export interface Replayer {
  /** The path of the batch in the corpus, with which the names of its tests begin. */
  readonly path: string;
  /** Searches a program, or does what the options say. */
  readonly run: Runner;
  /** Runs a program under the recorded schedule of its fault. */
  replay(name: string, twin: Twin, options?: EffectsOptions): Promise<EffectsTested>;
  /** The recorded schedule is still planned, and breaks the recorded cases. */
  expectCaught(fault: KnownFault, options?: EffectsOptions): Promise<EffectsTested>;
  /** The same for a batch whose faults are all in one program, which is then set up only once. */
  expectAllCaught(): Promise<EffectsTested>;
  /** The repaired twin breaks nothing under that schedule, and gets no warning. */
  expectTwinHolds(fault: KnownFault): Promise<EffectsTested>;
  /** A search that does not know the schedule finds the fault. */
  expectFound(fault: KnownFault): Promise<EffectsTested>;
}

export function replayerOf(batch: Batch): Replayer {
  const { folder, written } = tester();
  const run = runnerOf(batch, folder);
  const recorded = (name: string): Caught => JSON.parse(withPorts(batch, JSON.stringify(caughtBy(batch.folder, name))));
  const replay: Replayer['replay'] = (name, twin, options) =>
    run(name, twin, { jobs: 1, ...options, schedule: written(savedFailureOf(name, recorded(name))) });
  return {
    path: join('effects', batch.folder),
    run,
    replay,
    async expectCaught(fault, options) {
      const { breaks, steps } = recorded(fault.name);
      const tested = await replayedAsPlanned([steps], () => replay(fault.name, 'faulty', options));
      expect(failedIn(tested.result), tested.text).toEqual(expect.arrayContaining(breaks));
      expect(namesHarmOf(fault, breaks), tested.text).toBe(true);
      return tested;
    },
    async expectAllCaught() {
      const corpus = join(folder, 'failures');
      mkdirSync(corpus);
      const failures = batch.faults.map(({ name }) => savedFailureOf(name, recorded(name)));
      for (const failure of failures) writeFileSync(join(corpus, `${failure.target}.json`), JSON.stringify(failure));
      const schedules = failures.map(({ steps }) => steps);
      const tested = await replayedAsPlanned(schedules, () =>
        run(batch.folder, 'faulty', { schedule: corpus, jobs: 1 }),
      );
      expect(failedIn(tested.result), tested.text).toEqual(
        expect.arrayContaining(failures.flatMap(({ breaks }) => breaks)),
      );
      return tested;
    },
    async expectTwinHolds({ name }) {
      const twin = await replay(name, 'repaired', { failOnWarnings: true });
      expect(failedIn(twin.result), twin.text).toEqual([]);
      /** A repair may do without the call or statement at which the fault was. */
      expect(twin.exitCode === 0 || /never made the call/.test(flat(twin.text)), twin.text).toBe(true);
      return twin;
    },
    async expectFound(fault) {
      const tested = await run(fault.name, 'faulty', { failFast: true, ...fault.search });
      expect(namesHarmOf(fault, failedIn(tested.result)), tested.text).toBe(true);
      return tested;
    },
  };
}
