/**
 * Defines what each file in `rules/` implements. A rule is a pure function from the history of a run to its violations, and `check.ts` applies all of them.
 * `Spec` is the parsed effects file.
 */

import type { Spec } from '../../../conformance/harness/effects-file/spec.ts';
import type { FaultName } from '../../../conformance/harness/search/faults.ts';
import type { ClientOperation, CountedOrder, RecordsSnapshot, RunHistory } from '../history/history.ts';
import type { Account } from './accounts.ts';

/** What a rule is given. The accounts are derived from the other two fields. */
export interface RuleInput {
  readonly spec: Spec;
  readonly history: RunHistory;
  readonly accounts: readonly Account[];
}

/** The effect, book, action or invariant that a case is about; null if it is about the whole program. */
export type CaseName = string | null;

export interface Rule {
  /** One sentence that says what must hold. */
  readonly statement: string;
  /** The cases that a file has for this rule. A report lists each as `RULE.name`, or as `RULE` for null. */
  cases(spec: Spec): readonly CaseName[];
  check(input: RuleInput): readonly RuleViolation[];
  /** This is absent if every run puts the rule to the test. */
  readonly situation?: RuleSituation;
  /** True if a violation says that a response is untrue, which a write after that response can still repair. */
  readonly mayResolveLater?: true;
  /** The id of another rule. If one account breaks both, this one is reported, although it comes later in the list. */
  readonly reportedBefore?: string;
}

/** The situation in which a wrong program would break a rule. A case is passed only if that arose in some run. */
export interface RuleSituation {
  /** Why a case was not exercised: "no request was repeated with another payload". */
  readonly otherwise: string;
  /** The faults that bring the situation about. */
  readonly faults?: readonly FaultName[];
  /** Returns the cases for which the situation arose in this run. */
  aroseFor(input: RuleInput): readonly CaseName[];
}

export interface RuleViolation {
  readonly name: CaseName;
  /** What is wrong, in words: "charge took effect twice". */
  readonly text: string;
  /** A text that is equal for violations of one case that differ only in details, such as ids. The default is `text`. */
  readonly harmKind?: string;
  /** The order that is affected, if the violation is about one order. */
  readonly order?: CountedOrder | undefined;
  /** The account whose count is wrong, or the operation whose responses are. */
  readonly account?: Account;
  readonly operation?: ClientOperation;
  /** Only for an invariant with a `sum`: the services and stores whose terms have changed. */
  readonly movedAt?: readonly string[];
  /** The cause, if the rule knows it, as a reason code of `advice/causes.ts` with its facts. Otherwise the advice looks for one. */
  readonly seen?: { readonly code: string; readonly facts: Readonly<Record<string, string | number>> };
  /** The earlier snapshot that shows the violation, if it is no longer there at the end. */
  readonly seenIn?: RecordsSnapshot | undefined;
  /** Why a right program could do this too. The violation is then only a warning. */
  readonly doubt?: string;
  /** True if the violation cannot be a consequence of another, so that it is always reported. */
  readonly isIndependent?: true;
}
