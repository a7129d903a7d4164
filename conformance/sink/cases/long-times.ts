/**
 * Cases about the reservation timer over long and exact times: a promise that lasts for weeks, a timer to the millisecond, and a clock that goes on
 * after a restart (CEF-BND-01, CONTRACT-CLOCK). All need a virtual clock.
 */
import { skipIf, stopUnless } from './steps/flow.ts';
import { is, log, must, send, sink, time } from './steps/index.ts';
import type { SinkCase } from './steps/sink-case.ts';
import { type MessageTemplate, textOf } from './steps/subject.ts';

const A_SECOND_MS = 1_000;
/** Cut to 32 bits, signed or not, this duration becomes 20 seconds. It is also longer than a JavaScript timer can wait. */
const WEEKS_MS = 2 ** 32 + 20 * A_SECOND_MS;

const UNTOUCHED = { state: 'PREPARED', log: 'EMPTY' } as const;

/** The child must still be PREPARED, and the log must still be empty. `moment` begins the message. */
const mustStillBePromised = (moment: MessageTemplate) => [
  send.status,
  must.have(
    ['CEF-BND-01', 'CEF-TIM-01'],
    UNTOUCHED,
    (subject) =>
      `${textOf(moment, subject)} it is ${subject.lastSeenState}, and the log holds ${subject.register.value}`,
  ),
];

/** Lets time pass until one ms before the reservation timer of a promise that was just made, and checks that the timer has not fired. */
export const mustNotFireEarly = [
  time.advance(({ child }) => child.ttlMs - 1),
  mustStillBePromised(({ child: { ttlMs } }) => `${ttlMs - 1} ms after a promise of ${ttlMs} ms`),
];

export const LONG_TIME_CASES: readonly SinkCase[] = [
  {
    id: 'a-promise-of-weeks',
    title:
      'a prepare asks for a TTL of more than seven weeks; a minute passes, then all but a day of it, where it can be started again, and then the rest',
    clauses: ['CEF-BND-01', 'CEF-TIM-01'],
    hint: 'keep the deadline as a number of ms in 64 bits or a double, cap no TTL that you have not declared, and split what your timer cannot wait for at once',
    needs: ['virtual clock'],
    given: is.promised({ ttlMs: WEEKS_MS }),
    steps: [
      skipIf(({ child }) => child.ttlMs < WEEKS_MS, 'it declares shorter TTLs only'),
      [time.advance(60 * A_SECOND_MS), mustStillBePromised('a minute after a promise of seven weeks')],
      [stopUnless('crashes'), sink.restartAfter(WEEKS_MS - time.DAY_MS), time.advance(A_SECOND_MS)],
      mustStillBePromised('a day before a promise of seven weeks is over'),
    ],
    ends: [sink.restartAfter(time.DAY_MS), time.retry, must.release('CEF-BND-01', 'after a promise of seven weeks')],
  },
  {
    id: 'timer-to-the-millisecond',
    title:
      'a promise is made between two whole seconds; time stops one ms before its reservation timer is due, and goes on',
    clauses: ['CEF-BND-01', 'CEF-TIM-01'],
    hint: 'the timer fires ttlMs after PREPARED: not a little earlier to be on the safe side, and not at a whole second',
    needs: ['virtual clock'],
    // The first child only tells the usual TTL. The odd numbers keep the promise and its deadline off whole seconds.
    given: [time.advance(1_357), is.issued(), is.promised(({ child }) => ({ ttlMs: child.ttlMs + 123 }))],
    steps: [mustNotFireEarly, stopUnless(UNTOUCHED), log.startCountingCalls, time.advance(1), time.finishDueWork],
    ends: must.have('CEF-TIM-01', log.wasAsked, '{ttlMs} ms after a promise of {ttlMs} ms it has not asked the log'),
  },
  {
    id: 'the-clock-goes-on-after-a-restart',
    title: 'killed after an hour, and started again an hour later; time is advanced by a second',
    clauses: ['CONTRACT-CLOCK'],
    hint: 'take the time from now of initialize at every start, never from the system or from zero',
    needs: ['virtual clock', 'crashes'],
    given: [is.promised(), time.advance(time.HOUR_MS), sink.kill, sink.staysDown(time.HOUR_MS)],
    steps: async (runner) => {
      const { trial } = runner;
      await trial.startAgain();
      const before = trial.driver.time.sinkTime();
      const answer = await trial.advanceWithResponse(A_SECOND_MS);
      const now = answer.kind === 'answered' ? answer.result.now : 'an error';
      const message = `started again at ${before} and advanced by ${A_SECOND_MS} ms it answers ${now}`;
      runner.check('CONTRACT-CLOCK', now === before + A_SECOND_MS, message);
    },
  },
];
