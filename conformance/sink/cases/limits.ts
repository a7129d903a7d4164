/**
 * Bugs that show only at scale or by repetition: a restart after hundreds of composites, dozens of calls that hang, weeks of faults, a
 * second alert, and several unclear errors in a row. The helpers of each case stand under its id.
 *
 * `runner.named` returns the children of a name, each with its `register` in the log. The need `lasting reservations` means that the provider lets none expire.
 * `log.seemsEmpty` makes the next reads get EMPTY, whatever was decided.
 */

import type { IssuedChild } from '../../harness/simulated/issuer.ts';
import type { Behaviour } from '../../harness/simulated/script.ts';
import { ERROR_CODES } from '../../kit/contract/errors.ts';

import { checkServedMeanwhile, measureTicksToServe, waitAtMostTicks } from './serving.ts';
import { either, named, not, of, when } from './steps/flow.ts';
import { fault, is, log, must, send, sink, time } from './steps/index.ts';
import type { SinkCase } from './steps/sink-case.ts';
import type { CaseStep, CaseSteps } from './steps/step-runner.ts';
import type { CaseSubject } from './steps/subject.ts';
import { nextHitOfFault, type TestContext } from './test-context.ts';

// ---- hundreds-before-a-restart, weeks-in-trouble --------------------------------------------------------------------

/** How many composites have ended, and how many are open, at the restart. Both exceed usual sizes of a cache or a page (256, 100). */
const [ENDED, OPEN] = [260, 110];
/** The composites beside those: that of the child `old`, and those of the two children `pending`. */
const OTHER_COMPOSITES = 3;
const RESTARTED = `after a restart with ${ENDED + OPEN + OTHER_COMPOSITES} composites`;
/** More retries than a usual limit of 100. */
const TRIES = 110;
/** More than a month, and more ms than fit into a signed 32-bit integer. */
const WEEKS_MS = 40 * time.DAY_MS;

/** Whether the provider shows that the decision is carried out. That saves hundreds of status requests. */
const isDone = ({ context, child, register }: CaseSubject): boolean =>
  !context.isReserved(child) && context.effects(child).length === (register.value === 'COMMIT' ? 1 : 0);

/** Lets time pass until the children of these names are done, or for `limitMs`. */
function untilDone(names: readonly string[], limitMs?: number): CaseStep {
  return (runner) => runner.trial.until(async () => runner.named(names).every(isDone), limitMs);
}

/** Waits for the children of these names, and checks one of them in full: the first that is not done, or else the last. */
const mustAllEnd = (...names: string[]): CaseSteps => [
  untilDone(names),
  (runner) => {
    const children = runner.named(names);
    const sample = children.find((each) => !isDone(each)) ?? children.at(-1);
    return runner.runFor([sample], must.followTheLog(undefined, RESTARTED));
  },
];

/** Adds two children named `pending`. The provider is unreachable for them, so the post of one and the release of the other stay due. */
const addPending = [
  named('pending', is.decided('COMMIT'), is.decided('ABORT')),
  of('pending', fault.lasting(['world.post', 'world.release'], 'unreachable', 'this composite')),
  of('pending', send.loggedDecision),
];

const COMMIT_EVERY = 4;

/** Adds the children named `ended`, of which every fourth is committed. The oldest and the newest of those are also named `used`. */
const addEnded = Array.from({ length: ENDED }, (_, index) => {
  const isCommitted = index % COMMIT_EVERY === 0;
  const isOldestOrNewest = index < COMMIT_EVERY || index >= ENDED - COMMIT_EVERY;
  const steps = [is.decided(isCommitted ? 'COMMIT' : 'ABORT'), send.loggedDecision];
  return named('ended', isCommitted && isOldestOrNewest ? named('used', steps) : steps);
});

/** Adds the children named `open`. Their timers are due ten at a time, so that no `clock.advance` takes long. */
const addOpen = named(
  'open',
  Array.from({ length: OPEN }, (_, index) =>
    is.decided(index % 2 === 0 ? 'COMMIT' : 'ABORT', { ttlMs: 10_000 + 1_000 * Math.floor(index / 10) }),
  ),
);

const fireOpenTimers: CaseStep = async (runner) => {
  const dueTimes = [0, ...new Set(runner.named('open').map(({ child }) => child.ttlMs))];
  for (const [index, due] of dueTimes.entries()) await runner.trial.advance(due - (dueTimes[index - 1] ?? 0));
};

const stopAfterFailure: CaseStep = (runner) => {
  if (runner.trial.failures.length > 0) runner.hasStopped = true;
};

// ---- dozens-of-calls-hang -------------------------------------------------------------------------------------------

/** More calls than a usual pool has threads or connections. */
const HANGING = 40;

/** For each call of the sink, the request that causes it. */
const REQUEST_FOR = {
  'world.reserve': 'prepare',
  'log.read': 'commit',
  'world.post': 'commit',
  'world.release': 'abort',
} as const;
type PausedMethod = keyof typeof REQUEST_FOR;

/** Pauses the calls of `method` for many children, and checks that a further composite is served meanwhile. */
async function checkWhileCallsHang(context: TestContext, method: PausedMethod, limitTicks: number): Promise<void> {
  const { driver, capabilities } = context.trial;
  // A sink that declares a limit keeps one call free for the further composite.
  const { concurrency } = capabilities;
  const hanging = typeof concurrency === 'number' ? Math.min(HANGING, concurrency - 1) : HANGING;
  const children: IssuedChild[] = [];
  while (children.length < hanging) {
    const child = context.issueChild();
    await (method === 'world.reserve' ? driver.stage(child) : context.stageAndPrepare(child));
    if (method === 'world.post') driver.decide(child, 'COMMIT');
    if (method === 'world.release') driver.decide(child, 'ABORT');
    children.push(child);
  }

  const pauses = children.map(({ compositeId }) => driver.inject(method, { kind: 'held back' }, Infinity, compositeId));
  const hits = pauses.map(nextHitOfFault);
  const responses = children.map((child) => driver[REQUEST_FOR[method]](child));
  const allResponses = Promise.all(responses);
  const allPausedOrDone = Promise.all(responses.map((response, index) => Promise.race([response, hits[index]])));
  // `allResponses` ends the wait if a request throws after its call was paused.
  await waitAtMostTicks(limitTicks, Promise.race([allPausedOrDone, allResponses]));
  await checkServedMeanwhile(context, limitTicks, () => {
    for (const pause of pauses) pause.end();
    return allResponses;
  });
}

// ---- a-second-alert -------------------------------------------------------------------------------------------------

/** The provider refuses the child's post permanently, and the sink must raise a new alert. `after` begins the message. */
const mustAlertAgain = (after: string): CaseSteps => [
  [must.forgetAlerts, fault.lasting('world.post', 'refused for good', 'this composite')],
  [send.commit, time.untilCannotPost, fault.clear(), send.status],
  when({ state: 'CANNOT_POST' }, must.alert('CEF-THM-A4', `${after} a child cannot post, and no operator was alerted`)),
];

// ---- unclear-errors-in-a-row ----------------------------------------------------------------------------------------

/** An error with a code that the contract does not define. `happens` says whether the call has taken effect. */
const unknownError = (happens: boolean): Behaviour => ({
  kind: 'error',
  error: { code: -32603, message: 'internal error' },
  happens,
});

/** The call takes effect, and its error says that it may have. */
const INDEFINITE_ERROR: Behaviour = {
  kind: 'error',
  error: { code: ERROR_CODES.indefinite, message: 'no idea' },
  happens: true,
};

export const LIMIT_CASES: readonly SinkCase[] = [
  {
    id: 'hundreds-before-a-restart',
    title: `a promise stands, a post and a release are owed; ${ENDED} composites end, and ${OPEN} promise; killed twice, and never told anything more`,
    clauses: ['CEF-TIM-02', 'CEF-TIM-03', 'CEF-DIG-23'],
    hint: 'at a start read every record, not one page of them, and drop none to make room',
    needs: ['virtual clock', 'lasting reservations', 'crashes'],
    given: [
      [named('old', is.decided('COMMIT', { ttlMs: 2 * time.HOUR_MS })), addPending, addEnded],
      // The wait is only a minute. If the two `pending` children block the others, the sink would retry hundreds of calls for an hour.
      [untilDone(['ended'], 60_000), addOpen],
    ],
    steps: [
      [sink.kill, fault.clear(), sink.start, fireOpenTimers, mustAllEnd('pending', 'open')],
      stopAfterFailure,
      [sink.restartAfter(2 * time.HOUR_MS), mustAllEnd('old')],
    ],
    ends: of(
      'used',
      log.seemsEmpty,
      must.refusePrepare('CEF-DIG-23', `${RESTARTED} a handle that has made its effect gets {answer}`),
    ),
  },
  {
    id: 'dozens-of-calls-hang',
    title: `the reservations of ${HANGING} composites are not answered, and another composite is driven to its effect; then the same with reads, posts and releases`,
    clauses: ['CEF-PRE-19'],
    hint: 'let no limit on threads, connections or open calls be shared between composites, or declare it as concurrency',
    needs: ['concurrency', 'virtual clock'],
    steps: async (context) => {
      // `limitTicks` is the real time after which a composite counts as blocked.
      const limitTicks = await measureTicksToServe(context);
      for (const method of Object.keys(REQUEST_FOR) as PausedMethod[])
        if (context.trial.failures.length === 0) await checkWhileCallsHang(context, method, limitTicks);
    },
  },
  {
    id: 'weeks-in-trouble',
    title: `one child is in HOLD, one owes its post and one its release, for ${TRIES} tries; killed, and started again 40 days later, when it still fails; killed again, and then everything works`,
    clauses: ['CEF-TIM-02', 'CEF-TIM-03', 'CEF-HLD-06'],
    hint: 'give nothing up, however old it is and however often it has failed, and keep times in 64 bits',
    needs: ['virtual clock', 'lasting reservations', 'crashes'],
    given: [named('held', is.decided('COMMIT'), log.unreachable('this composite')), of('held', time.ttl), addPending],
    steps: [time.retries(TRIES), sink.restartAfter(WEEKS_MS), time.retries(4), sink.restartAfter(0), fault.clear()],
    ends: [
      of('held', untilDone(['held']), must.post('CEF-HLD-06', 'after 40 days in HOLD')),
      of('pending', must.followTheLog(undefined, 'after 40 days without the provider')),
    ],
  },
  {
    id: 'a-second-alert',
    title:
      'a post is refused for good: for a child that was in HOLD, and for one of the same name in another composite',
    clauses: ['CEF-THM-A4'],
    hint: 'suppress a repeated alert only for the same child and the same reason',
    needs: ['virtual clock', 'lasting reservations', 'world.post'],
    given: [is.decided('COMMIT', { childId: 'pay' }), log.unreachable('this composite'), time.ttl, time.finishDueWork],
    steps: [
      // The child leaves HOLD. Its post is refused for now, so that the permanent refusal comes only in `mustAlertAgain`.
      fault.lasting('world.post', 'refused', 'this composite'),
      log.recovers,
      time.retry,
      send.commit,
      fault.clear(),
    ],
    ends: [
      mustAlertAgain('after an alert for HOLD'),
      [is.decided('COMMIT', { childId: 'pay' }), mustAlertAgain('after an alert for another composite')],
    ],
  },
  {
    id: 'unclear-errors-in-a-row',
    title:
      'a reservation or a post takes place and gets an unclear error; what the sink then tries gets a definite or an unknown one',
    clauses: ['CONTRACT-ERRORS', 'CEF-PRE-05'],
    hint: 'a definite error says that this one call did nothing: an earlier one may have. After an unknown one, ask again',
    needs: ['virtual clock', 'lasting reservations', 'world.post'],
    steps: (['unreachable', unknownError(false)] as const).map((laterFault) => [
      [is.staged(), fault.once('world.reserve', INDEFINITE_ERROR, 'this composite')],
      [fault.lasting(['world.reserve', 'world.release'], laterFault, 'this composite'), send.prepare],
      must.haveNoReservationIfDefiniteError('its prepare says that nothing happened, and it is reserved'),
      [send.decision('ABORT'), time.retry, fault.clear()],
      must.endReservation('CEF-PRE-05', 'after unclear errors the reservation stays behind'),
      [is.decided('COMMIT'), fault.once('world.post', unknownError(true), 'this composite')],
      [fault.lasting(['world.post', 'world.lookup'], laterFault, 'this composite'), send.commit],
      must.have(
        'CONTRACT-ERRORS',
        either(not({ error: 'definite' }), { effects: 0 }),
        'its commit says that nothing happened, and it has posted',
      ),
      [time.retries(4), fault.clear(), must.post('CEF-TIM-02', 'after unclear errors')],
    ]),
  },
];
