/** The failures of a run by their cause: the worst harm first, each with the simplest schedule that shows it. */
import type { Check, Evidence } from '../check.ts';
import { type Explanation, explain } from './explain.ts';
import { countedChecks, outcomeOf } from './tally.ts';

export interface Failure {
  readonly check: Check;
  readonly evidence: Evidence;
  readonly explanation: Explanation;
}

export interface Cause {
  readonly example: Failure;
  /** Failures that the same fix is likely to repair. */
  readonly others: readonly Failure[];
}

/** Whether it is in a cause. The schedule that catches a mutation is no failure, also if its check is not green. */
export const isExplained = (check: Check): boolean =>
  outcomeOf(check) === 'failed' && check.shows.length > 0 && check.suite !== 'mutations';

export function causesOf(checks: readonly Check[]): readonly Cause[] {
  const failures = countedChecks(checks)
    .filter(isExplained)
    .flatMap((check) => check.shows.map((evidence) => ({ check, evidence, explanation: explain(evidence) })))
    .sort(
      (a, b) =>
        a.explanation.rank - b.explanation.rank ||
        vagueness(a) - vagueness(b) ||
        effortOf(a) - effortOf(b) ||
        indirectness(a) - indirectness(b),
    );
  const causes: { readonly example: Failure; readonly others: Failure[] }[] = [];
  for (const failure of failures) {
    const cause = causes.find(({ example }) => isSameCause(example, failure));
    if (cause === undefined) causes.push({ example: failure, others: [] });
    else cause.others.push(failure);
  }
  return causes;
}

/** Of a program's failures with one harm, those that show why come first. */
const vagueness = ({ check, explanation }: Failure): number =>
  Number((check.suite === 'cases' || check.suite === 'schedules') && explanation.code === undefined);

/** The steps to read. A schedule whose beginning is missing, or that has no steps, comes after all others. */
const effortOf = ({ evidence, explanation: { steps } }: Failure): number =>
  steps.length === 0 || (evidence.timeline?.omitted ?? 0) > 0 ? Number.MAX_SAFE_INTEGER : steps.length;

/** Of equally short schedules, take the one of the property that the harm is about. */
const indirectness = ({ evidence, explanation }: Failure): number => Number(explanation.rules[0] !== evidence.label);

/**
 * A failure has the cause of the example if it gets the same advice, or if it breaks the rule that this advice follows
 * from. In the second case, advice that rests on something else that was seen marks a cause of its own.
 */
export function isSameCause(example: Failure, { evidence, explanation: b }: Failure): boolean {
  const a = example.explanation;
  /** A search for effects gives one id to all rules that one schedule breaks. */
  if (evidence.finding !== undefined && evidence.id !== null && evidence.id === example.evidence.id) return true;
  if (evidence.finding !== undefined && a.harm !== b.harm) return false;
  if (partingOf(evidence) !== undefined && partingOf(evidence) === partingOf(example.evidence)) return true;
  /** All exceptions get the same advice. */
  if (a.code === b.code && a.code?.endsWith('/throws') === true) return a.harm === b.harm;
  if (a.cause === null) return a.harm === b.harm;
  if (a.cause === b.cause && a.fix === b.fix) return true;
  /** One reason may have other facts in another case, and a case may have its own fix for it. */
  if (a.code !== undefined && a.code === b.code && (a.fix === b.fix || a.roots.some((rule) => b.roots.includes(rule))))
    return true;
  /** A wrong balance is what any other bug of the same hook comes to. */
  const isSymptom = b.code === undefined || b.code === 'hooks/wrong-balance';
  return (a.code === undefined || isSymptom) && a.roots.some((rule) => b.rules.includes(rule));
}

/** The step at which a changed draft leaves the right one, whichever party takes it. */
function partingOf({ timeline }: Evidence): string | undefined {
  if (timeline?.parting === undefined) return undefined;
  const { draft, event, instead } = timeline.parting;
  return JSON.stringify([draft, timeline.events[event]?.text, instead?.text]);
}

/** The failed checks in the order of their causes, then all others as they were. */
export function inCauseOrder(checks: readonly Check[]): readonly Check[] {
  const failed = causesOf(checks).flatMap(({ example, others }) => [example, ...others].map(({ check }) => check));
  return [...new Set([...failed, ...checks])];
}

/** The failed checks that only show the bug of another check again, each with that check. A clause sums up the cases that break it. */
export function repeatedFailures(checks: readonly Check[]): ReadonlyMap<Check, Check> {
  const causes = causesOf(checks);
  const pairs = causes.flatMap(({ example, others }) => {
    const rules = [example, ...others].flatMap(({ explanation }) => explanation.rules);
    const clauses = checks.filter(
      (check) => check.suite === 'clauses' && isExplained(check) && rules.includes(check.name),
    );
    return [...others.map(({ check }) => check), ...clauses].map((check) => [check, example.check] as const);
  });
  return new Map(pairs.filter(([check]) => !causes.some(({ example }) => example.check === check)));
}
