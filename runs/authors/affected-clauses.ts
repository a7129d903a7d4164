/** The clauses of the source that are no longer true under a changed draft. */
import { clause } from '../../model/registry/index.ts';
import type { AffectedClause, ComparisonResult } from '../../properties/results/result.ts';

/** A rule or a property stands for its first clause. Its other clauses are related, and need not be untrue. */
export function affectedClauses({
  changedRules = [],
  schedules,
  claims = [],
}: ComparisonResult): readonly AffectedClause[] {
  const runsOfClaims = claims.flatMap(({ run, inBaseline }) => (run === undefined || inBaseline === true ? [] : [run]));
  const violations = [...runsOfClaims, ...schedules.filter(({ falls }) => falls === 1)];
  const causes = [
    ...changedRules.map(({ name, clauses }) => ({ name, clauses })),
    ...violations.map(({ property, clauses }) => ({ name: property, clauses })),
  ];
  const ids = [...new Set(causes.flatMap(({ clauses }) => clauses.slice(0, 1)))];
  return ids.map((id) => {
    const own = causes.filter(({ clauses }) => clauses[0] === id);
    return {
      clause: id,
      statement: clause(id)?.statement ?? '',
      because: [...new Set(own.map(({ name }) => name))],
      related: [...new Set(own.flatMap(({ clauses }) => clauses))].filter((each) => !ids.includes(each)),
    };
  });
}
