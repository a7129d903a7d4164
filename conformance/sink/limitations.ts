/**
 * Lists what a run of the sink suite could not test, given the sink's capabilities. `role.ts` puts these lines and warnings into the report. The
 * limits that every run has are in docs/adapter.md. The capability `world` means that the sink calls the harness's mock provider.
 */

import { type Remark, remark } from '../../properties/results/remarks/index.ts';
import { POWER_LOSS_NOT_TESTED_TEXT } from '../harness/power/coverage.ts';
import type { SummaryInput } from '../harness/role.ts';
import type { Capabilities } from '../kit/contract/sink-methods.ts';
import { LONG_TIME_CASES } from './cases/long-times.ts';

const WITHOUT_VIRTUAL_CLOCK =
  'a release on a timeout, since the sink has no virtual clock, and its promises lasted only seconds: give it the capability virtualClock (docs/adapter.md)';

const WITHOUT_LONG_PROMISES =
  'promises of more than seconds, and timers to the millisecond: give the sink the capability virtualClock (docs/adapter.md)';

/** Returns a warning if the cases with long promises were skipped because the sink has no virtual clock. */
export function warningsOfClock({ prepare }: Capabilities, run: SummaryInput): readonly Remark[] {
  const lacksLongPromises = LONG_TIME_CASES.some(({ id }) => run.inapplicable.includes(id));
  if (!prepare || run.hasVirtualClock || !lacksLongPromises) return [];
  return [remark('clock-not-moved', `the suite could not test ${WITHOUT_VIRTUAL_CLOCK}`, { subject: 'sink' })];
}

/**
 * Returns the report's lines under "Not seen". `effectSourceName` names what has observed the effects, or is null if nothing has.
 * `hasTriedProcessClock` is true if a case has moved the clock of the sink's processes, or has warned that it cannot.
 */
export function limitationsOfSink(
  { world, reservesAt, compensation }: Capabilities,
  effectSourceName: string | null,
  { hasVirtualClock, probe }: SummaryInput,
  hasTriedProcessClock: boolean,
): readonly string[] {
  const callsMockProvider = world === true;
  return [
    ...(callsMockProvider
      ? ['your real provider: effects were counted where the sink calls world.*']
      : [
          effectSourceName === null
            ? 'effects: it has no capability world, no probe was given, and it has no sink.effects'
            : `effects that are not shown by ${effectSourceName}`,
          'a reply of the provider that is lost, and a crash at a named point of a post: it does not call world.*',
        ]),
    ...(callsMockProvider && probe !== undefined ? ['the probe was not asked: it calls world.*'] : []),
    ...(hasVirtualClock ? [] : [hasTriedProcessClock ? WITHOUT_LONG_PROMISES : WITHOUT_VIRTUAL_CLOCK]),
    POWER_LOSS_NOT_TESTED_TEXT,
    ...(reservesAt === 'sink' ? ['the reservations, since the sink keeps them itself'] : []),
    ...(compensation ? [] : ['the handle of a compensation (CEF-CMP-04): it has no capability compensation']),
  ];
}
