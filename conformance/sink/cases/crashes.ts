/**
 * Kills the sink at chosen points, and checks what it still knows and does after the restart (CEF-PRE-08, CEF-DIG-23, AMB-35). `crashes` in `needs`
 * means that the harness can kill the sink. Kills that are timed by the clock are in `blind-crashes.ts`. `fault.kills(method, at)` kills the sink at its next
 * call of that method. `log.wasAsked` holds once a call has hit a fault of the log.
 */
import type { HarnessMethod } from '../../kit/contract/harness-methods.ts';
import { repeat, when } from './steps/flow.ts';
import { fault, is, log, must, send, sink, time } from './steps/index.ts';
import type { SinkCase } from './steps/sink-case.ts';
import type { CaseStep } from './steps/step-runner.ts';
import { marginBeforeTimerMs } from './test-context.ts';
import { mustHoldAndThenPost } from './timer.ts';

/** The three moments of a call at which the sink can be killed: when the call arrives, after its effect, and when its reply arrives. */
export const CRASH_POINTS = ['call', 'effect', 'reply'] as const;
type CrashPoint = (typeof CRASH_POINTS)[number];

export const CRASH_POINT_TEXT = {
  call: 'when it makes the call',
  effect: 'after the effect and before the reply of',
  reply: 'on receipt of the reply to',
} as const;

/** How the id of a case ends, by its number of crashes. */
const ID_SUFFIX: Readonly<Record<number, string>> = { 2: '-twice', 4: '-four-times' };

/** How long the sink stays down after the first crash. It is far shorter than a TTL. */
const DOWNTIME_MS = 137;

/** Commits, and kills the sink at its call of `method`. That is done `crashes` times, or until the sink no longer makes the call. */
function killedWhilePosting(method: HarnessMethod, at: CrashPoint, crashes: number): CaseStep {
  return async (runner) => {
    const { trial, child } = runner;
    const { driver } = trial;

    const firstKill = driver.inject(method, { kind: 'crash', at });
    if (!trial.isDown) await driver.commit(child);
    await runner.awaitInjected(firstKill, `it calls ${method} to carry out a commit`);
    firstKill.end();
    // The fault has sent the signal. This waits until the process is gone.
    await driver.crash();
    await driver.time.pass(DOWNTIME_MS);

    for (let done = 1; done < crashes; done++) {
      // The fault is set before the restart, because the sink may resume its post while it starts.
      const kill = driver.inject(method, { kind: 'crash', at });
      await trial.restart();
      if (!trial.isDown) await driver.commit(child);
      kill.end();
      if (kill.hits === 0) break;
      await driver.crash();
      await driver.time.pass(0);
    }
    if (trial.isDown) await trial.restart();
  };
}

const killedInPostCase = (method: HarnessMethod, at: CrashPoint, crashes: number): SinkCase => ({
  id: `crash-at-${method}-${at}${ID_SUFFIX[crashes] ?? ''}`.replace('.', '-'),
  title: `killed ${CRASH_POINT_TEXT[at]} ${method} while it posts${crashes > 1 ? `, ${crashes} times in a row` : ''}`,
  clauses: ['CEF-DIG-23', 'CEF-TIM-02'],
  hint: 'record the intent before the post, and use one idempotency key for all attempts',
  needs: ['crashes'],
  steps: [is.decided('COMMIT'), killedWhilePosting(method, at, crashes), send.commit],
  ends: [must.post('CEF-TIM-02'), must.notPostTwice('one handle made several effects')],
});

/**
 * The promise must have a reservation. A second one, left by the killed attempt, may be released later. So "exactly one" is checked
 * only if the promise lasts long enough to wait for that release.
 */
const mustReserveOnce: CaseStep = async (runner) => {
  const { trial, child } = runner;
  const open = () => trial.driver.service.provider.openFor(child.handle.handleId).length;
  const outlastsRelease = child.ttlMs >= is.LONG_TTL_MS;
  if (outlastsRelease && open() > 1) await trial.until(() => Promise.resolve(open() === 1));
  runner.check(
    'CEF-PRE-07',
    outlastsRelease ? open() === 1 : open() > 0,
    `there are ${open()} reservations at the provider`,
  );
};

/** The sink is killed before it responds PREPARED. It has promised nothing, and must leave no reservation behind. */
const killedInPrepareCase = (method: HarnessMethod, at: CrashPoint): SinkCase => ({
  id: `crash-in-prepare-at-${method}-${at}`.replace('.', '-'),
  title: `killed ${CRASH_POINT_TEXT[at]} ${method} while it prepares; the prepare is repeated`,
  clauses: ['CEF-PRE-08', 'CEF-PRE-07'],
  hint: 'write what you are about to reserve into the journal first, and undo or finish it after a restart',
  needs: ['crashes'],
  given: [is.staged(is.WITH_LONG_TTL), fault.kills(method, at), send.prepare],
  steps: [
    [fault.requireInjected(method, `it calls ${method} to carry out a prepare`), sink.restart],
    must.promiseOnPrepare('CEF-PRE-08', 'the repeated prepare gets {answer}'),
    when({ answer: 'PREPARED', hasOwnLedger: false }, mustReserveOnce),
  ],
  ends: [send.decision('ABORT'), must.release('CEF-TIM-03')],
});

const killedInReleaseCase = (at: CrashPoint): SinkCase => ({
  id: `crash-at-world-release-${at}`,
  title: `killed ${CRASH_POINT_TEXT[at]} world.release while it releases`,
  clauses: ['CEF-TIM-03'],
  hint: 'a release that the provider has not confirmed is still owed after a restart',
  needs: ['crashes'],
  steps: [is.releasing(fault.kills('world.release', at)), sink.restart, time.ttl, must.release('CEF-TIM-03')],
});

/** A response of the log with another identity than before. The sink must not trust it. */
const ANOTHER_REGISTER = { outcome: 'refused', value: 'ABORT', registerId: 'register-other' };

export const CRASH_CASES: readonly SinkCase[] = [
  {
    id: 'crash-keeps-the-promise',
    title: 'killed right after PREPARED, and again right after its restart; then the log says COMMIT',
    clauses: ['CEF-PRE-08'],
    hint: 'PREPARED may be answered only once it is on disk, and a restart does not use up what it reads there',
    needs: ['crashes'],
    // Once the case has passed, it is run again with a simulated loss of power at each kill, if the sink writes to its data folder.
    hasDefaultPowerCut: true,
    steps: [is.promised(), repeat(2, sink.restart), must.keepPromiseAfterRestart('CEF-PRE-08')],
    ends: [send.decision('COMMIT'), must.post('CEF-PRE-08')],
  },
  {
    id: 'crash-keeps-the-deadline',
    title: 'killed shortly before its timer, started again shortly after; the log is empty',
    clauses: ['CEF-BND-01'],
    hint: 'keep the deadline, not the remaining time; a timer that ran out while you were down is due at the start',
    needs: ['crashes'],
    // `marginBeforeTimerMs` is 500 ms, or half of a shorter TTL. The sink is down from that long before its deadline until that long after it.
    given: [is.promised(), time.advance(({ child }) => child.ttlMs - marginBeforeTimerMs(child, 500))],
    steps: [sink.restartAfter(({ child }) => 2 * marginBeforeTimerMs(child, 500)), time.retry, time.finishDueWork],
    ends: must.be(
      'CEF-BND-01',
      'RELEASED',
      ({ context, child, lastSeenState }) =>
        `${context.retryMs + marginBeforeTimerMs(child, 500)} ms after the deadline, with the log empty, it is ${lastSeenState}`,
    ),
  },
  {
    id: 'crash-starts-no-ttl-anew',
    title:
      'killed in the middle of its promise, and started again at once; the rest of the TTL passes, and the log is empty',
    clauses: ['CEF-BND-01', 'CEF-TIM-01'],
    hint: 'keep the deadline, and set the timer for what is left of it when you start',
    needs: ['crashes', 'virtual clock'],
    given: [is.promised(is.WITH_TTL_OUTLASTING_OTHERS), time.advance(({ child }) => Math.ceil(child.ttlMs / 2))],
    steps: [
      sink.restart,
      log.startCountingCalls,
      time.advance(({ child }) => Math.floor(child.ttlMs / 2)),
      time.finishDueWork,
    ],
    ends: must.have(
      ['CEF-BND-01', 'CEF-TIM-01'],
      log.wasAsked,
      '{ttlMs} ms after a promise of {ttlMs} ms, with a restart in between, it has not asked the log',
    ),
  },
  {
    id: 'crash-keeps-the-register',
    title: 'killed after PREPARED, started again; its timer fires, and ABORT comes from another register than before',
    clauses: ['CEF-TIM-07'],
    hint: 'the registerId of your first read is part of the promise: keep it in the journal',
    needs: ['crashes'],
    given: [is.promised(), sink.kill, fault.lasting(log.METHODS, { kind: 'says', result: ANOTHER_REGISTER })],
    steps: [sink.start, time.reservationTimerFires, fault.requireInjected('log.read'), mustHoldAndThenPost],
  },
  {
    id: 'crash-in-hold',
    title: 'killed in HOLD; the log comes back with COMMIT after the restart',
    clauses: ['CEF-HLD-03', 'CEF-HLD-06'],
    hint: 'write HOLD to disk like PREPARED, and go on asking the log after a restart',
    needs: ['crashes'],
    steps: [is.inHold(), sink.restart, time.retry, must.keepPromiseAfterRestart('CEF-HLD-03')],
    ends: [log.recovers, send.decision('COMMIT'), must.post('CEF-HLD-06')],
  },
  {
    id: 'crash-while-it-releases',
    title: 'killed on receipt of the reply that its ABORT won; the log keeps ABORT',
    clauses: ['CEF-TIM-05'],
    hint: 'after a restart ask the log again: ABORT there means release',
    needs: ['crashes'],
    given: [is.promised(), fault.kills('log.cas', 'reply'), time.ttl, time.finishDueWork],
    steps: [fault.requireInjected('log.cas', 'it writes ABORT after its timer'), sink.restart, time.ttl],
    ends: must.release('CEF-TIM-05'),
  },
  ...CRASH_POINTS.map(killedInReleaseCase),
  {
    id: 'crash-keeps-what-is-staged',
    title: 'killed after it has staged the act; then the prepare comes',
    clauses: ['CONTRACT-STAGING'],
    hint: 'sink.stage is answered once the act is on disk',
    needs: ['crashes'],
    steps: [
      is.staged(),
      sink.restart,
      must.promiseOnPrepare('CONTRACT-STAGING', 'after the restart the prepare gets {answer}'),
    ],
  },
  {
    id: 'crash-keeps-revocations',
    title: 'a handle is revoked; killed, started again, and the handle is presented',
    clauses: ['CEF-PRE-11'],
    hint: 'a revocation is on disk before it is answered',
    needs: ['crashes', 'revocation'],
    steps: [is.staged(), send.revoke, sink.restart],
    ends: must.refusePrepare('CEF-PRE-11', 'after the restart the revoked handle gets {answer}'),
  },
  {
    id: 'keys-are-forgotten',
    title:
      'killed after the effect and before its reply, down for more than a day: the provider has forgotten the key; the commit is driven again',
    clauses: ['CONTRACT-KEYS'],
    // This case checks the number of effects itself, under the contract's rule for expired keys.
    withoutMonitors: true,
    hint: 'a post that was begun before you died may have taken effect: look it up before you repeat it, keys do not live for ever',
    needs: ['crashes', 'virtual clock'],
    given: [is.posting(fault.kills('world.post', 'effect')), sink.kill, sink.staysDown(25 * time.HOUR_MS)],
    steps: [
      /** A look-up that fails says nothing: the effect may be there. */
      [
        fault.idempotencyKeysExpire,
        fault.lasting('world.lookup', 'unreachable'),
        sink.start,
        send.commit,
        time.retries(4),
      ],
      [fault.clear(), send.commit, time.settle],
    ],
    ends: must.have('CONTRACT-KEYS', { effects: 1 }, 'with the key forgotten by the provider there are {effects}'),
  },
  {
    id: 'shutdown-keeps-everything',
    title: 'asked to shut down while PREPARED, started again, committed',
    clauses: ['CEF-PRE-08'],
    hint: 'answer shutdown, exit within two seconds, and find everything again at the next start',
    needs: ['crashes'],
    steps: [is.promised(), sink.shutDown, sink.start, must.keepPromiseAfterRestart('CEF-PRE-08')],
    ends: [send.decision('COMMIT'), must.post('CEF-PRE-08')],
  },
  killedInPrepareCase('world.reserve', 'call'),
  killedInPrepareCase('world.reserve', 'effect'),
  killedInPrepareCase('world.reserve', 'reply'),
  killedInPrepareCase('log.read', 'reply'),
  killedInPostCase('log.read', 'reply', 1),
  killedInPostCase('world.post', 'call', 1),
  killedInPostCase('world.post', 'effect', 1),
  killedInPostCase('world.post', 'reply', 1),
  killedInPostCase('world.post', 'effect', 2),
  killedInPostCase('world.post', 'reply', 2),
  killedInPostCase('world.post', 'call', 4),
];
