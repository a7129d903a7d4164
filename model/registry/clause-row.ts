/** Shape of a clause's row. `clauses.ts` has all rows; the type of a clause's id is derived from them. */

/** BCP 14 keyword in capitals; a trailing star marks a rule without a keyword (pseudocode, figure, formula). */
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
  /** Lines of the source text, as in `L69-70`, with the registry's remark if it has one. Empty if the row gives none. */
  readonly lines: string;
}
