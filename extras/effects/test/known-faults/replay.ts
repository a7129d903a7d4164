/** The one runner of the batches: it replays real programs under their recorded schedules, and compares only their outcomes. */
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { scheduleText } from '../../../../conformance/harness/search/faults.ts';
import type { EffectsOptions, EffectsTested } from '../../../../extras/effects/library/test-effects.ts';
import { currentIdOf } from '../../../../extras/effects/search/failure-migration.ts';
import { prunedSingleFaults } from '../../../../extras/effects/search/pruning.ts';
import type { RunSummary } from '../../../../extras/effects/search/run.ts';
import { childrenOf } from '../../../../extras/effects/search/tree/tree.ts';
import { KNOWN } from '../../../../test/known.ts';
import { type Outcome, objectionTo, outcomeOf, outcomesOf } from '../../../../test/outcomes.ts';
import { inTodaysThird } from '../../../../test/rotation.ts';
import { searchRows } from '../../../../test/search.ts';
import { failedIn, tester } from '../tested.ts';
import { type Batch, type KnownFault, namesHarmOf, pathOfBatch, type Runner, runnerOf, withPorts } from './batches.ts';
import { type Caught, savedFailureOf } from './caught-by.ts';
import { type Program, programsOf } from './programs.ts';
import { judge, record, saveRecording } from './recordings.ts';

/** `npm run generate -- recordings` sets this variable. */
const IS_RECORDING = process.env.RECORD === '1';

/** The first fault of each schedule must be among the single faults that a search plans from the run without faults. */
function expectPlanned(schedules: readonly Caught[], root: RunSummary): void {
  /** A program with a race may fail without any fault, and then nothing is planned. */
  if (root.broken.length > 0) return;
  const planned = prunedSingleFaults(childrenOf({ schedule: [], run: root }), root).map((each) => scheduleText(each));
  for (const first of schedules.flatMap(({ steps }) => steps.slice(0, 1)))
    expect(planned).toContain(scheduleText([{ ...first, at: currentIdOf(first.at, root) }]));
}

function withCodesAsOne(outcome: Outcome, codes: readonly string[]): Outcome {
  const failed = Object.entries(outcome.failed).map(([id, code]) => [id, codes.includes(code ?? '') ? codes[0] : code]);
  return { ...outcome, failed: Object.fromEntries(failed) };
}

export interface Replayer {
  /** Searches a program, or does what the options say. */
  readonly run: Runner;
  /** Runs the program with this id under its recorded schedules. */
  replay(id: string, options?: EffectsOptions): Promise<EffectsTested>;
  /** A search that does not know the schedule finds the fault. */
  expectFound(fault: KnownFault): Promise<EffectsTested>;
  /** Registers a test for each program, or for those that `select` leaves. */
  testReplays(select?: (programs: readonly Program[]) => readonly Program[]): void;
  /** Registers a search for each fault, which only `.ci/search` runs. */
  testSearches(): void;
}

export function replayerOf(batch: Batch): Replayer {
  const { folder, written } = tester();
  const path = pathOfBatch(batch);
  const programs = programsOf(batch);
  const run = runnerOf(batch, folder);
  const schedulesOf = ({ schedules }: Program): Caught[] => JSON.parse(withPorts(batch, JSON.stringify(schedules)));

  const replay: Replayer['replay'] = (id, options) => {
    const program = programs.find((each) => each.id === id) ?? expect.fail(`${path} has no program ${id}`);
    const subfolder = `schedules-${programs.indexOf(program)}`;
    mkdirSync(join(folder, subfolder), { recursive: true });
    for (const [index, caught] of schedulesOf(program).entries())
      written(savedFailureOf(program.name, caught), `${subfolder}/${index}.json`);
    return run(program.name, program.twin, { jobs: 1, ...options, schedule: join(folder, subfolder) });
  };

  async function expectOutcome(program: Program): Promise<void> {
    const { id, twin, mustFail } = program;
    const { result, text, recording } = await record(id, () => replay(id));
    const [outcome, stored] = [outcomeOf(result), outcomesOf(path)[id]];
    expect(objectionTo(outcome, stored, mustFail), text).toBeUndefined();
    const judged = await judge(recording);
    if (twin === 'faulty') expectPlanned(schedulesOf(program), judged.root);
    if (IS_RECORDING) {
      expect(outcomeOf(judged.result), 'the recording must give the outcome of its run').toEqual(outcome);
      saveRecording(path, id, recording);
    } else {
      const alike = batch.codesByChance?.[id] ?? [];
      expect(withCodesAsOne(outcome, alike), text).toEqual(stored && withCodesAsOne(stored, alike));
    }
  }

  async function expectFound(fault: KnownFault): Promise<EffectsTested> {
    const tested = await run(fault.name, 'faulty', { failFast: true, ...fault.search });
    expect(namesHarmOf(fault, failedIn(tested.result)), tested.text).toBe(true);
    return tested;
  }

  return {
    run,
    replay,
    expectFound,
    testReplays(select = (all) => all) {
      const todaysNames = inTodaysThird([...new Set(programs.map(({ name }) => name))]);
      for (const program of select(programs.filter(({ name }) => todaysNames.includes(name)))) {
        const faults = program.faults.map((fault) => `${path}/${fault}`).join(', ');
        if (program.twin === 'faulty') test(`${faults} has its recorded outcome`, KNOWN, () => expectOutcome(program));
        else test(`the twin of ${program.name} has its recorded outcome`, () => expectOutcome(program));
      }
    },
    testSearches() {
      for (const fault of searchRows(batch.faults)) test(`the search finds ${fault.name}`, () => expectFound(fault));
    },
  };
}
