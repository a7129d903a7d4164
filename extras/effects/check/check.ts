/**
 * `check` is the checker. It applies every rule to the history of one run, and is called for each run of a search. One bug often violates several rules, so it
 * then sorts the violations, and reports only the worst of those that likely have the same cause. A violation that a correct program could have had too becomes
 * a warning.
 */

import { formOf, type Spec } from '../../../conformance/harness/effects-file/spec.ts';
import { type Remark, remark } from '../../../properties/results/remarks/index.ts';
import { hasErrorStoredUnderKey } from '../history/calls.ts';
import { type CountedOrder, operationsFor, type RunHistory } from '../history/history.ts';
import { type Account, accountsOf } from './accounts.ts';
import { excuseByOtherCustomer } from './other-customer.ts';
import type { RuleInput, RuleViolation } from './rule.ts';
import { caseId, RULE, RULES, type RuleId } from './rules/index.ts';
import { warningsOf } from './warnings.ts';

export interface Violation extends RuleViolation {
  readonly rule: RuleId;
}

export interface Verdict {
  /** The violations that are reported. Of those that likely have one cause, only the worst is here. */
  readonly violations: readonly Violation[];
  /** The other violations, which likely follow from the reported ones. */
  readonly consequences: readonly Violation[];
  readonly warnings: readonly Remark[];
  /** The ids of the cases that this run has put to the test. Only rules with a `situation` are listed. */
  readonly exercised: readonly string[];
}

export function check(spec: Spec, history: RunHistory): Verdict {
  const input: RuleInput = { spec, history, accounts: accountsOf(spec, history) };
  const all = RULES.flatMap((rule) => RULE[rule].check(input).map((violation) => ({ ...violation, rule })));
  const { kept, excuses } = withoutExcused(worstFirst(all, input), input);
  const violations = firstOfEachCause(withoutRepairable(kept, history), spec);
  return {
    violations,
    consequences: kept.filter((violation) => !violations.includes(violation)),
    warnings: [...warningsOf(input), ...excuses],
    exercised: RULES.flatMap((rule) => {
      const names = new Set(RULE[rule].situation?.aroseFor(input));
      return [...names].map((name) => caseId(rule, name));
    }),
  };
}

/** Whether the violation says that a response is untrue. A write after that response can still mend it. */
export const isAboutUntrueResponse = ({ rule }: Violation): boolean => RULE[rule].mayResolveLater === true;

/** Whether work that is still under way could look like this violation. */
export const mayBeWorkInProgress = (violation: Violation): boolean =>
  isAboutUntrueResponse(violation) || ['EFFECT-BOOKS', 'EFFECT-ALL-OR-NONE', 'EFFECT-AMOUNT'].includes(violation.rule);

/** Whether later work of the program could still repair this violation. */
export const mayBeRepairedLater = (violation: Violation): boolean =>
  mayBeWorkInProgress(violation) || violation.rule === 'EFFECT-INVARIANT';

/**
 * `lostCases` are the ids of cases that had already failed beyond repair during the run, so the run did not wait for all the program's work. This drops the
 * other violations that such work could have repaired.
 */
function withoutRepairable(violations: readonly Violation[], { lostCases = [] }: RunHistory): readonly Violation[] {
  const isLost = ({ rule, name }: Violation) => lostCases.includes(caseId(rule, name));
  return violations.some(isLost) ? violations.filter((each) => isLost(each) || !mayBeRepairedLater(each)) : violations;
}

/**
 * Sorts the violations. Wrong counts come first, in the order of their accounts. Then come wrong responses, and then the rest. Within each of these groups, the
 * order of the rules decides.
 */
function worstFirst(violations: readonly Violation[], { spec, accounts }: RuleInput): readonly Violation[] {
  const groupOf = ({ rule, account, operation }: Violation): number => {
    /** An action that fails without faults most likely has a mistake in its file, and all else follows from that. */
    if (rule === 'EFFECT-WORKS' && formOf(spec) === 'actions') return -1;
    if (account !== undefined) return accounts.indexOf(account);
    const isWrongResponse = operation !== undefined;
    return isWrongResponse ? accounts.length : accounts.length + 1;
  };
  return violations.toSorted((a, b) => groupOf(a) - groupOf(b) || rankOf(a.rule) - rankOf(b.rule));
}

/** Returns the place of a rule in the list. One with `reportedBefore` moves to half a place before that other rule. */
function rankOf(rule: RuleId): number {
  const { reportedBefore } = RULE[rule];
  return reportedBefore === undefined ? RULES.indexOf(rule) : RULES.indexOf(reportedBefore as RuleId) - 0.5;
}

/** Keeps the first violation of each unit that can fail by itself, and every violation that says it is independent. */
function firstOfEachCause(violations: readonly Violation[], spec: Spec): readonly Violation[] {
  const dependent = violations.filter(({ isIndependent }) => !isIndependent);
  return violations.filter((violation) => {
    if (violation.isIndependent) return true;
    const unit = failingUnitOf(violation, spec);
    const mayShareCause = (other: Violation) => unit === undefined || failingUnitOf(other, spec) === unit;
    return violation === dependent.find(mayShareCause);
  });
}

/** Returns the part of a run that can fail by itself. Undefined stands for the whole run. */
function failingUnitOf({ account, order }: Violation, spec: Spec): Account | CountedOrder | undefined {
  switch (formOf(spec)) {
    /** A script takes its steps in turn, so each of its effects can fail by itself. */
    case 'script':
      return account;
    /** The resources of a server are independent of each other. */
    case 'resource':
      return order;
    /** The customers of an application share its state, so one cause can explain all that went wrong. */
    case 'actions':
      return undefined;
  }
}

function doubtAbout(violation: Violation, input: RuleInput): string | undefined {
  const byOtherCustomer = violation.rule === 'SAGA-DOUBLE' ? undefined : excuseByOtherCustomer(violation, input);
  return byOtherCustomer ?? violation.doubt;
}

/** A program is not blamed for what no program could have avoided. The user gets a warning in place of each such violation. */
function withoutExcused(all: readonly Violation[], input: RuleInput) {
  const { history } = input;
  const doubts = all.map((violation) => doubtAbout(violation, input));
  const violations = all.filter((_, index) => doubts[index] === undefined);
  const isAfterUnsafeRepeat = ({ order }: Violation) =>
    order !== undefined && operationsFor(order, history).some(({ isRepeatedUnsafely }) => isRepeatedUnsafely);
  // A provider that has stored a 500 under the idempotency key repeats it for every retry, so no program can learn the outcome.
  const isUnknowable = ({ rule }: Violation) => rule === 'EFFECT-ENDS' && hasErrorStoredUnderKey(history.events);
  const excuses = all.flatMap(({ rule, name, text }, index): readonly Remark[] => {
    if (doubts[index] === undefined) return [];
    return [
      remark('doubtful-violation', `${text}, but ${doubts[index]}`, { subject: caseId(rule, name), rules: [rule] }),
    ];
  });
  const unsafe = violations.find(isAfterUnsafeRepeat);
  if (unsafe !== undefined) {
    const text = `a repeat is not safe (${unsafe.text}), and nothing says that it is: clients must not retry`;
    excuses.push(remark('unsafe-repeat', text, { subject: unsafe.name ?? undefined, rules: [unsafe.rule] }));
  }
  if (violations.some(isUnknowable))
    excuses.push(
      remark('stored-error', 'the outcome stays unknown after a stored error: a person or a webhook must settle it'),
    );
  return { kept: violations.filter((each) => !isAfterUnsafeRepeat(each) && !isUnknowable(each)), excuses };
}
