/** Lists the clauses of the specification that a changed draft makes untrue, so that the author can rewrite them. */

import { ambiguity, clause } from '../../../model/registry/index.ts';
import { type AffectedClause, CHANGED, type ComparisonResult } from '../../../properties/results/result.ts';
import { isClauseAboutAny } from './touched-events.ts';

/**
 * A clause is affected by a rule that the draft changes, or by a property that the change violates. Rules and properties cite several clauses. A rule affects
 * its first clause. A property affects the first clause that its run touches after the drafts diverge. The other clauses are only related.
 */
export function affectedClauses({
  changedRules = [],
  schedules,
  claims = [],
}: ComparisonResult): readonly AffectedClause[] {
  const claimsThatBaselineKeeps = claims.filter(({ inBaseline: isBrokenInBaseline }) => isBrokenInBaseline !== true);
  const violations = [
    ...claimsThatBaselineKeeps.flatMap(({ run }) => (run === undefined ? [] : [run])),
    ...schedules.filter(({ falls: failingSide }) => failingSide === CHANGED),
  ];
  const causes = [
    ...changedRules.map(({ name, clauses }) => ({ name, clauses })),
    ...violations.map(({ property, clauses, touched }) => ({
      name: property,
      clauses: clauses.filter((id) => touched === undefined || isClauseAboutAny(id, touched)),
    })),
  ];
  const affectedIds = [...new Set(causes.flatMap(({ clauses }) => clauses.slice(0, 1)))];
  return affectedIds.map((id) => {
    const causesOfClause = causes.filter(({ clauses }) => clauses[0] === id);
    const citedIds = [...new Set(causesOfClause.flatMap(({ clauses }) => clauses))];
    return {
      clause: id,
      /** A rule may rest on a passage that the sources leave open, and not on a clause. */
      statement: clause(id)?.statement ?? ambiguity(id)?.tension ?? '',
      because: [...new Set(causesOfClause.map(({ name }) => name))],
      related: citedIds.filter((each) => !affectedIds.includes(each)),
    };
  });
}
