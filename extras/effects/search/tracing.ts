/**
 * After the search, `search.ts` has each failure *traced* for which the write that caused it is not known: the failure is run once more, and the wrong book,
 * list or invariant is read at every step. `advice/last-change.ts` then says when that record last changed. This adds a sentence to the cause, and may move a
 * *mark*, which is the name of an effect in the `changed` of a row of the trace. It never changes a verdict.
 */
import { isDeepStrictEqual } from 'node:util';
import { SearchDriver, type SearchDriverOptions } from '../../../conformance/harness/search/driver.ts';
import { type FaultSchedule, scheduleText } from '../../../conformance/harness/search/faults.ts';
import { withClockJumpLength } from './jumps.ts';
import { findingFor, type RunSummary, runSchema } from './run.ts';
import type { TreeResult } from './tree/tree-search.ts';

type RunTraced = (
  schedule: FaultSchedule,
  root: RunSummary | undefined,
  record: string,
) => Promise<RunSummary | undefined>;

/**
 * Returns what must be equal for two runs to have failed in the same way. It leaves out the texts, which may have ids and times of the program's own, and the
 * marks of the violations, which the replay may move.
 */
function courseOf({ broken, ending, harms, story }: RunSummary): unknown {
  const isMarkOfViolation = (mark: string) => harms.some(({ effect }) => effect === mark);
  const steps = story.map(({ kind, from, to, changed }) => ({
    kind,
    from,
    to,
    otherMarks: changed.filter((mark) => !isMarkOfViolation(mark)),
  }));
  return { broken, ending, reasonCodes: harms.map(({ reason }) => reason.code), steps };
}

export async function withTracedFailures(
  tree: TreeResult<RunSummary>,
  options: SearchDriverOptions,
  runSchedule: RunTraced,
): Promise<TreeResult<RunSummary>> {
  /** This driver runs the replays side by side, and keeps each in the journal, so that a merge of shards finds it there. */
  const driver = new SearchDriver(options);
  const failures = await driver.each(tree.failures, async (failure) => {
    const { label, schedule, run } = failure;
    const finding = findingFor(label, run);
    if (finding?.isTraceable !== true) return failure;
    const root = schedule.length === 0 ? undefined : tree.levels[0]?.nodes[0]?.run;
    const key = `trace of ${label} in ${scheduleText(schedule)}`;
    const replay = await driver.runUnlessInJournal({ key, schema: runSchema }, () =>
      runSchedule(withClockJumpLength(schedule, run.time?.jumpMs), root, finding.effect ?? ''),
    );
    const lastChange = replay && findingFor(label, replay)?.lastChange;
    if (!replay || !lastChange || !isDeepStrictEqual(courseOf(replay), courseOf(run))) return failure;

    const harms = run.harms.map((each) =>
      each === finding ? { ...each, cause: `${each.cause}. ${lastChange}` } : each,
    );
    return { ...failure, run: { ...run, harms, story: withMarksOf(replay, run.story) } };
  });
  return { ...tree, failures };
}

/** Each row takes the marks of the same row in the replay. */
function withMarksOf(replay: RunSummary, rows: RunSummary['story']): RunSummary['story'] {
  return rows.map((row, index) => {
    const replayed = replay.story[index];
    return replayed?.text === row.text ? { ...row, changed: replayed.changed } : row;
  });
}
