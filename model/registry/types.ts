/**
 * The types of the registry's ambiguities, mutations and controls. `clause-row.ts` has that of a clause. The texts are
 * our paraphrases, with Markdown emphasis. Programs interpret only the ids. README.md explains each field by an
 * example.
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
export interface NegativeControl {
  readonly id: ControlId;
  readonly schedule: string;
  readonly why: string;
  readonly evidence: string;
}

/**
 * Handlers, branches and outputs that can each be left out of a chart without violating a clause, for the same reason.
 */
export interface EquivalentOmissions {
  readonly why: string;
  /** Their names, as they follow `omit=` in the name of a draft. */
  readonly omissions: readonly string[];
}
