/**
 * The result of each clause, from the results of the cases. One case that sees a clause broken is enough to fail it.
 */
import type { CaseResult, ClauseResult } from '../../../properties/results/result.ts';
import type { CheckVerdict } from '../../../properties/results/verdict.ts';
import type { NamedRule } from '../contract/rules.ts';
import type { CaseRow } from '../role.ts';

const NEVER: CheckVerdict = { verdict: 'not applicable', why: 'no case came to it' };

export function clausesOf(
  wanted: readonly CaseRow[],
  results: readonly CaseResult[],
  ruleNamed: (id: string) => NamedRule,
): readonly ClauseResult[] {
  const named = new Set<string>(wanted.flatMap(({ clauses }) => clauses));
  for (const { failed, kept } of results)
    for (const clause of [...failed.map((each) => each.clause), ...kept]) named.add(clause);
  return [...named].sort().map((clause): ClauseResult => {
    const failing = results.filter(({ failed }) => failed.some((each) => each.clause === clause));
    const keeping = results.filter(({ kept }) => kept.includes(clause));
    const judging = wanted.flatMap(({ id, clauses }, index) =>
      clauses.includes(clause) ? [results[index] ?? { id, verdict: NEVER }] : [],
    );
    const stuck = judging.find(({ verdict }) => verdict.verdict === 'could not run');
    const absent = judging.find(({ verdict }) => verdict.verdict === 'not applicable');
    const [verdict, cases] =
      failing.length > 0
        ? [{ verdict: 'failed' } as const, failing]
        : stuck !== undefined
          ? [stuck.verdict, [stuck]]
          : keeping.length > 0
            ? [{ verdict: 'passed' } as const, keeping]
            : [absent?.verdict ?? NEVER, absent === undefined ? [] : [absent]];
    const { level, statement } = ruleNamed(clause);
    return { clause, level, rule: statement, verdict, cases: cases.map(({ id }) => id) };
  });
}
