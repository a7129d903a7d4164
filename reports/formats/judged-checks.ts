/**
 * The checks of a run that every format reports. If the run's end is worse than its checks, or if it had nothing to
 * judge, one more check says so; otherwise a reader that only counts failures would report a pass.
 */
import type { Check } from '../check.ts';
import { type Conclusion, conclusionOf } from '../checks.ts';
import { inCauseOrder, withoutSummaryClauses } from '../explanation/index.ts';
import { checksOfRun, type RunEnd, type RunRecord } from '../run/record.ts';

const BADNESS: Readonly<Record<Conclusion, number>> = { held: 0, inconclusive: 1, violated: 2 };

/** The returned list always has at least one required check. */
export function checksToReport(run: RunRecord): readonly Check[] {
  const checks = checksOfRun(run);
  const common = { suite: 'run', subject: 'run', required: true, shows: [] } as const;
  const { end } = run;
  const ended = end === null ? 'held' : conclusionOfEnd(end);
  if (end !== null && BADNESS[ended] > BADNESS[conclusionOf(checks)]) {
    const verdict = ended === 'violated' ? 'violated' : 'not judged';
    const why = `the command ended ${end.conclusion}, with exit code ${end.exitCode}`;
    return [...checks, { ...common, name: 'the command succeeded', verdict, why }];
  }
  if (checks.some(({ required }) => required)) return checks;
  const why = 'no check of this run is required';
  return [...checks, { ...common, name: 'something was judged', verdict: 'not exercised', why }];
}

/** The end of a shard makes nothing worse, because `checksOfRun` has given the shard a check that is not judged. */
function conclusionOfEnd({ conclusion, exitCode }: RunEnd): Conclusion {
  if (conclusion === 'part') return 'held';
  return conclusion === 'held' && exitCode !== 0 ? 'inconclusive' : conclusion;
}

/** The required checks that do not hold. Violations come first, so that a report of limited size never hides one. */
export function unpassedChecks(checks: readonly Check[]): readonly Check[] {
  return checks
    .filter(({ required, verdict }) => required && verdict !== 'held')
    .toSorted((a, b) => Number(b.verdict === 'violated') - Number(a.verdict === 'violated'));
}

/**
 * The checks that a report lists as not passed. Unlike `unpassedChecks`, this leaves out the clauses that only sum up
 * cases, and keeps the failures of one cause together.
 */
export const unpassedChecksByCause = (checks: readonly Check[]): readonly Check[] =>
  unpassedChecks(inCauseOrder(withoutSummaryClauses(checks)));
