/**
 * Sums the results of the cases up by clause. One case that breaks a clause is enough to fail the clause. Otherwise the clause has no verdict
 * while one of its cases could not run, and it passes if some case has kept it.
 */
import type { CaseResult, ClauseResult } from '../../../properties/results/result.ts';
import type { CheckVerdict } from '../../../properties/results/verdict.ts';
import type { NamedRule } from '../contract/rules.ts';
import type { CaseRow } from '../role.ts';

const NEVER_REACHED: CheckVerdict = { verdict: 'not applicable', why: 'no case came to it' };

type CaseVerdict = Pick<CaseResult, 'id' | 'verdict'>;

/** `results` begins with the results of `cases`, in the same order. Further results, such as failures of the search, may follow. */
export function resultsByClause(
  cases: readonly CaseRow[],
  results: readonly CaseResult[],
  ruleNamed: (id: string) => NamedRule,
): readonly ClauseResult[] {
  const declaredClauses = cases.flatMap(({ clauses }) => clauses);
  const checkedClauses = results.flatMap(({ failed, kept }) => [...failed.map(({ clause }) => clause), ...kept]);
  return [...new Set([...declaredClauses, ...checkedClauses])].sort().map((clause): ClauseResult => {
    const declaring = cases.flatMap(({ id, clauses }, index): CaseVerdict[] =>
      clauses.includes(clause) ? [results[index] ?? { id, verdict: NEVER_REACHED }] : [],
    );
    const { verdict, evidence } = judgeClause(clause, declaring, results);
    const { level, statement } = ruleNamed(clause);
    return { clause, level, rule: statement, verdict, cases: evidence.map(({ id }) => id) };
  });
}

/** `declaring` has the cases that are meant to check the clause. `evidence` has the cases on which the verdict rests. */
function judgeClause(
  clause: string,
  declaring: readonly CaseVerdict[],
  results: readonly CaseResult[],
): { readonly verdict: CheckVerdict; readonly evidence: readonly CaseVerdict[] } {
  const failing = results.filter(({ failed }) => failed.some((check) => check.clause === clause));
  if (failing.length > 0) return { verdict: { verdict: 'failed' }, evidence: failing };

  const unjudged = declaring.find(({ verdict }) => verdict.verdict === 'could not run');
  if (unjudged !== undefined) return { verdict: unjudged.verdict, evidence: [unjudged] };

  const keeping = results.filter(({ kept }) => kept.includes(clause));
  if (keeping.length > 0) return { verdict: { verdict: 'passed' }, evidence: keeping };

  const inapplicable = declaring.find(({ verdict }) => verdict.verdict === 'not applicable');
  if (inapplicable !== undefined) return { verdict: inapplicable.verdict, evidence: [inapplicable] };
  return { verdict: NEVER_REACHED, evidence: [] };
}
