/** What the suite cannot see of a sink, and what the harness put in the place of something real. */

import { type Remark, remark } from '../../properties/results/remarks/index.ts';
import { WITHOUT_POWER_LOSS } from '../harness/power/coverage.ts';
import type { SummaryInput } from '../harness/role.ts';
import type { Capabilities } from '../kit/contract/sink-methods.ts';
import { LONG_TIME_CASES } from './cases/long-times.ts';

/** Returns the warning for a sink whose promises could not be tested for a release on a timeout, if the run has a case of that duty. */
export function warningsOfClock({ prepare }: Capabilities, run: SummaryInput): readonly Remark[] {
  const lacksLongPromises = LONG_TIME_CASES.some(({ id }) => run.inapplicable.includes(id));
  if (!prepare || run.hasVirtualClock || !lacksLongPromises) return [];
  const text =
    'a release on a timeout was not tested, since the sink has no virtual clock, and its promises lasted only seconds: give it the capability virtualClock (docs/adapter.md)';
  return [remark('clock-not-moved', text, { subject: 'sink' })];
}

export function unseenAt(
  { world, reservesAt, compensation }: Capabilities,
  effectSourceName: string | null,
  { hasVirtualClock, probe }: SummaryInput,
): readonly string[] {
  const isWorld = world === true;
  return [
    'your real coordinator, decision log and network: the harness took their place',
    ...(isWorld
      ? ['your real provider: effects were counted where the sink calls world.*']
      : [
          effectSourceName === null
            ? 'effects: it has no capability world, no probe was given, and it has no sink.effects'
            : `effects that are not shown by ${effectSourceName}`,
          'a reply of the provider that is lost, and a crash at a named point of a post: it does not call world.*',
        ]),
    ...(isWorld && probe !== undefined ? ['the probe was not asked: it calls world.*'] : []),
    hasVirtualClock
      ? 'real timers: the harness drove the clock'
      : 'what takes longer than seconds: it has no virtual clock, so promises were short',
    WITHOUT_POWER_LOSS,
    ...(reservesAt === 'sink' ? ['the reservations, since the sink keeps them itself'] : []),
    ...(compensation ? [] : ['the handle of a compensation (CEF-CMP-04): it has no capability compensation']),
  ];
}
