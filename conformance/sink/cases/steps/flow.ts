/**
 * The control flow of a case: these steps choose the child that other steps are about, and whether those run. A condition is about the current child,
 * as in `when({ state: 'HOLD' }, …)`.
 */
import { NotApplicable, NotReached } from '../../../io/could-not-run.ts';
import type { CaseStep, CaseSteps } from './step-runner.ts';
import { isMet, type MessageTemplate, type OneOf, type SubjectCondition, textOf } from './subject.ts';

/** Names the children that these steps add, and leaves the current child as it was. Later steps reach them with `of`. */
export function named(name: string, ...steps: CaseSteps[]): CaseStep {
  return async (runner) => {
    const before = runner.subjects.length;
    await runner.runFor([undefined], steps);
    runner.names.set(name, [...(runner.names.get(name) ?? []), ...runner.subjects.slice(before)]);
  };
}

/** Runs the steps for each child of these names, one child after the other. */
export function of(names: OneOf<string>, ...steps: CaseSteps[]): CaseStep {
  return (runner) => runner.runFor(runner.named(names), steps);
}

/** Runs the steps for each child that was added so far, one child after the other. */
export function all(...steps: CaseSteps[]): CaseStep {
  return (runner) => runner.runFor([...runner.subjects], steps);
}

export const repeat = (times: number, ...steps: CaseSteps[]): CaseSteps => Array.from({ length: times }, () => steps);

export function when(condition: SubjectCondition, ...steps: CaseSteps[]): CaseStep {
  return (runner) => (isMet(condition, runner.current) ? runner.run(steps) : undefined);
}

export function not(condition: SubjectCondition): SubjectCondition {
  return (subject) => !isMet(condition, subject);
}

export function either(...conditions: SubjectCondition[]): SubjectCondition {
  return (subject) => conditions.some((each) => isMet(each, subject));
}

/** Ends the case with the checks made so far, unless the condition holds. Use it where later checks would only repeat a failure. */
export function stopUnless(condition: SubjectCondition): CaseStep {
  return when(not(condition), (runner) => {
    runner.hasStopped = true;
  });
}

/** Ends the case as not applicable if the condition holds: the sink has taken another path, which the contract allows. */
export function skipIf(condition: SubjectCondition, why: MessageTemplate): CaseStep {
  return when(condition, ({ current }) => {
    throw new NotApplicable(textOf(why, current));
  });
}

/** Ends the case without a verdict if the condition holds, because later checks would prove nothing. */
export function leaveUnjudgedIf(condition: SubjectCondition, why: MessageTemplate): CaseStep {
  return when(condition, ({ current }) => {
    throw new NotReached(textOf(why, current));
  });
}
