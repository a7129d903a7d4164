/** A receipt of the built-in sink (CEF-SEC-09: no member of the act). */
import type { Habits } from '../mutants/habits.ts';
import type { Entry } from './sink-journal.ts';

export const SINK_ID = 'builtin-sink';

/** `at`: its own time. */
export interface Verdict {
  readonly decision: string;
  readonly reasonCode?: string;
  readonly receipt?: object;
}

export function receiptOf(entry: Entry, decision: string, at: number, habits: Habits): object {
  const { compositeId, compositeDigest, childId, handleId, effectId } = entry;
  return {
    sinkId: SINK_ID,
    compositeId,
    compositeDigest,
    childId,
    handleId,
    decision,
    actDigest: entry.actDigest,
    at,
    ...(effectId === null ? {} : { effectId }),
    ...(habits.leaksTheActInReceipts ? { act: entry.act } : {}),
  };
}
