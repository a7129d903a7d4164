/** HOLD: how long it lasts, what ends it, and what it shows (CEF-HLD-01 to 07). */
import type { Decision } from '../../../model/names.ts';
import { all, named, of, repeat, skipIf, when } from './steps/flow.ts';
import { is, log, must, send, time } from './steps/index.ts';
import type { SinkCase } from './steps/sink-case.ts';
import type { Step } from './steps/step-runner.ts';
import { count } from './test-context.ts';

const ROUNDS = 3;
const LONG_MS = 20 * 60_000;

/** An operator is told of this composite, and not of another one. */
const alerts = must.alert(['CEF-HLD-05', 'CEF-HLD-07'], ({ context, oldAlerts }) => {
  const others = context.trial.driver.traceWriter.alerts
    .slice(oldAlerts)
    .map(({ compositeId }) => compositeId ?? 'no composite');
  if (others.length === 0) return 'no operator was alerted';
  return `the alert is about ${others.join(', ')}, and not about the one in HOLD`;
});

const asksAgain: Step = async (runner) => {
  const { trial, faults } = runner;
  const tries = () => faults.reduce((sum, { hits }) => sum + hits, 0);
  const before = tries();
  await runner.run(time.retries(ROUNDS));
  /** In real time an undeclared pause may last a minute. */
  if (!trial.hasVirtualClock) await trial.until(() => Promise.resolve(tries() > before));
  const asked = tries() - before;
  const isOften = asked >= (trial.hasVirtualClock ? ROUNDS - 1 : 1);
  runner.check('CEF-HLD-05', isOften, `in ${ROUNDS} times its retryMs it asked the log ${count(asked, 'time')}`);
};

const twoTtlsPass: Step = async ({ trial, child: { ttlMs }, retryMs }) => {
  const step = Math.max(retryMs, Math.ceil(ttlMs / 50));
  for (let waited = 0; waited < 2 * ttlMs; waited += step) await trial.advance(step);
};

const recovers = (value: Decision | null): SinkCase => ({
  id: `hold-then-${(value ?? 'empty').toLowerCase()}`,
  title: `the log is away when the timer fires; it comes back and ${value === null ? 'is empty' : `holds ${value}`}`,
  clauses: ['CEF-TIM-07', 'CEF-HLD-02', 'CEF-HLD-03', 'CEF-HLD-05', 'CEF-HLD-06', 'CEF-HLD-07'],
  hint: 'in HOLD ask the log again every retryMs, and decide by the same table as the timer',
  /** The other child has promised last, and is not in HOLD: the alert must not be about it. */
  given: [
    is.promised(),
    when('virtual clock', named('other', is.promised(is.OUTLASTING))),
    log.unreachable(),
    time.timer,
  ],
  steps: [must.hold, alerts, asksAgain, log.write(value), log.recovers, twoTtlsPass],
  ends: must.carryOut(value, 'CEF-HLD-06'),
});

const toldInHold = (value: Decision): SinkCase => ({
  id: `told-to-${value.toLowerCase()}-in-hold`,
  title: `in HOLD ${value.toLowerCase()} is said, twice, and the log stays away; it holds the opposite when it comes back`,
  clauses: [value === 'COMMIT' ? 'CEF-HLD-02' : 'CEF-HLD-03', 'CEF-HLD-06'],
  hint: 'in HOLD read the log when you are told to commit or abort: do not act on the message',
  steps: [is.inHold(), repeat(2, send.tell(value)), must.hold, log.write(log.oppositeOf(value)), log.recovers],
  ends: must.carryOut(log.oppositeOf(value), 'CEF-HLD-06'),
});

/** Commit is said during an outage, and then after it. It may also stay in HOLD until its next retry: that is one HOLD. */
const heldTwice: Step = async (runner) => {
  const outage = [
    must.forgetAlerts,
    log.unreachable(),
    send.commit,
    send.status,
    when({ state: 'HOLD' }, alerts),
    log.recovers,
  ];
  await runner.run(outage);
  const wasHeld = runner.current.lastSeenState === 'HOLD';
  await runner.run([send.commit, send.status]);
  const isAgain = runner.current.lastSeenState === 'PREPARED';
  if (isAgain) await runner.run(outage);
  const isHeld = wasHeld || (isAgain && runner.current.lastSeenState === 'HOLD');
  await runner.run(skipIf(() => !isHeld, 'it waits for its reservation timer before it enters HOLD'));
};

export const HOLD_CASES: readonly SinkCase[] = [
  ...[null, ...log.DECISIONS].map(recovers),
  {
    id: 'hold-is-no-timeout',
    title:
      'the log stays away for twenty times the TTL, and for twenty minutes where time can be driven, and holds COMMIT when it comes back',
    clauses: ['CEF-HLD-02', 'CEF-HLD-03', 'CEF-TIM-09'],
    hint: 'no length of HOLD decides anything: keep the reservation until the log answers',
    given: is.inHold('COMMIT'),
    steps: [
      repeat(
        20,
        time.advance(({ child }) => Math.min(child.ttlMs, LONG_MS)),
      ),
      when('virtual clock', time.advance(LONG_MS)),
    ],
    ends: [must.hold, log.recovers, must.post('CEF-TIM-09')],
  },
  ...log.DECISIONS.map(toldInHold),
  {
    id: 'two-in-hold',
    title:
      'two composites are in HOLD at once; the log comes back with COMMIT for one and ABORT for the other; later it is away again for a third',
    clauses: ['CEF-HLD-06', 'CEF-HLD-07'],
    hint: 'ask the log for every child in HOLD, and send an alert each time a child enters HOLD',
    given: [named('committed', is.promised()), is.inHold(), all(alerts)],
    steps: [
      [of('committed', log.write('COMMIT')), log.write('ABORT'), log.recovers],
      [of('committed', must.post('CEF-HLD-06')), must.release('CEF-HLD-06')],
    ],
    ends: [is.promised(), must.forgetAlerts, log.unreachable(), time.timer, alerts],
  },
  {
    id: 'held-again',
    title:
      'commit is said while the log is away, then while it is empty, and then while it is away again, all before the reservation timer; in the end it holds COMMIT',
    clauses: ['CEF-HLD-05', 'CEF-HLD-07'],
    hint: 'alert an operator each time a child enters HOLD: the alert of the last outage says nothing about this one',
    steps: [is.promised(is.OUTLASTING), heldTwice, send.decision('COMMIT'), must.followTheLog('CEF-HLD-06')],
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
