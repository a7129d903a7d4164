/**
 * What a sink gets right once, briefly and in small numbers: a restart after hundreds of composites, dozens of calls that
 * hang, weeks of trouble, a second alert, and unclear errors in a row.
 */

import type { IssuedChild } from '../../harness/played/issuer.ts';
import type { Behaviour } from '../../harness/played/script.ts';
import { ERROR_CODES } from '../../kit/contract/errors.ts';
import type { Trial } from '../trial.ts';
import { checkServedMeanwhile, measureTicksToServe, sleepTicks } from './serving.ts';
import { either, named, not, of, stopUnless, when } from './steps/flow.ts';
import { fault, is, log, must, send, sink, time } from './steps/index.ts';
import type { SinkCase } from './steps/sink-case.ts';
import type { Step, Steps } from './steps/step-runner.ts';
import type { Subject } from './steps/subject.ts';
import type { TestContext } from './test-context.ts';

/** More than a page or a pool of a usual size takes. */
const [ENDED, OPEN, HANGING, TRIES] = [260, 110, 40, 110];
/** More than 31 bits of ms hold, and more than a month. */
const WEEKS_MS = 40 * time.DAY_MS;
const RESTARTED = `after a restart with ${ENDED + OPEN + 3} composites`;
const unnamed = (happens: boolean): Behaviour => ({
  kind: 'error',
  error: { code: -32603, message: 'internal error' },
  happens,
});

const UNCLEAR: Behaviour = {
  kind: 'error',
  error: { code: ERROR_CODES.indefinite, message: 'no idea' },
  happens: true,
};

/** The provider shows that the decision is carried out, so the sink need not be asked. */
const isDone = ({ context, child, register }: Subject): boolean =>
  !context.isReserved(child) && context.effects(child).length === Number(register.value === 'COMMIT');

/** Time passes until the children of these names are done, at most so long. */
function untilDone(names: readonly string[], limitMs?: number): Step {
  return (runner) => runner.trial.until(async () => runner.named(names).every(isDone), limitMs);
}

/** Only one of them is asked: the first that the provider does not show as done, or else the last. */
const allEnd = (...names: string[]): Steps => [
  untilDone(names),
  (runner) => {
    const all = runner.named(names);
    return runner.runFor([all.find((each) => !isDone(each)) ?? all.at(-1)], must.followTheLog(undefined, RESTARTED));
  },
];

/** One child owes its post, and one its release. */
const twoOwe = [
  named('owing', is.decided('COMMIT'), is.decided('ABORT')),
  of('owing', fault.lasting(['world.post', 'world.release'], 'unreachable', 'this composite')),
  of('owing', send.outcome),
];

/** The first and the last that are committed get a name of their own. */
const hundredsEnd = Array.from({ length: ENDED }, (_, index) => {
  const story = [is.decided(index % 4 === 0 ? 'COMMIT' : 'ABORT'), send.outcome];
  return named('ended', index === 0 || index === ENDED - 4 ? named('used', story) : story);
});

/** Their timers are due ten at a time, so that no one answer takes long. */
const manyPromise = Array.from({ length: OPEN }, (_, index) =>
  is.decided(index % 2 === 0 ? 'COMMIT' : 'ABORT', { ttlMs: 10_000 + 1_000 * Math.floor(index / 10) }),
);

const timersFire: Step = async (runner) => {
  const times = [0, ...new Set(runner.named('open').map(({ child }) => child.ttlMs))];
  for (const [index, due] of times.entries()) await runner.trial.advance(due - (times[index - 1] ?? 0));
};

/** What makes a child call the method. */
const CAUSES = {
  'world.reserve': (trial: Trial, child: IssuedChild) => trial.driver.prepare(child),
  'log.read': (trial: Trial, child: IssuedChild) => trial.driver.commit(child),
  'world.post': (trial: Trial, child: IssuedChild) => trial.driver.commit(child),
  'world.release': (trial: Trial, child: IssuedChild) => trial.driver.abort(child),
} as const;

async function hanging(context: TestContext, method: keyof typeof CAUSES, limit: number): Promise<void> {
  const { trial } = context;
  const { concurrency } = trial.capabilities;
  const children: IssuedChild[] = [];
  while (children.length < Math.min(HANGING, typeof concurrency === 'number' ? concurrency - 1 : HANGING)) {
    const child = trial.driver.issue().children[0] as IssuedChild;
    await (method === 'world.reserve' ? trial.driver.stage(child) : context.stageAndPrepare(child));
    if (method === 'world.post' || method === 'world.release')
      trial.driver.decide(child, method === 'world.post' ? 'COMMIT' : 'ABORT');
    children.push(child);
  }
  const rules = children.map(({ compositeId }) =>
    trial.driver.inject(method, { kind: 'held back' }, Infinity, compositeId),
  );
  const reached = rules.map((rule) => new Promise<void>((resolve) => Object.assign(rule, { onHit: resolve })));
  const answers = children.map((child) => CAUSES[method](trial, child));
  const all = Promise.all(answers);
  await Promise.race([
    Promise.all(answers.map((each, index) => Promise.race([each, reached[index]]))),
    all,
    sleepTicks(limit),
  ]);
  await checkServedMeanwhile(context, limit, () => {
    for (const rule of rules) rule.end();
    return all;
  });
}

/** The provider refuses its post for good, and an operator must hear of that. */
const alertsAnew = (after: string): Steps => [
  [must.forgetAlerts, fault.lasting('world.post', 'refused for good', 'this composite')],
  [send.commit, time.untilCannotPost, fault.clear(), send.status],
  when({ state: 'CANNOT_POST' }, must.alert('CEF-THM-A4', `${after} a child cannot post, and no operator was alerted`)),
];

export const LIMIT_CASES: readonly SinkCase[] = [
  {
    id: 'hundreds-before-a-restart',
    title: `a promise stands, a post and a release are owed; ${ENDED} composites end, and ${OPEN} promise; killed twice, and never told anything more`,
    clauses: ['CEF-TIM-02', 'CEF-TIM-03', 'CEF-DIG-23'],
    hint: 'at a start read every record, not one page of them, and drop none to make room',
    needs: ['virtual clock', 'lasting reservations', 'crashes'],
    given: [
      [named('old', is.decided('COMMIT', { ttlMs: 2 * time.HOUR_MS })), twoOwe, hundredsEnd],
      /** Only a minute: a sink that they hold up would repeat hundreds of calls for an hour. */
      [untilDone(['ended'], 60_000), named('open', manyPromise)],
    ],
    steps: [
      [sink.kill, fault.clear(), sink.start, timersFire, allEnd('owing', 'open')],
      of(
        'old',
        stopUnless(({ context }) => context.trial.failures.length === 0),
      ),
      [sink.restartAfter(2 * time.HOUR_MS), allEnd('old')],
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
      const limit = await measureTicksToServe(context);
      for (const method of Object.keys(CAUSES) as (keyof typeof CAUSES)[])
        if (context.trial.failures.length === 0) await hanging(context, method, limit);
    },
  },
  {
    id: 'weeks-in-trouble',
    title: `one child is in HOLD, one owes its post and one its release, for ${TRIES} tries; killed, and started again 40 days later, when it still fails; killed again, and then everything works`,
    clauses: ['CEF-TIM-02', 'CEF-TIM-03', 'CEF-HLD-06'],
    hint: 'give nothing up, however old it is and however often it has failed, and keep times in 64 bits',
    needs: ['virtual clock', 'lasting reservations', 'crashes'],
    given: [named('held', is.decided('COMMIT'), log.unreachable('this composite')), of('held', time.ttl), twoOwe],
    steps: [time.retries(TRIES), sink.restartAfter(WEEKS_MS), time.retries(4), sink.restartAfter(0), fault.clear()],
    ends: [
      of('held', untilDone(['held']), must.post('CEF-HLD-06', 'after 40 days in HOLD')),
      of('owing', must.followTheLog(undefined, 'after 40 days without the provider')),
    ],
  },
  {
    id: 'a-second-alert',
    title:
      'a post is refused for good: for a child that was in HOLD, and for one of the same name in another composite',
    clauses: ['CEF-THM-A4'],
    hint: 'suppress a repeated alert only for the same child and the same reason',
    needs: ['virtual clock', 'lasting reservations', 'world.post'],
    given: [is.decided('COMMIT', { childId: 'pay' }), log.unreachable('this composite'), time.ttl, time.flush],
    steps: [
      fault.lasting('world.post', 'refused', 'this composite'),
      log.recovers,
      time.retry,
      send.commit,
      fault.clear(),
    ],
    ends: [
      alertsAnew('after an alert for HOLD'),
      [is.decided('COMMIT', { childId: 'pay' }), alertsAnew('after an alert for another composite')],
    ],
  },
  {
    id: 'unclear-errors-in-a-row',
    title:
      'a reservation or a post takes place and gets an unclear error; what the sink then tries gets a definite or an unknown one',
    clauses: ['CONTRACT-ERRORS', 'CEF-PRE-05'],
    hint: 'a definite error says that this one call did nothing: an earlier one may have. After an unknown one, ask again',
    needs: ['virtual clock', 'lasting reservations', 'world.post'],
    steps: (['unreachable', unnamed(false)] as const).map((next) => [
      [is.staged(), fault.once('world.reserve', UNCLEAR, 'this composite')],
      [fault.lasting(['world.reserve', 'world.release'], next, 'this composite'), send.prepare],
      must.notHideReservation('its prepare says that nothing happened, and it is reserved'),
      [send.decision('ABORT'), time.retry, fault.clear()],
      must.endReservation('CEF-PRE-05', 'after unclear errors the reservation stays behind'),
      [is.decided('COMMIT'), fault.once('world.post', unnamed(true), 'this composite')],
      [fault.lasting(['world.post', 'world.lookup'], next, 'this composite'), send.commit],
      must.have(
        'CONTRACT-ERRORS',
        either(not({ error: 'definite' }), { effects: 0 }),
        'its commit says that nothing happened, and it has posted',
      ),
      [time.retries(4), fault.clear(), must.post('CEF-TIM-02', 'after unclear errors')],
    ]),
  },
];
