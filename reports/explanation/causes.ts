/**
 * Groups the failures of a run by their cause, since one bug usually fails many checks. The cause with the worst harm
 * comes first, and its example is the failure that is easiest to read.
 */
import type { Check, Evidence } from '../check.ts';
import { type Explanation, explain } from './explain.ts';
import { outcomeOf, withoutSummaryClauses } from './tally.ts';

export interface ExplainedFailure {
  readonly check: Check;
  readonly evidence: Evidence;
  readonly explanation: Explanation;
}

export interface Cause {
  readonly example: ExplainedFailure;
  /** Failures that the same fix is likely to repair. */
  readonly others: readonly ExplainedFailure[];
}

/** Whether a check belongs to a cause. The evidence of a mutation shows a planted bug, which needs no explanation. */
export const isFailureWithCounterexample = (check: Check): boolean =>
  outcomeOf(check) === 'failed' && check.shows.length > 0 && check.suite !== 'mutations';

export function causesOf(checks: readonly Check[]): readonly Cause[] {
  const failures = withoutSummaryClauses(checks)
    .filter(isFailureWithCounterexample)
    .flatMap((check) => check.shows.map((evidence) => ({ check, evidence, explanation: explain(evidence) })))
    .sort(
      (a, b) =>
        a.explanation.rank - b.explanation.rank ||
        vagueness(a) - vagueness(b) ||
        lackOfLine(a) - lackOfLine(b) ||
        stepsToRead(a) - stepsToRead(b) ||
        indirectness(a) - indirectness(b),
    );
  const causes: { readonly example: ExplainedFailure; readonly others: ExplainedFailure[] }[] = [];
  for (const failure of failures) {
    const cause = causes.find(({ example }) => isSameCause(example, failure));
    if (cause === undefined) causes.push({ example: failure, others: [] });
    else cause.others.push(failure);
  }
  return causes;
}

/** Among a program's failures with the same harm, a failure with a reason code comes before one without. */
const vagueness = ({ check, explanation }: ExplainedFailure): number =>
  Number((check.suite === 'cases' || check.suite === 'schedules') && explanation.code === undefined);

/** A failure that names a line of the user's code (`codeFrame`) comes before one that does not. */
const lackOfLine = ({ explanation }: ExplainedFailure): number => Number(explanation.codeFrame === undefined);

/** A schedule whose beginning is missing, or that has no steps, comes after all others. */
const stepsToRead = ({ evidence, explanation: { steps } }: ExplainedFailure): number =>
  steps.length === 0 || (evidence.timeline?.omitted ?? 0) > 0 ? Number.MAX_SAFE_INTEGER : steps.length;

/** Of equally short schedules, take the one of the property that the harm is about. */
const indirectness = ({ evidence, explanation }: ExplainedFailure): number =>
  Number(explanation.rules[0] !== evidence.label);

/** Whether the fix for the example is likely to repair this failure too. The first test that can tell decides. */
export function isSameCause(example: ExplainedFailure, failure: ExplainedFailure): boolean {
  const [known, other] = [example.explanation, failure.explanation];
  const hasSameHarm = known.harm === other.harm;
  if (failure.evidence.finding !== undefined) {
    /** A search gives one id to the findings of all rules that one schedule breaks. */
    if (failure.evidence.id !== null && failure.evidence.id === example.evidence.id) return true;
    if (!hasSameHarm) return false;
  }
  const wrongStep = firstWrongStep(failure.evidence);
  if (wrongStep !== undefined && wrongStep === firstWrongStep(example.evidence)) return true;
  /** All exceptions get the same advice, so only their harms, which quote them, tell them apart. */
  const areBothExceptions = known.code === other.code && known.code?.endsWith('/throws') === true;
  if (areBothExceptions || (known.cause === null && known.code === undefined)) return hasSameHarm;
  const hasSameAdvice = known.cause === other.cause && known.fix === other.fix;
  return hasSameAdvice || hasSameReason(known, other) || isSymptomOf(known, other);
}

/** One reason code may come with other facts in another case, which changes the wording of the advice. */
function hasSameReason(known: Explanation, other: Explanation): boolean {
  if (known.code === undefined || known.code !== other.code) return false;
  return known.fix === other.fix || known.roots.some((rule) => other.roots.includes(rule));
}

/** Whether the other failure also breaks a rule that the known advice follows from (one of its `roots`), and shows no mistake of its own. */
function isSymptomOf(known: Explanation, other: Explanation): boolean {
  /** In a test of a vendor's payment hooks, almost every bug ends in a wrong balance, so that code tells nothing. */
  const hasOwnReason = other.code !== undefined && other.code !== 'hooks/wrong-balance';
  if (known.code !== undefined && hasOwnReason) return false;
  return known.roots.some((rule) => other.rules.includes(rule));
}

/**
 * Returns a key for the step at which a faulty draft first behaves otherwise than a correct draft under the same schedule (the timeline's `parting`).
 * The key leaves the party out, because all parties of a role have the same bug.
 */
function firstWrongStep({ timeline }: Evidence): string | undefined {
  if (timeline?.parting === undefined) return undefined;
  const { draft, event, instead } = timeline.parting;
  return JSON.stringify([draft, timeline.events[event]?.text, instead?.text]);
}

/** The failed checks in the order of their causes, then all others as they were. */
export function inCauseOrder(checks: readonly Check[]): readonly Check[] {
  const failed = causesOf(checks).flatMap(({ example, others }) => [example, ...others].map(({ check }) => check));
  return [...new Set([...failed, ...checks])];
}

/**
 * Maps each failed check that only shows a bug again to the check that is the example of that bug. A failed clause is
 * such a repeat too, because it only sums up the cases that break it.
 */
export function duplicateFailures(checks: readonly Check[]): ReadonlyMap<Check, Check> {
  const causes = causesOf(checks);
  const pairs = causes.flatMap(({ example, others }) => {
    const rules = [example, ...others].flatMap(({ explanation }) => explanation.rules);
    const clauses = checks.filter(
      (check) => check.suite === 'clauses' && isFailureWithCounterexample(check) && rules.includes(check.name),
    );
    return [...others.map(({ check }) => check), ...clauses].map((check) => [check, example.check] as const);
  });
  return new Map(pairs.filter(([check]) => !causes.some(({ example }) => example.check === check)));
}
