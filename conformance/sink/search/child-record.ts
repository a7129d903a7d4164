/** What the `HistoryMonitor` remembers of one child in the course of a schedule. Times are in ms of the trial's clock. */
import type { ChildState } from '../../../model/names.ts';

/** In an open state the child has promised, and has not posted or released yet. */
export const OPEN_STATES: readonly ChildState[] = ['PREPARED', 'HOLD', 'POSTING'];
export const FINAL_STATES: readonly ChildState[] = ['EFFECTUATED', 'CANNOT_POST', 'RELEASED'];

export class ChildRecord {
  /** When the child's own handle was first presented, and when the sink first responded PREPARED. */
  presentedAt: number | undefined;
  promisedAt: number | undefined;
  /** A prepare has ended in a crash or an indefinite error, so the sink may have recorded a promise. */
  mayHavePromised = false;
  isRevoked = false;
  /** The provider has permanently refused to reserve for the child. */
  hasProviderRefused = false;
  /** The sink has responded REJECTED to the first prepare after such a refusal, so it knows that the handle is used up. */
  hasReportedRefusal = false;
  /** The sink has read a decision at a commit or abort, and has responded REJECTED. That uses up the handle. */
  isUsedUpByDecision = false;
  /** The state that the last status request gave. */
  state: ChildState = 'NEVER_PREPARED';
  /** How many alerts the trial had when the child was last seen outside HOLD. */
  alertsBeforeHold = 0;
  /** The sink may write ABORT before its timer once it has got an abort, or a call of the log for the composite has met a fault. */
  mayAbortEarly = false;
  /** When a call of the log for the child's composite last met a fault. */
  logFaultAt: number | undefined;
}
