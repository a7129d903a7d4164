/** Describes to `verify` and `prove` what a draft file changes, so that they can warn of an edited transition that no check has taken. */

import type { OutlineChange } from '../../../model/machine/outline-changes.ts';
import type { Remark } from '../../../properties/results/remarks/index.ts';
import type { EditedTransitionCoverage } from '../judge/written-transitions.ts';

export interface VerifiedChange {
  /** Tracks which of the transitions in the draft's file have been taken. */
  readonly written: EditedTransitionCoverage;
  /** The user has fixed the faults with `--allow`. */
  readonly hasChosenFaults: boolean;
  /** An untaken transition leaves nothing undecided, because the user has chosen the faults or accepts the warning `never-ran`. */
  readonly mayLeaveUntaken: boolean;
  /** Names the faults that are not allowed, and whose events the transition handles. */
  readonly missingFaultsOf?: (transition: OutlineChange) => readonly string[];
}

/** Returns a warning for each transition of the file that no search or proof has taken. */
export const untakenTransitionWarnings = (change: VerifiedChange | undefined): readonly Remark[] =>
  change?.written.remarks(change.hasChosenFaults, change.missingFaultsOf) ?? [];
