/** Folds the journal entries of one step into its status, for the reference orchestrator. */
import type { StoredEntry } from './journal.ts';

export interface StepRecord {
  /** `begun` means that there is an intent and no result, and `unknown` that no response came. */
  readonly is: 'untouched' | 'begun' | 'unknown' | 'done' | 'failed' | 'undone';
  readonly id: string | undefined;
  /** When the step was first called. */
  readonly since: number;
  readonly isAccepted: boolean;
}

const UNTOUCHED: StepRecord = { is: 'untouched', id: undefined, since: 0, isAccepted: false };

export function recordOf(lines: readonly StoredEntry[], step: string): StepRecord {
  let record = UNTOUCHED;
  for (const line of lines) if (line.step === step) record = after(record, line);
  return record;
}

function after(record: StepRecord, { written, detail, at }: StoredEntry): StepRecord {
  switch (written) {
    case 'intent':
      return record.is === 'untouched' ? { ...record, is: 'begun', since: at } : record;
    case 'unknown':
      return record.is === 'begun' ? { ...record, is: 'unknown' } : record;
    case 'committed':
      return { ...record, is: 'done', id: detail, since: record.since === 0 ? at : record.since };
    case 'failed':
      return { ...record, is: 'failed' };
    case 'compensated':
      return { ...record, is: 'undone' };
    case 'bounced':
      return { ...record, is: 'done' };
    case 'accepted':
      return { ...record, isAccepted: true };
    case 'again':
    case 'ended':
      return record;
  }
}

/** Says whether the step's effect is or may be applied, and no owner has accepted it. */
export const isOpen = ({ is, isAccepted }: StepRecord): boolean =>
  !isAccepted && (is === 'begun' || is === 'unknown' || is === 'done');
