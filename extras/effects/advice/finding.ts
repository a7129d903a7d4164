/** A violation together with its advice. */

import type { CallEvent } from '../../../conformance/harness/events/events.ts';
import type { RuleId } from '../check/rules/index.ts';
import type { Advice } from './reasons.ts';

export interface Finding extends Advice {
  readonly rule: RuleId;
  /** The name of its case; null if the rule is about the whole program. */
  readonly effect: string | null;
  /** The text of the violation: "charge took effect twice". */
  readonly harm: string;
  readonly harmKind?: string | undefined;
  /** For a server: the name of the affected order. */
  readonly subject?: string | undefined;
  /** For a script with several orders: the affected one, by the name that it has in every run. */
  readonly order?: string | undefined;
  /** Whether the wrong count is a provider's, or in the program's own records. Undefined if no count is wrong. */
  readonly isAtProvider?: boolean | undefined;
}

/** Advice that tells what the parts of the program did. */
export interface Explanation extends Advice {
  /** The steps that did the damage, if that is certain. */
  readonly culprits?: readonly CallEvent[];
}
