/**
 * Turns the result of `finality test` into checks: one for each clause, one for each case, and one for the search over
 * random schedules. A case that could not run never counts as passed.
 *
 * Of a case, `failed` lists the broken clauses, each with what the harness `saw`, and `violated` the broken properties. Of the search, `found` lists the
 * failing schedules.
 */
import type {
  CaseResult,
  ClauseResult,
  ConformanceLevel,
  ConformanceResult,
  RandomResult,
} from '../properties/results/result.ts';
import type { CheckVerdict, CouldNotRunCause, PropertyVerdict } from '../properties/results/verdict.ts';
import type { Check, Evidence } from './check.ts';
import { evidenceOfCase, evidenceOfRandomSchedule } from './evidence.ts';

const LEVELS: readonly ConformanceLevel[] = ['MUST', 'SHOULD', 'MAY'];

/** A test at the level SHOULD requires the clauses of the levels MUST and SHOULD. */
const isBinding = (clauseLevel: ConformanceLevel, testLevel: ConformanceLevel): boolean =>
  LEVELS.indexOf(clauseLevel) <= LEVELS.indexOf(testLevel);

/** What a clause, a case or the search has come to, in the verdicts of a test. */
interface Tested extends Pick<Check, 'suite' | 'name' | 'why' | 'shows'> {
  readonly verdict: CheckVerdict;
  /** If this is false, a failure is reported, but does not fail the run. */
  readonly counts: boolean;
}

function checkOf(subject: string, { suite, name, verdict, counts, why, shows }: Tested): Check {
  return {
    suite,
    subject,
    name,
    required: counts && verdict.verdict !== 'not applicable',
    verdict: asProperty(verdict),
    why,
    shows,
    ...('followsFrom' in verdict && verdict.followsFrom !== undefined ? { followsFrom: verdict.followsFrom } : {}),
    /** `fault` says who is to blame. If it is only a limit of the run, such as its time, there is no error. */
    ...(verdict.verdict === 'could not run' && verdict.fault !== 'limit' ? { errorOf: verdict.fault } : {}),
  };
}

export function conformanceChecks(result: ConformanceResult): readonly Check[] {
  /** `sink` is the name that the tested program gives itself, whatever its role is. */
  const subject = result.sink?.name ?? result.target;
  const ofClauses = result.clauses.map((clause) =>
    checkOf(subject, {
      suite: 'clauses',
      name: clause.clause,
      verdict: clause.verdict,
      counts: isBinding(clause.level, result.level),
      why: explainClauseVerdict(clause, result),
      shows: clauseShows(clause, result),
    }),
  );
  const ofCases = result.cases.map((each) => ({
    ...checkOf(subject, {
      suite: 'cases',
      name: each.id,
      verdict: each.verdict,
      counts: caseCountsAtLevel(each, result),
      why: caseWhy(each),
      shows: caseShows(each, result),
    }),
    ...(each.attempts !== undefined && { attempts: each.attempts }),
  }));
  const ofSearch = result.random === null ? [] : [randomSearchCheck(subject, result.random, result)];
  const checks = [...ofClauses, ...ofCases, ...ofSearch];
  if (checks.some(({ required }) => required)) return checks;
  const why = result.cases.length === 0 ? 'no case was run' : 'no case applied';
  return [
    ...checks,
    { suite: 'cases', subject, name: 'all cases', required: true, verdict: 'not judged', why, shows: [] },
  ];
}

/** The evidence is the first case that breaks the clause; the other cases have their own checks. */
function clauseShows({ clause, rule }: ClauseResult, result: ConformanceResult): readonly Evidence[] {
  const { cases } = result;
  const breaking = cases.filter(({ failed }) => failed.some((each) => each.clause === clause));
  const found = result.random?.found.find(({ breaks }) => breaks?.includes(clause));
  if (breaking.length === 0 && found !== undefined) return [evidenceOfRandomSchedule(found, result)];
  return breaking.slice(0, 1).map((each) => evidenceOfCase(each, result, clause, rule));
}

function caseShows(each: CaseResult, result: ConformanceResult): readonly Evidence[] {
  return each.verdict.verdict === 'failed' || each.warning !== undefined || each.timeline !== undefined
    ? [evidenceOfCase(each, result, null, each.title)]
    : [];
}

/**
 * A failure of the search `isKnown` if a case has broken the same rule. If the search finds only such failures, its
 * check is not required, so that one bug needs only one entry in a baseline. The check then has `followsFrom`, so that
 * a policy of the CI gate does not take it for a check that was dropped.
 */
function randomSearchCheck(subject: string, random: RandomResult, result: ConformanceResult): Check {
  const { found, stuck: earlyEnd } = random;
  const [first] = found;
  const onlyRepeatsCases = first !== undefined && found.every(({ isKnown }) => isKnown === true);
  const check = checkOf(subject, {
    suite: 'schedules',
    name: 'random schedules',
    verdict: randomVerdict(random),
    counts: !onlyRepeatsCases,
    why: randomWhy(random),
    shows: found.map((each) => evidenceOfRandomSchedule(each, result)),
  });
  return onlyRepeatsCases && earlyEnd === null ? { ...check, followsFrom: first.label } : check;
}

/** `stuck` says why the search could not go on, for example because the program did not start again. */
function randomVerdict({ found, stuck, runs, requested }: RandomResult): CheckVerdict {
  if (found.length > 0) return { verdict: 'failed' };
  if (stuck !== null) return { verdict: 'could not run', ...stuck };
  if (runs < requested) return { verdict: 'could not run', fault: 'limit', why: 'not all were run' };
  return { verdict: 'passed' };
}

function randomWhy({ found, stuck, runs, requested, kept: savedSchedules, seed }: RandomResult): string {
  const [first] = found;
  if (first !== undefined) {
    const { label, seen, rule } = first;
    return seen.find((line) => line.startsWith(`${label}: `)) ?? `${label}: ${seen[0] ?? rule}`;
  }
  if (stuck !== null) return couldNotRunWhy(stuck);
  if (runs < requested) return `${runs} of ${requested} were run: give it more time`;
  return `${savedSchedules === 0 ? '' : `${savedSchedules} of a corpus and `}${runs} of seed ${seed} break nothing`;
}

/** A limit of the run says nothing about the tested program. */
const couldNotRunWhy = ({ fault, why }: { readonly fault: CouldNotRunCause; readonly why: string }): string =>
  fault === 'limit' ? `not judged: ${why}` : `could not run, by fault of the ${fault}: ${why}`;

function asProperty({ verdict }: CheckVerdict): PropertyVerdict {
  switch (verdict) {
    case 'passed':
      return 'held';
    case 'failed':
      return 'violated';
    case 'not applicable':
      return 'not exercised';
    case 'could not run':
      return 'not judged';
  }
}

/** A case counts as failed only if it breaks something that is binding at this level. */
export function caseCountsAtLevel(
  { verdict, failed, violated }: CaseResult,
  { clauses, level }: ConformanceResult,
): boolean {
  if (verdict.verdict !== 'failed' || violated.length > 0) return true;
  return failed.some(({ clause }) => {
    const found = clauses.find((each) => each.clause === clause);
    return found === undefined || isBinding(found.level, level);
  });
}

export function explainClauseVerdict(
  { clause, verdict, cases, rule }: ClauseResult,
  result: ConformanceResult,
): string {
  switch (verdict.verdict) {
    case 'passed':
      return rule;
    case 'failed': {
      const generated = result.random?.found.flatMap((each) => each.case ?? []) ?? [];
      const seen = [...result.cases, ...generated].flatMap(({ id, failed }) =>
        failed.filter((each) => each.clause === clause).map(({ saw }) => `${saw} (${id})`),
      );
      return seen[0] ?? `broken in ${cases.join(', ')}`;
    }
    case 'not applicable':
      return verdict.why;
    case 'could not run':
      return couldNotRunWhy(verdict);
  }
}

function caseWhy({ verdict, failed, violated, title, warning }: CaseResult): string {
  switch (verdict.verdict) {
    case 'passed':
      return warning === undefined ? title : `${title} But ${warning}.`;
    case 'failed':
      return [
        ...failed.map(({ clause, saw }) => `${clause}: ${saw}`),
        ...violated.map(({ property, rule }) => `${property}: ${rule}`),
      ].join('; ');
    case 'not applicable':
      return verdict.why;
    case 'could not run':
      return couldNotRunWhy(verdict);
  }
}
