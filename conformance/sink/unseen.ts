/** What this run cannot have shown of a sink. The limits of every run are in docs/adapter.md. */

import { type Remark, remark } from '../../properties/results/remarks/index.ts';
import { WITHOUT_POWER_LOSS } from '../harness/power/coverage.ts';
import type { SummaryInput } from '../harness/role.ts';
import type { Capabilities } from '../kit/contract/sink-methods.ts';
import { LONG_TIME_CASES } from './cases/long-times.ts';

const WITHOUT_VIRTUAL_CLOCK =
  'a release on a timeout, since the sink has no virtual clock, and its promises lasted only seconds: give it the capability virtualClock (docs/adapter.md)';

const WITHOUT_LONG_PROMISES =
  'promises of more than seconds, and timers to the millisecond: give the sink the capability virtualClock (docs/adapter.md)';

/** Returns the warning for a sink whose promises could not be tested for a release on a timeout, if the run has a case of that duty. */
export function warningsOfClock({ prepare }: Capabilities, run: SummaryInput): readonly Remark[] {
  const lacksLongPromises = LONG_TIME_CASES.some(({ id }) => run.inapplicable.includes(id));
  if (!prepare || run.hasVirtualClock || !lacksLongPromises) return [];
  return [remark('clock-not-moved', `the suite could not test ${WITHOUT_VIRTUAL_CLOCK}`, { subject: 'sink' })];
}

export function unseenAt(
  { world, reservesAt, compensation }: Capabilities,
  effectSourceName: string | null,
  { hasVirtualClock, probe }: SummaryInput,
  hasTriedProcessClock: boolean,
): readonly string[] {
  const isWorld = world === true;
  return [
    ...(isWorld
      ? ['your real provider: effects were counted where the sink calls world.*']
      : [
          effectSourceName === null
            ? 'effects: it has no capability world, no probe was given, and it has no sink.effects'
            : `effects that are not shown by ${effectSourceName}`,
          'a reply of the provider that is lost, and a crash at a named point of a post: it does not call world.*',
        ]),
    ...(isWorld && probe !== undefined ? ['the probe was not asked: it calls world.*'] : []),
    ...(hasVirtualClock ? [] : [hasTriedProcessClock ? WITHOUT_LONG_PROMISES : WITHOUT_VIRTUAL_CLOCK]),
    WITHOUT_POWER_LOSS,
    ...(reservesAt === 'sink' ? ['the reservations, since the sink keeps them itself'] : []),
    ...(compensation ? [] : ['the handle of a compensation (CEF-CMP-04): it has no capability compensation']),
  ];
}
