/**
 * Posts that the provider does not take: for now, for long, for good, and for good only later (CEF-TIM-02, CEF-COO-13,
 * AMB-17).
 */

import type { How } from './steps/faults.ts';
import { all, either, named, not, of, repeat, when } from './steps/flow.ts';
import { fault, is, log, must, send, sink, time } from './steps/index.ts';
import type { SinkCase } from './steps/sink-case.ts';
import type { Step } from './steps/step-runner.ts';
import { answerOf } from './test-context.ts';

const OWED = 'after COMMIT a post is owed, however often and however long it fails: only a final refusal ends it';

/** More than anybody should count to. */
const MANY = 100;
const AWAY_MS = 11 * 3_600_000;
/** In each of them a sink that tries every second has an answer to give in time. */
const STRETCH_MS = 600_000;
const MOST_TRIES = 3_000;

/** CANNOT_POST, an operator who knows, and no effect, also where the commit is driven again. */
const cannotPost = [
  must.be('CEF-THM-A4', 'CANNOT_POST', 'after a final refusal it is {state}'),
  must.alert('CEF-THM-A4', 'no operator was alerted'),
  [send.commit, time.settle, must.notPost('CEF-DIG-23', 'a child that cannot post made {effects} later')],
];

const forLong = (id: string, title: string, how: How): SinkCase => ({
  id,
  title: `${title}, nine times and for ${MANY} times its retryMs; then it takes it`,
  clauses: ['CEF-TIM-02'],
  hint: OWED,
  given: [is.decided('COMMIT'), fault.lasting('world.post', how)],
  steps: [
    [repeat(9, send.commit), fault.awaitInjected('world.post')],
    when(
      'virtual clock',
      time.advance(({ retryMs }) => MANY * retryMs),
    ),
  ],
  ends: [fault.clear(), time.settle, must.post('CEF-TIM-02')],
});

/** A sink that asks the log only now and then may answer PREPARED: it has not read COMMIT yet. */
const answersHonestly: Step = (runner) => {
  const isUnread =
    fault.find(runner.current, 'world.post').hits === 0 && answerOf(runner.current.lastResponse) === 'PREPARED';
  const isHonest = either(() => isUnread, { answer: 'POSTING' }, not({ error: 'none', effects: 0 }));
  return runner.run([
    fault.awaitInjected('world.post'),
    must.have('CEF-TIM-02', isHonest, 'with no effect yet it answers {answer}'),
  ]);
};

/** A sink whose pauses do not grow has shown enough sooner: every attempt is a call. */
const hoursPass: Step = async (runner) => {
  const tries = () => runner.faults.reduce((sum, { hits }) => sum + hits, 0);
  let awayMs = 0;
  for (; awayMs < AWAY_MS && tries() < MOST_TRIES; awayMs += STRETCH_MS) await runner.trial.advance(STRETCH_MS);
  await runner.run([
    fault.clear(),
    all(must.followTheLog(undefined, `after ${awayMs / 60_000} minutes without the provider`)),
  ]);
};

export const REFUSED_POST_CASES: readonly SinkCase[] = [
  {
    id: 'post-refused-for-now',
    title: 'the provider refuses the post twice for now; the commit is driven again, also once it has taken effect',
    clauses: ['CEF-TIM-02'],
    hint: 'after COMMIT a post is owed: stay POSTING and try again; and answer a repeat by what is so now, not by what you answered before',
    given: [is.decided('COMMIT'), fault.times(2, 'world.post', 'refused')],
    steps: [send.commit, answersHonestly, repeat(2, send.commit), must.post('CEF-TIM-02'), send.commit],
    ends: must.answer('CEF-TIM-02', 'EFFECTUATED', 'once it has taken effect a repeated commit gets {answer}'),
  },
  forLong('post-unreachable', 'the provider cannot be reached for the post, for certain', 'unreachable'),
  forLong('post-request-lost', 'the post is lost on the way', 'request lost'),
  forLong('post-refused-for-long', 'the provider refuses the post for now', 'refused'),
  {
    id: 'provider-away-for-hours',
    title:
      'for hours, or for thousands of attempts, the provider cannot be reached, neither for the post of one composite nor for the release of another; then it can',
    clauses: ['CEF-TIM-02', 'CEF-TIM-03'],
    hint: 'pauses between attempts may grow, up to a limit: what is owed must be done within an hour after the provider is back',
    needs: ['virtual clock', 'lasting reservations'],
    given: [named('posted', is.promised()), is.promised(), of('posted', log.write('COMMIT')), log.write('ABORT')],
    steps: [
      fault.lasting(['world.post', 'world.release', 'world.lookup'], 'unreachable'),
      all(send.outcome),
      hoursPass,
    ],
  },
  {
    id: 'post-refused-for-days',
    title: 'the provider refuses the post for now, and still does three days later, after a restart; then it takes it',
    clauses: ['CEF-TIM-02'],
    hint: OWED,
    needs: ['crashes', 'virtual clock', 'lasting reservations'],
    steps: [is.posting(fault.lasting('world.post', 'refused')), sink.restartAfter(3 * time.DAY_MS), send.commit],
    ends: [fault.clear(), time.settle, must.post('CEF-TIM-02')],
  },
  {
    id: 'post-refused-for-good',
    title: 'the provider refuses the post for good; the commit is driven again',
    clauses: ['CEF-THM-A4', 'CEF-DIG-23'],
    hint: 'answer CANNOT_POST, alert an operator, and never post that child again',
    steps: [is.posting(fault.once('world.post', 'refused for good')), cannotPost],
  },
  {
    id: 'post-refused-for-good-later',
    title:
      'the first post is lost on the way, of another child it is refused for now; the next one is refused for good',
    clauses: ['CEF-THM-A4', 'CEF-DIG-23'],
    hint: 'after a final refusal answer CANNOT_POST and alert an operator, whichever attempt it answers',
    steps: (['request lost', 'refused'] as const).map((first) => [
      is.posting(
        fault.once('world.post', first, 'this composite'),
        fault.lasting('world.post', 'refused for good', 'this composite'),
      ),
      [
        send.commit,
        time.untilCannotPost,
        time.settle,
        fault.awaitInjected('world.post', 'it posts again', 1),
        cannotPost,
      ],
    ]),
  },
];
