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
}

export const CHANGES: readonly Change[] = [
  { file: 'cas-first', falls: [], only: true },
  { file: 'cas-first-deaf', falls: ['T1', 'I2'] },
  { file: 'read-only-vote', falls: [], only: true, open: ['T1', 'NoSplit'] },
  { file: 'read-only-vote-commits', falls: ['T2'] },
  { file: 'lease', falls: ['TB'], only: true },
  { file: 'lease-that-lapses', falls: ['T1', 'NO-TIMEOUT-RELEASE'] },
  { file: 'hold-escalation', falls: [], only: true },
  { file: 'hold-escalation-releases', falls: ['T1', 'I4', 'NO-TIMEOUT-RELEASE'] },
  { file: 'precommit', falls: [], only: true },
  { file: 'precommit-posts-on-timeout', falls: ['T1', 'I1'] },
  { file: 'own-properties', falls: [], only: true },
  { file: 'quorum-log', falls: [], only: true },
  { file: 'quorum-log-volatile', falls: ['LIN', 'majority'], rare: ['A1'] },
  { file: 'ask-the-peers', falls: [], only: true },
  { file: 'ask-the-peers-releases', falls: ['T1', 'together'] },
];

/** Examples whose log is made of roles. author.full.test.ts has their verdicts. */
export const OWN_LOGS = [{ file: 'log-that-forgets' }, { file: 'log-with-epochs' }];
