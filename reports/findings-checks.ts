/**
 * Turns the result of `finality findings` into checks. Our review reports defects of the Internet-Draft, and each has
 * two checks: a run must still show the violation, and the repaired draft must not have that violation.
 */

import type { FindingsResult, ReviewEvidence } from '../properties/results/findings.ts';
import { countWithNoun } from './characters.ts';
import type { Check } from './check.ts';

/**
 * `findings` are the unsafe interpretations of the text that were searched, and `issues` the sections of the review. Each has an `ambiguity`, an id such
 * as AMB-03.
 */
export function findingsChecks({ findings, issues = [] }: FindingsResult): readonly Check[] {
  // An issue that proposes a time bound has a second run, `bound`, of a timed model just below that bound.
  const ofIssues = issues.flatMap(({ ambiguity, evidence, bound }) => [
    ...evidenceChecks(ambiguity, evidence),
    ...(bound === undefined ? [] : evidenceChecks(`the bound of ${ambiguity}`, bound)),
  ]);
  // Scripts rely on the number of checks, so the checks of the issues are listed only if they fail.
  return [...readingChecks(findings), ...ofIssues.filter(({ verdict }) => verdict !== 'held')];
}

export const counterexampleFoundCheck = (
  name: string,
  { command, run }: Pick<ReviewEvidence, 'command' | 'run'>,
): Check => ({
  suite: 'properties',
  subject: 'review',
  name: `${name} has a run`,
  required: true,
  verdict: run === null ? 'violated' : 'held',
  why: `${command} finds ${run === null ? 'none' : 'one'}`,
  shows: [],
});

function evidenceChecks(name: string, evidence: ReviewEvidence): readonly Check[] {
  const shown = counterexampleFoundCheck(name, evidence);
  return [shown, { ...shown, name: `${name} has a repair`, verdict: evidence.repair, why: evidence.repairCommand }];
}

function readingChecks(findings: FindingsResult['findings']): readonly Check[] {
  return findings.flatMap(({ ambiguity, draft, clauses, confirmed, missing, schedules, repair }): readonly Check[] => {
    const common = { suite: 'properties', subject: draft, required: true, shows: [] } as const;
    const violated = schedules.map(({ property }) => property).join(', ');
    return [
      {
        ...common,
        name: `${ambiguity} is confirmed`,
        verdict: confirmed ? 'held' : 'violated',
        why: confirmed ? `${violated} (${clauses.join(', ')})` : `${missing.join(', ')} did not fall`,
      },
      {
        ...common,
        name: `${ambiguity} is repaired by ${repair.change.join(', ')}`,
        verdict: repair.verdict,
        why: `${countWithNoun(repair.states, 'state')} of ${repair.draft}`,
      },
    ];
  });
}
