/**
 * Shapes of the registry's other rows; `clause-row.ts` has that of a clause. The texts are paraphrases, with
 * Markdown emphasis; only ids are interpreted. D1 is the composite execution finality draft, D2 the A2A compensation
 * gate, D3 the agent saga journal.
 */
import type { ClauseId } from './clauses.ts';

type AmbiguityId = `AMB-${string}`;

export interface Ambiguity {
  readonly id: AmbiguityId;
  /** Every clause that `clausesText` refers to, ranges and shorthand written out. */
  readonly clauses: readonly ClauseId[];
  readonly clausesText: string;
  readonly tension: string;
  readonly options: string;
  readonly safestReading: string;
  readonly recommendation: string;
  /** Switch name and values, default first, or why there is no switch. */
  readonly switch: string;
}

type MutationRowId = `M-${string}`;

/**
 * One rule changed on purpose: what it breaks and what must notice. `model/composite/mutations.ts` has the mutations
 * that can be run.
 */
export interface MutationRow {
  readonly id: MutationRowId;
  readonly mutation: string;
  /** Every clause and ambiguity that `breaksText` refers to, ranges and shorthand written out. */
  readonly breaks: readonly (ClauseId | AmbiguityId)[];
  readonly breaksText: string;
  readonly caughtBy: string;
  /** Shortest known schedule. */
  readonly schedule: string;
  /** How the schedule is known (measured, run, argued), with notes. */
  readonly evidence: string;
}

type ControlId = `N-${string}`;

/** A correct schedule that must pass; a property that flags it raises a false alarm. */
export interface Control {
  readonly id: ControlId;
  readonly schedule: string;
  readonly why: string;
  readonly evidence: string;
}

/** Pieces of a chart that can be missing, with one reason for all of them. */
export interface Equivalent {
  readonly why: string;
  /** As in a draft name after `omit=`. */
  readonly omissions: readonly string[];
}
