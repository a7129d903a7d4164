/**
 * Defines the two results of the advice. `diagnosis.ts` makes a `Finding`, which is a violation together with its reason, cause and fix. A pattern, such as
 * those in `races.ts`, returns an `Explanation`, which `explanation.ts` then merges into the finding.
 */

import type { CallEvent } from '../../../conformance/harness/events/events.ts';
import type { RuleId } from '../check/rules/index.ts';
import type { FailureAdvice } from './reasons.ts';

export interface Finding extends FailureAdvice {
  readonly rule: RuleId;
  /** The effect, book, action or invariant that the violated case is about. It is null if the rule is about the whole program. */
  readonly effect: string | null;
  /** The text of the violation: "charge took effect twice". */
  readonly harm: string;
  /** A text that is equal for violations that differ only in details, such as ids. */
  readonly harmKind?: string | undefined;
  /** For a server: the name of the affected order. */
  readonly subject?: string | undefined;
  /** For a script with several orders: the affected one, by the name that it has in every run. */
  readonly order?: string | undefined;
  /** Whether the wrong count is a provider's, or in the program's own records. Undefined if no count is wrong. */
  readonly isAtProvider?: boolean | undefined;
}

/** Advice that tells what the parts of the program did. */
export interface Explanation extends FailureAdvice {
  /** The calls that caused the violation, if that is certain. The trace marks them. */
  readonly culprits?: readonly CallEvent[];
}
