/** A violation together with its advice. */
import type { RuleId } from '../check/rules/index.ts';
import type { CallEvent } from '../history/events.ts';
import type { Advice } from './reasons.ts';

export interface Finding extends Advice {
  readonly rule: RuleId;
  /** The name of its case; null if the rule is about the whole program. */
  readonly effect: string | null;
  /** What is wrong in the world. */
  readonly harm: string;
  /** At a server: the order that is harmed. */
  readonly subject?: string | undefined;
  /** If a script has several orders: the one that is harmed, by the name that it has in every run. */
  readonly order?: string | undefined;
  /** Whether the wrong count is a provider's, or in the program's own records. Undefined if no count is wrong. */
  readonly isAtProvider?: boolean | undefined;
}

/** Advice that tells what the parts of the program did. */
export interface Explanation extends Advice {
  /** The steps that did the damage, if that is certain. */
  readonly culprits?: readonly CallEvent[];
}
