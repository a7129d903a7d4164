/** Builds the result of a case, as reports show it and records store it, from the checks of one trial. */
import { isPropertyId } from '../../../properties/registry.ts';
import type { RuleReason } from '../../../properties/results/reasons/index.ts';
import type { CaseResult } from '../../../properties/results/result.ts';
import type { CheckVerdict } from '../../../properties/results/verdict.ts';
import type { Transcript } from '../process/transcript.ts';
import type { CaseRow } from '../role.ts';
import type { Trial, TrialCheck } from '../trial.ts';
import { withoutTrialName } from './schedule-lines.ts';

/** A failed result quotes at most this many characters of the latest messages. The transcript has more. */
const MAX_QUOTED_CHARACTERS = 50_000;

/** `hint` is the advice of the case, which the `fix` of a failed check replaces. `schedule` has the trace of a failure as lines of text. */
export function buildCaseResult(
  { id, partOf = id, title, hint }: CaseRow,
  trial: Trial,
  verdict: CheckVerdict,
  transcript: Transcript,
): CaseResult {
  const hasPassed = verdict.verdict === 'passed';
  const hasFailed = verdict.verdict === 'failed';

  // A check is about a clause of the specification, or about a property that a monitor watches.
  const failedClauses = ownChecksFirst(trial.failures.filter(({ clause }) => !isPropertyId(clause)));
  const rulesOfViolatedProperties = new Map(
    trial.failures.flatMap(({ clause, saw }) => (isPropertyId(clause) ? [[clause, saw] as const] : [])),
  );
  const keptClauses = new Set(trial.checks.filter(({ ok }) => ok).map(({ clause }) => clause));

  const warning = hasPassed ? trial.caseWarning : undefined;
  const reasons = distinctReasons(trial);
  const latestMessages = (): string => transcript.latest(MAX_QUOTED_CHARACTERS, trial.options.nonce);
  return {
    id,
    title,
    verdict,
    // `saw` is the text of what the check has observed. `kept` lists the clauses whose checks have passed.
    failed: failedClauses.map(({ clause, saw }) => ({ clause, saw: withoutTrialName(saw) })),
    kept: hasPassed || hasFailed ? [...keptClauses] : [],
    violated: [...rulesOfViolatedProperties].map(([property, rule]) => ({ property, rule })),
    ...(trial.attempts > 0 && { attempts: trial.attempts }),
    ...(reasons.length === 0 ? {} : { reasons }),
    schedule: hasFailed ? trial.schedule() : [],
    hint: failedClauses.find(({ fix }) => fix !== undefined)?.fix ?? hint,
    // A report draws the timeline of a failure, of a case that asks for that, and of a pass with a warning.
    ...(hasFailed ? { timeline: trial.timeline(), messages: latestMessages() } : {}),
    ...(hasFailed && trial.savedSchedule && { savedSchedule: trial.savedSchedule }),
    ...(hasFailed && trial.failedPart !== undefined && { failedAttempt: `${partOf}.${trial.failedPart}` }),
    ...(hasPassed && trial.showsTimeline ? { timeline: trial.timeline() } : {}),
    ...(warning === undefined ? {} : { warning: warning.text, remarks: [warning], timeline: trial.timeline() }),
  };
}

/** Returns the result of a case that was never begun. */
export function skippedCaseResult({ id, title, hint }: CaseRow, why: string): CaseResult {
  const verdict = { verdict: 'could not run', fault: 'limit', why } as const;
  return { id, title, verdict, failed: [], kept: [], violated: [], schedule: [], hint };
}

/** Returns the ids of the clauses and properties that a case has broken. */
export const rulesBrokenIn = ({ failed, violated }: CaseResult): readonly string[] => [
  ...failed.map(({ clause }) => clause),
  ...violated.map(({ property }) => property),
];

/** A case's own checks are closer to its topic than those of the monitors, which watch every case. */
const ownChecksFirst = (checks: readonly TrialCheck[]): readonly TrialCheck[] => [
  ...checks.filter(({ byMonitor }) => byMonitor !== true),
  ...checks.filter(({ byMonitor }) => byMonitor === true),
];

/** Returns the diagnoses of the failed checks. Of those with the same rule and code, it keeps the first. */
function distinctReasons(trial: Trial): readonly RuleReason[] {
  const reasons = new Map<string, RuleReason>();
  for (const check of trial.failures)
    for (const { code, facts, events } of trial.reasonsFor(check)) {
      const key = `${check.clause} ${code}`;
      if (reasons.has(key)) continue;
      const stableFacts = Object.entries(facts).map(([name, fact]) => [
        name,
        typeof fact === 'string' ? withoutTrialName(fact) : fact,
      ]);
      reasons.set(key, { rule: check.clause, code, facts: Object.fromEntries(stableFacts), events });
    }
  return [...reasons.values()];
}
