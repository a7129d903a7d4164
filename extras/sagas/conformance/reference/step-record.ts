/** What the journal says of one step of a saga. */
import type { Line } from './journal.ts';

export interface StepRecord {
  /** `begun`: there is an intention, and no result; `unknown`: no answer came. */
  readonly is: 'untouched' | 'begun' | 'unknown' | 'done' | 'failed' | 'undone';
  readonly id: string | undefined;
  /** When it was first called for. */
  readonly since: number;
  readonly isAccepted: boolean;
}

const UNTOUCHED: StepRecord = { is: 'untouched', id: undefined, since: 0, isAccepted: false };

export function recordOf(lines: readonly Line[], step: string): StepRecord {
  let record = UNTOUCHED;
  for (const line of lines) if (line.step === step) record = after(record, line);
  return record;
}

function after(record: StepRecord, { written, detail, at }: Line): StepRecord {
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

/** Its effect stands, or may stand. */
export const isOpen = ({ is, isAccepted }: StepRecord): boolean =>
  !isAccepted && (is === 'begun' || is === 'unknown' || is === 'done');
