/** What a relay tells the case that uses it, and what it asks that case. */
import type { SourceLine } from '../../../properties/results/timeline.ts';
import type { StatementRecord } from '../record/statements.ts';

export interface Recorder {
  /** Gets each statement when it arrives. */
  record(statement: StatementRecord): void;
  /** Returns the lines of code that have sent the latest statement from this port, while a failure is repeated for its lines. */
  framesAt(port: number): readonly SourceLine[] | undefined;
}
