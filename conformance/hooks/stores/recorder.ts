/** Defines how the relay to a store reports to the running case, so that the report of a failure can show each statement with its line of code. */
import type { SourceLine } from '../../../properties/results/timeline.ts';
import type { StatementRecord } from '../record/statements.ts';

export interface StatementRecorder {
  /** Gets each statement when it arrives. */
  record(statement: StatementRecord): void;
  /** Returns the lines of the vendor's code that have sent the latest statement from this port. They are known only while a failure is rerun to trace them. */
  framesAt(port: number): readonly SourceLine[] | undefined;
}
