/**
 * Makes the replay of a saved failure robust, for `search.ts`. A saved failure names a fault point by its place and its number, as in `pay/sql(COMMIT)#2`. A
 * change of the program, or a release that leaves other calls without faults, can give that number to another call. The replay would then pass although the bug
 * is still there. So before a replay passes, its faults are also tried at the other numbers of their places.
 */

import { type FaultSchedule, scheduleText } from '../../../conformance/harness/search/faults.ts';
import { type Remark, remark } from '../../../properties/results/remarks/index.ts';
import { numberOfPoint, pointIdWithoutNumber } from '../history/points.ts';
import { migratedSchedule } from './failure-migration.ts';
import type { SavedFailure } from './plan.ts';
import { hasPassed, type RunSummary } from './run.ts';
import type { ScheduleRunner } from './runner.ts';

type RunSchedule = ScheduleRunner['play'];

/** The combinations of numbers grow fast with the faults of a schedule, so only this many of the nearest are tried. */
const MAX_RENUMBERINGS = 100;

const distance = (one: FaultSchedule, other: FaultSchedule): number =>
  one.reduce((sum, { at }, index) => sum + Math.abs(numberOfPoint(at) - numberOfPoint(other[index]?.at ?? at)), 0);

/**
 * Returns the schedules that have one fault moved to another number of its place. The first fault may cut a run short, so it is also moved to points of the
 * root.
 */
function neighboursOf(schedule: FaultSchedule, run: RunSummary, root: RunSummary): readonly FaultSchedule[] {
  return schedule.flatMap((step, index) =>
    [...run.points, ...(index === 0 ? root.points : [])]
      .filter(({ id, call }) => call === pointIdWithoutNumber(step.at) && !schedule.some(({ at }) => at === id))
      .map(({ id }) => schedule.with(index, { ...step, at: id })),
  );
}

const withRemark = (run: RunSummary, added: Remark): RunSummary => ({ ...run, warnings: [...run.warnings, added] });

/**
 * Runs the saved `steps`, and then their neighbours. At another number only a violation of the saved cases (`breaks`) counts, since any other is a different
 * bug.
 */
async function runRenumbered(
  steps: FaultSchedule,
  breaks: readonly string[],
  root: RunSummary,
  runSchedule: (schedule: FaultSchedule) => Promise<RunSummary | undefined>,
): Promise<RunSummary | undefined> {
  const asSaved = await runSchedule(steps);
  if (asSaved === undefined || !hasPassed(asSaved)) return asSaved;

  const known = new Set([scheduleText(steps)]);
  const waiting: FaultSchedule[] = [];
  const addNeighbours = (schedule: FaultSchedule, run: RunSummary) => {
    for (const each of neighboursOf(schedule, run, root)) {
      if (!known.has(scheduleText(each))) waiting.push(each);
      known.add(scheduleText(each));
    }
    waiting.sort((one, other) => distance(one, steps) - distance(other, steps));
  };
  addNeighbours(steps, asSaved);

  let unjudged: RunSummary | undefined;
  for (let tries = 0; tries < MAX_RENUMBERINGS; tries++) {
    const schedule = waiting.shift();
    if (schedule === undefined) break;
    const run = await runSchedule(schedule);
    if (run === undefined) return undefined;
    if ([...run.broken, ...run.alsoBroken].some((id) => breaks.includes(id)))
      return withRemark(
        run,
        remark('failure-moved', `the failure has moved to ${scheduleText(schedule)}; the run passed as it was saved`),
      );
    if (run.unjudged !== null) unjudged ??= run;
    addNeighbours(schedule, run);
  }
  const partial = `only the ${MAX_RENUMBERINGS} nearest other numbers of the saved fault points were tried`;
  return unjudged ?? (waiting.length > 0 ? withRemark(asSaved, remark('faults-left-out', partial)) : asSaved);
}

/** Wraps `runSchedule`, so that it tries other numbers for the schedules of these saved failures. */
export const withRenumbering =
  (failures: readonly SavedFailure[], runSchedule: RunSchedule): RunSchedule =>
  async (schedule, root, ...rest) => {
    const saved = failures.filter(({ steps }) => scheduleText(steps) === scheduleText(schedule));
    const breaks = saved.flatMap((each) => each.breaks);
    if (saved.length === 0 || root === undefined) return runSchedule(schedule, root, ...rest);
    const replay = (each: FaultSchedule) => runSchedule(each, root, ...rest);
    const current = await migratedSchedule(schedule, root, replay);
    return breaks.length === 0 ? replay(current) : runRenumbered(current, breaks, root, replay);
  };
