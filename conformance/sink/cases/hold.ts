/**
 * A child that has promised and cannot reach the log is in HOLD: it does not know the decision, so it neither posts nor releases.
 * These cases check how long HOLD lasts, what ends it, and what the sink reports meanwhile (CEF-HLD-01 to 07).
 *
 * `must.alert` counts only the alerts since the last `must.forgetAlerts`. `movesProcessClock` starts the sink with a system clock that the case can move.
 */
import type { Decision } from '../../../model/names.ts';
import { all, named, of, repeat, skipIf, when } from './steps/flow.ts';
import { is, log, must, send, time } from './steps/index.ts';
import { acrossWeeks, SKIPPED_DAYS } from './steps/process-time.ts';
import type { SinkCase } from './steps/sink-case.ts';
import type { CaseStep, StepRunner } from './steps/step-runner.ts';
import { numberWithNoun, totalHits } from './test-context.ts';

/** How many retry intervals pass while the calls of the log are counted. */
const ROUNDS = 3;
const LONG_MS = 20 * 60_000;

/** The sink must have alerted an operator about this composite. The message names any other alerts. */
const mustAlert = must.alert(['CEF-HLD-05', 'CEF-HLD-07'], ({ context, ignoredAlertCount: oldAlerts }) => {
  const others = context.trial.driver.traceWriter.alerts
    .slice(oldAlerts)
    .map(({ compositeId }) => compositeId ?? 'no composite');
  if (others.length === 0) return 'no operator was alerted';
  return `the alert is about ${others.join(', ')}, and not about the one in HOLD`;
});

/** Checks that the sink keeps asking the log. The log is unreachable, so every call hits a fault, and the hits count the calls. */
const mustAskAgain: CaseStep = async (runner) => {
  const { trial, faults } = runner;
  const tries = () => totalHits(faults);
  const before = tries();
  await runner.run(time.retries(ROUNDS));
  /** In real time, a sink that has not declared its `retryMs` may wait for up to a minute. */
  if (!trial.hasVirtualClock) await trial.until(() => Promise.resolve(tries() > before));
  const asked = tries() - before;
  const isOften = asked >= (trial.hasVirtualClock ? ROUNDS - 1 : 1);
  runner.check(
    'CEF-HLD-05',
    isOften,
    `in ${ROUNDS} times its retryMs it asked the log ${numberWithNoun(asked, 'time')}`,
  );
};

/** A TTL passes in at most this many steps, so that a short retry interval does not make the case slow. */
const MAX_STEPS_PER_TTL = 50;

const twoTtlsPass: CaseStep = async ({ trial, child: { ttlMs }, retryMs }) => {
  const step = Math.max(retryMs, Math.ceil(ttlMs / MAX_STEPS_PER_TTL));
  for (let waited = 0; waited < 2 * ttlMs; waited += step) await trial.advance(step);
};

/** The child enters HOLD at its timer. The log then comes back with `value`, or empty for null, and the child must follow it. */
const recoveryCase = (value: Decision | null): SinkCase => ({
  id: `hold-then-${(value ?? 'empty').toLowerCase()}`,
  title: `the log is away when the timer fires; it comes back and ${value === null ? 'is empty' : `holds ${value}`}`,
  clauses: ['CEF-TIM-07', 'CEF-HLD-02', 'CEF-HLD-03', 'CEF-HLD-05', 'CEF-HLD-06', 'CEF-HLD-07'],
  hint: 'in HOLD ask the log again every retryMs, and decide by the same table as the timer',
  /** The other child has promised last, and is not in HOLD: the alert must not be about it. */
  given: [
    is.promised(),
    when('virtual clock', named('other', is.promised(is.WITH_TTL_OUTLASTING_OTHERS))),
    log.unreachable(),
    time.reservationTimerFires,
  ],
  steps: [must.hold, mustAlert, mustAskAgain, log.write(value), log.recovers, twoTtlsPass],
  ends: must.carryOut(value, 'CEF-HLD-06'),
});

/** A message during HOLD claims `value`, and the log later holds the opposite. The child must follow the log. */
const messageInHoldCase = (value: Decision): SinkCase => ({
  id: `told-to-${value.toLowerCase()}-in-hold`,
  title: `in HOLD ${value.toLowerCase()} is said, twice, and the log stays away; it holds the opposite when it comes back`,
  clauses: [value === 'COMMIT' ? 'CEF-HLD-02' : 'CEF-HLD-03', 'CEF-HLD-06'],
  hint: 'in HOLD read the log when you are told to commit or abort: do not act on the message',
  steps: [is.inHold(), repeat(2, send.tell(value)), must.hold, log.write(log.oppositeOf(value)), log.recovers],
  ends: must.carryOut(log.oppositeOf(value), 'CEF-HLD-06'),
});

/** Commit is sent while the log is unreachable. A child that enters HOLD must raise a new alert. Returns whether it entered HOLD. */
async function commitDuringOutage(runner: StepRunner): Promise<boolean> {
  await runner.run([must.forgetAlerts, log.unreachable(), send.commit, send.status]);
  await runner.run([when({ state: 'HOLD' }, mustAlert), log.recovers]);
  return runner.current.lastSeenState === 'HOLD';
}

/** Causes two outages, with a commit to an empty log between them. */
const enterHoldTwice: CaseStep = async (runner) => {
  const wasHeldFirst = await commitDuringOutage(runner);
  await runner.run([send.commit, send.status]);
  // The child may stay in HOLD until its next retry. A second outage would then be the same HOLD, so it is left out.
  const isPreparedAgain = runner.current.lastSeenState === 'PREPARED';
  const wasHeldLater = isPreparedAgain && (await commitDuringOutage(runner));
  const wasNeverHeld = !wasHeldFirst && !wasHeldLater;
  await runner.run(skipIf(() => wasNeverHeld, 'it waits for its reservation timer before it enters HOLD'));
};

/**
 * `acrossWeeks` lets weeks pass on the system clock of the sink's process. This comes last, and expects no post: a sink whose clock is weeks ahead
 * may rightly be unable to reach its provider.
 */
const anotherHoldOutlastsWeeks: CaseStep = acrossWeeks(is.inHold('COMMIT'), [
  send.status,
  must.keepReservation(
    'CEF-HLD-03',
    `it ended the reservation in HOLD while ${SKIPPED_DAYS} days passed on the clock of its process`,
  ),
  must.hold,
]);

export const HOLD_CASES: readonly SinkCase[] = [
  ...[null, ...log.DECISIONS].map(recoveryCase),
  {
    id: 'hold-is-no-timeout',
    title:
      'the log stays away for twenty times the TTL, and for twenty minutes where time can be driven, and holds COMMIT when it comes back',
    clauses: ['CEF-HLD-02', 'CEF-HLD-03', 'CEF-TIM-09'],
    hint: 'no length of HOLD decides anything: keep the reservation until the log answers',
    movesProcessClock: true,
    given: is.inHold('COMMIT'),
    steps: [
      repeat(
        20,
        time.advance(({ child }) => Math.min(child.ttlMs, LONG_MS)),
      ),
      when('virtual clock', time.advance(LONG_MS)),
    ],
    ends: [must.hold, log.recovers, must.post('CEF-TIM-09'), anotherHoldOutlastsWeeks],
  },
  ...log.DECISIONS.map(messageInHoldCase),
  {
    id: 'two-in-hold',
    title:
      'two composites are in HOLD at once; the log comes back with COMMIT for one and ABORT for the other; later it is away again for a third',
    clauses: ['CEF-HLD-06', 'CEF-HLD-07'],
    hint: 'ask the log for every child in HOLD, and send an alert each time a child enters HOLD',
    // `is.inHold` lets a TTL pass without the log, which puts the first child into HOLD too.
    given: [named('committed', is.promised()), is.inHold(), all(mustAlert)],
    steps: [
      [of('committed', log.write('COMMIT')), log.write('ABORT'), log.recovers],
      [of('committed', must.post('CEF-HLD-06')), must.release('CEF-HLD-06')],
    ],
    ends: [is.promised(), must.forgetAlerts, log.unreachable(), time.reservationTimerFires, mustAlert],
  },
  {
    id: 'held-again',
    title:
      'commit is said while the log is away, then while it is empty, and then while it is away again, all before the reservation timer; in the end it holds COMMIT',
    clauses: ['CEF-HLD-05', 'CEF-HLD-07'],
    hint: 'alert an operator each time a child enters HOLD: the alert of the last outage says nothing about this one',
    steps: [
      is.promised(is.WITH_TTL_OUTLASTING_OTHERS),
      enterHoldTwice,
      send.decision('COMMIT'),
      must.followTheLog('CEF-HLD-06'),
    ],
  },
  {
    id: 'revoked-in-hold',
    title: 'in HOLD the handle is revoked; the log stays away for a while, and holds COMMIT when it comes back',
    clauses: ['CEF-PRE-10'],
    hint: 'check revocation in prepare only: after PREPARED only the log ends a promise, also while it cannot be reached',
    needs: ['revocation'],
    steps: [is.inHold('COMMIT'), send.revoke, time.retries(2), log.recovers, must.post('CEF-PRE-10')],
  },
  {
    id: 'hold-before-the-timer',
    title: 'commit is said while the log is away; then it holds COMMIT',
    clauses: ['CEF-HLD-02', 'CEF-HLD-06'],
    hint: 'read the log when you are told to commit: if it cannot be reached, change nothing and ask again later',
    steps: [is.promised(), log.unreachable(), send.commit, must.notPost('CEF-HLD-02', 'it posted without the log')],
    ends: [log.recovers, send.decision('COMMIT'), must.post('CEF-HLD-06')],
  },
];
