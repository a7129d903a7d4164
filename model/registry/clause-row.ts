/**
 * The type of a clause, which is one rule of a source. `clauses.ts` joins all rows, and derives the type of their ids.
 */

/**
 * The keyword of RFC 2119. A star says that the source states the rule without it, in pseudocode, a figure or a
 * formula.
 */
type Level =
  | 'MUST'
  | 'MUST NOT'
  | 'MUST / MUST NOT'
  | 'SHOULD'
  | 'MAY'
  | 'MUST*'
  | 'MUST NOT*'
  | 'SHOULD*'
  | 'MAY*'
  /** Definition. */
  | 'DEF'
  /** Assumption, invariant, theorem or claimed bound. */
  | 'THM';

/** The party that a clause binds. */
type ClauseRole =
  | 'composite'
  | 'handle/digest'
  | 'coordinator'
  | 'child sink'
  | 'decision log'
  | 'operator'
  | 'profile'
  | 'delegator gate'
  | 'delegated org'
  | 'saga orchestrator'
  | 'journal';

/** The kinds of check that `Clause.check` names. */
export const CHECK_KINDS = {
  SI: 'state invariant',
  ST: 'step rule: constraint on one transition, sees the state before and after',
  TM: 'trace monitor: needs history',
  LV: 'liveness under fairness',
  TB: 'timing bound',
  WC: 'wire-level conformance case',
  SL: 'static lint of a document',
} as const;

export interface ClauseRow {
  /** Permanent: a clause may be reworded, but its id never goes to another clause. */
  readonly id: string;
  readonly level: Level;
  readonly role: ClauseRole;
  /** The rule, without its source reference, which is in `lines`. */
  readonly statement: string;
  /** How it can be checked: check kinds and what each looks at. */
  readonly check: string;
  /** Names of the observable events that a check needs; '-' if it needs none. */
  readonly events: string;
  /** The lines of our copy of the source, as in `L69-70`, sometimes with a note. It is empty if they are not known. */
  readonly lines: string;
}
