/** The examples that change the reference's machines, each with the properties that must fall; none: it is right. */
import type { PropertyId } from '../../properties/property.ts';

export interface Change {
  readonly file: string;
  readonly falls: readonly PropertyId[];
  /** These fall too, in so few schedules that only a search must find them. */
  readonly rare?: readonly PropertyId[];
  /** Nothing else falls. */
  readonly only?: true;
  /** What two children cannot exercise. */
  readonly open?: readonly PropertyId[];
  readonly mostLines: number;
}

export const CHANGES: readonly Change[] = [
  { file: 'cas-first', falls: [], only: true, mostLines: 40 },
  { file: 'cas-first-deaf', falls: ['T1', 'I2'], mostLines: 40 },
  { file: 'read-only-vote', falls: [], only: true, open: ['T1', 'NoSplit'], mostLines: 40 },
  { file: 'read-only-vote-commits', falls: ['T2'], mostLines: 40 },
  { file: 'lease', falls: ['TB'], only: true, mostLines: 40 },
  { file: 'lease-that-lapses', falls: ['T1', 'NO-TIMEOUT-RELEASE'], mostLines: 40 },
  { file: 'hold-escalation', falls: [], only: true, mostLines: 40 },
  { file: 'hold-escalation-releases', falls: ['T1', 'I4', 'NO-TIMEOUT-RELEASE'], mostLines: 40 },
  { file: 'precommit', falls: [], only: true, mostLines: 40 },
  { file: 'precommit-posts-on-timeout', falls: ['T1', 'I1'], mostLines: 40 },
  { file: 'own-properties', falls: [], only: true, mostLines: 40 },
  { file: 'quorum-log', falls: [], only: true, mostLines: 80 },
  { file: 'quorum-log-volatile', falls: ['LIN', 'majority'], rare: ['A1'], mostLines: 80 },
  { file: 'ask-the-peers', falls: [], only: true, mostLines: 40 },
  { file: 'ask-the-peers-releases', falls: ['T1', 'together'], mostLines: 40 },
];
