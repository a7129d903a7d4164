/**
 * The holds and effects that exist for the key of one order, and where the suite reads them. `driver.count` makes a `HoldsAndEffects`, and `judge.ts` compares
 * the counts before and after a call with its response. For example, a paid order has `{ held: 0, posted: 1 }`.
 */

/**
 * What shows the holds and effects of each key: the built-in test provider, the mock of a real provider, or the user's own `list`. With
 * `answers`, nothing does, and the suite has only the responses of the hooks.
 */
export const RECORDS = ['test provider', 'mock', 'list', 'answers'] as const;
export type RecordsKind = (typeof RECORDS)[number];

/** How many holds and effects exist for one order. A number is undefined if the books do not show it. */
export interface HoldsAndEffects {
  readonly held: number | undefined;
  readonly posted: number | undefined;
  /** How many holds of the order have ended. */
  readonly endedHolds?: number | undefined;
  /** No books were read, so `posted` only follows from the responses so far. */
  readonly isInferred?: boolean;
  /** A post was done, and the ledger does not show its payment yet. */
  readonly isMissingInLedger?: boolean;
  /** The records that the user's `list` shows for the order. */
  readonly items?: readonly unknown[];
}
