/**
 * The checks of a conformance result: one per clause and one per case. A case that could not run never counts as
 * passed.
 */
import type {
  CaseResult,
  ClauseResult,
  ConformanceLevel,
  ConformanceResult,
  RandomResult,
} from '../properties/results/result.ts';
import type { CheckVerdict, Fault, PropertyVerdict } from '../properties/results/verdict.ts';
import type { Check, Evidence } from './check.ts';
import { evidenceOfCase, evidenceOfFound } from './evidence.ts';

const LEVELS: readonly ConformanceLevel[] = ['MUST', 'SHOULD', 'MAY'];

export function conformanceChecks(result: ConformanceResult): readonly Check[] {
  const subject = result.sink?.name ?? result.target;
  const check = (
    suite: 'clauses' | 'cases' | 'schedules',
    name: string,
    verdict: CheckVerdict,
    counts: boolean,
    why: string,
    shows: readonly Evidence[],
  ): Check => ({
    suite,
    subject,
    name,
    required: counts && verdict.verdict !== 'not applicable',
    verdict: asProperty(verdict),
    why,
    shows,
    ...('followsFrom' in verdict && verdict.followsFrom !== undefined ? { followsFrom: verdict.followsFrom } : {}),
    ...(verdict.verdict === 'could not run' && verdict.fault !== 'limit' ? { errorOf: verdict.fault } : {}),
  });
  const checks = [
    ...result.clauses.map((clause) =>
      check(
        'clauses',
        clause.clause,
        clause.verdict,
        LEVELS.indexOf(clause.level) <= LEVELS.indexOf(result.level),
        clauseWhy(clause, result),
        clauseShows(clause, result),
      ),
    ),
    ...result.cases.map((each) =>
      check('cases', each.id, each.verdict, countsAt(each, result), caseWhy(each), caseShows(each, result)),
    ),
    ...(result.random === null
      ? []
      : [
          {
            ...check(
              'schedules',
              'random schedules',
              randomVerdict(result.random),
              result.random.found.length === 0 || result.random.found.some(({ isKnown }) => isKnown !== true),
              randomWhy(result.random),
              result.random.found.map((each) => evidenceOfFound(each, result)),
            ),
            ...foundByCase(result.random),
          },
        ]),
  ];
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
  if (breaking.length === 0 && found !== undefined) return [evidenceOfFound(found, result)];
  return breaking.slice(0, 1).map((each) => evidenceOfCase(each, result, clause, rule));
}

function caseShows(each: CaseResult, result: ConformanceResult): readonly Evidence[] {
  return each.verdict.verdict === 'failed' || each.warning !== undefined || each.timeline !== undefined
    ? [evidenceOfCase(each, result, null, each.title)]
    : [];
}

/** A search that finds only what a case has found is left out for that failure, so a policy still finds the check. */
function foundByCase({ found, stuck }: RandomResult): Pick<Check, 'followsFrom'> {
  const [first] = found;
  return first !== undefined && stuck === null && found.every(({ isKnown }) => isKnown === true)
    ? { followsFrom: first.label }
    : {};
}

function randomVerdict({ found, stuck, runs, requested }: RandomResult): CheckVerdict {
  if (found.length > 0) return { verdict: 'failed' };
  if (stuck !== null) return { verdict: 'could not run', ...stuck };
  if (runs < requested) return { verdict: 'could not run', fault: 'limit', why: 'not all were run' };
  return { verdict: 'passed' };
}

function randomWhy({ found, stuck, runs, requested, kept, seed }: RandomResult): string {
  const [first] = found;
  if (first !== undefined) {
    const { label, seen, rule } = first;
    return seen.find((line) => line.startsWith(`${label}: `)) ?? `${label}: ${seen[0] ?? rule}`;
  }
  if (stuck === null && runs < requested) return `${runs} of ${requested} were run: give it more time`;
  return stuck === null
    ? `${kept === 0 ? '' : `${kept} of a corpus and `}${runs} of seed ${seed} break nothing`
    : stuckWhy(stuck);
}

/** A limit of the run says nothing about the sink. */
const stuckWhy = ({ fault, why }: { readonly fault: Fault; readonly why: string }): string =>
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
export function countsAt({ verdict, failed, violated }: CaseResult, { clauses, level }: ConformanceResult): boolean {
  if (verdict.verdict !== 'failed' || violated.length > 0) return true;
  return failed.some(({ clause }) => {
    const found = clauses.find((each) => each.clause === clause);
    return found === undefined || LEVELS.indexOf(found.level) <= LEVELS.indexOf(level);
  });
}

export function clauseWhy({ clause, verdict, cases, rule }: ClauseResult, result: ConformanceResult): string {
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
      return stuckWhy(verdict);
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
      return stuckWhy(verdict);
  }
}
