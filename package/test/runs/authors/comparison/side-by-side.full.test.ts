/** For every mutation that `compare` catches, the printed run ends with the violating step. */
import { expect, test } from 'vitest';
import { SETTINGS_OF_HOLDS, usualSagaSettings } from '../../../../../extras/sagas/library/settings.ts';
import type { Draft } from '../../../../../model/composite/draft.ts';
import { REFERENCE_SWITCHES } from '../../../../../model/composite/switches.ts';
import { phrasesOfTrace } from '../../../../../properties/event-words.ts';
import { monitorSettingsFor } from '../../../../../properties/property.ts';
import type { SeparatingSchedule } from '../../../../../properties/results/result.ts';
import { CHANGED } from '../../../../../properties/results/result.ts';
import { NO_COLOURS } from '../../../../../reports/colours.ts';
import { scheduleLines } from '../../../../../reports/text/comparison.ts';
import { SeededRunsOfBothDrafts } from '../../../../../runs/authors/comparison/compared-runs.ts';
import { type ComparedDraft, separatingSchedule } from '../../../../../runs/authors/comparison/separating-schedule.ts';
import { settingsOfTask } from '../../../../../runs/authors/comparison/task-settings.ts';
import { searchDraft, type ViolatingPath } from '../../../../../runs/authors/search/search.ts';
import type { NamedSetting } from '../../../../../runs/authors/search/setting.ts';
import { propertiesCheckedIn } from '../../../../../runs/authors/search/setting.ts';
import { inThisThread } from '../../../../../runs/workers/jobs.ts';
import { ALL_MUTANTS, type Mutant } from '../../../sims/mutants.ts';

function expectEndsWith(run: SeparatingSchedule, violation: string): void {
  const steps = scheduleLines([run], ['original', 'mutant'], NO_COLOURS).filter((line) => /^[ >] +\d+ {2}/.test(line));
  expect(steps).toHaveLength(run.schedule.length);
  expect(steps.at(-1), run.property).toMatch(/^>/);
  expect(steps.at(-1), run.property).toContain(violation);
}

/** Taken from the search, and not from the timeline that is printed. A release and the loss of its reservation are one step. */
function violatingWords({ path: { trace, lastIndex: at }, endless }: ViolatingPath): string {
  const isRelease = trace[at]?.type === 'dropped' && trace[at - 1]?.type === 'released';
  /** A report names a message without the model's data in braces. */
  return endless?.at(-1)?.replace(/\{[^}]*\}/g, '') ?? (isRelease ? 'RELEASES' : (phrasesOfTrace(trace)[at] as string));
}

function settingsOf({ setting }: Mutant): readonly NamedSetting[] {
  if ('act' in setting) return [setting];
  return 'task' in setting ? settingsOfTask(setting.task) : [...usualSagaSettings(), ...SETTINGS_OF_HOLDS];
}

/** Checks the runs of the first search that finds any. Short searches come first. */
function isCaughtBySearch(mutant: Mutant): boolean {
  for (const mostStates of [3_000, 30_000, 200_000])
    for (const setting of settingsOf(mutant)) {
      const judged = {
        properties: propertiesCheckedIn(setting),
        judgement: monitorSettingsFor(REFERENCE_SWITCHES),
        isRequired: () => true,
      };
      const sides: [ComparedDraft, ComparedDraft] = [
        { ...judged, draft: mutant.original },
        { ...judged, draft: mutant.draft },
      ];
      const { violations } = searchDraft(mutant.draft, setting, { mostStates, skipsCovered: true });
      for (const each of violations)
        expectEndsWith(separatingSchedule(each, CHANGED, sides, setting), violatingWords(each));
      if (violations.length > 0) return true;
    }
  return false;
}

async function isCaughtBySeededRuns(original: Draft, mutant: Draft): Promise<boolean> {
  const options = {
    children: 2,
    mostStates: 0,
    comparesProofs: false,
    lanes: 1,
    stop: () => false,
    progress: () => {},
  };
  const search = new SeededRunsOfBothDrafts(inThisThread(), [original, mutant], options);
  const { violations } = await search.run(CHANGED, [mutant.mutation?.caughtBy ?? '']);
  for (const { run } of violations) {
    const { events, properties } = run.timeline ?? expect.unreachable();
    const violating = events.find(({ verdicts }) =>
      verdicts?.some(([index, verdict]) => properties[index] === run.property && verdict === 'violated'),
    );
    expectEndsWith(run, violating?.text ?? expect.unreachable());
  }
  return violations.length > 0;
}

/** A mutation that names no property is a harmless behaviour. */
const HARMFUL = ALL_MUTANTS.filter(({ draft }) => Object(draft).mutation.caughtBy.length > 0);

test.each(HARMFUL)('$draft.name', async (mutant) => {
  const { draft, original, setting } = mutant;
  const isCaught =
    isCaughtBySearch(mutant) || ('act' in setting && (await isCaughtBySeededRuns(original as Draft, draft as Draft)));
  expect(isCaught).toBe(true);
});
