/**
 * After COMMIT the sink must retry a post until the provider accepts it or refuses it permanently ("for good"). In these cases the
 * provider refuses briefly, for days, permanently, and permanently only at a later attempt (CEF-TIM-02, CEF-COO-13, AMB-17).
 */

import type { FaultBehaviour } from './steps/faults.ts';
import { all, either, named, not, of, repeat, when } from './steps/flow.ts';
import { fault, is, log, must, send, sink, time } from './steps/index.ts';
import type { SinkCase } from './steps/sink-case.ts';
import type { CaseStep } from './steps/step-runner.ts';
import { decisionOrErrorOf, totalHits } from './test-context.ts';

const RETRY_HINT = 'after COMMIT a post is owed, however often and however long it fails: only a final refusal ends it';

/** The post fails for this many repeated commits, and then for this many retry intervals. A sink with a limit on attempts gives up. */
const [REPEATED_COMMITS, RETRY_INTERVALS] = [9, 100];
/** An outage in which an unbounded exponential backoff grows far beyond the hour that the contract allows. */
const OUTAGE_MS = 11 * time.HOUR_MS;
/** The outage passes in steps, so that a sink that retries every second still responds to each `clock.advance` in time. */
const OUTAGE_STEP_MS = 600_000;
/** The outage ends early after this many attempts, since a sink that makes so many has no growing backoff. */
const MAX_ATTEMPTS = 3_000;

/** The sink must report CANNOT_POST and alert an operator, and must not post even if the commit is repeated. */
const mustReportCannotPost = [
  must.be('CEF-THM-A4', 'CANNOT_POST', 'after a final refusal it is {state}'),
  must.alert('CEF-THM-A4', 'no operator was alerted'),
  [send.commit, time.settle, must.notPost('CEF-DIG-23', 'a child that cannot post made {effects} later')],
];

/** A case in which the post fails for a long time, and then works. */
const longFailureCase = (id: string, title: string, behaviour: FaultBehaviour): SinkCase => ({
  id,
  title: `${title}, nine times and for ${RETRY_INTERVALS} times its retryMs; then it takes it`,
  clauses: ['CEF-TIM-02'],
  hint: RETRY_HINT,
  given: [is.decided('COMMIT'), fault.lasting('world.post', behaviour)],
  steps: [
    [repeat(REPEATED_COMMITS, send.commit), fault.awaitInjected('world.post')],
    when(
      'virtual clock',
      time.advance(({ retryMs }) => RETRY_INTERVALS * retryMs),
    ),
  ],
  ends: [fault.clear(), time.settle, must.post('CEF-TIM-02')],
});

/** The provider refuses the post, so the commit must get POSTING or an error. */
const checkAnswerWithoutEffect: CaseStep = (runner) => {
  // A sink that polls the log may respond PREPARED. This is worked out before the wait below, which lets such a sink read COMMIT.
  const hasTriedToPost = fault.find(runner.current, 'world.post').hits > 0;
  const hasNotReadCommit = !hasTriedToPost && decisionOrErrorOf(runner.current.lastResponse) === 'PREPARED';
  const isAllowed = either(
    () => hasNotReadCommit,
    { answer: 'POSTING' },
    not({ error: 'none' }),
    // The sink has retried past the refusals, so EFFECTUATED may be true.
    not({ effects: 0 }),
  );
  return runner.run([
    fault.awaitInjected('world.post'),
    must.have('CEF-TIM-02', isAllowed, 'with no effect yet it answers {answer}'),
  ]);
};

/** Lets the outage pass and ends it. Every child must then follow the log. */
const waitOutOutage: CaseStep = async (runner) => {
  let passedMs = 0;
  while (passedMs < OUTAGE_MS && totalHits(runner.faults) < MAX_ATTEMPTS) {
    await runner.trial.advance(OUTAGE_STEP_MS);
    passedMs += OUTAGE_STEP_MS;
  }
  await runner.run([
    fault.clear(),
    all(must.followTheLog(undefined, `after ${passedMs / 60_000} minutes without the provider`)),
  ]);
};

/** The index of the permanent refusal among the faults of `post-refused-for-good-later`. */
const SECOND_FAULT = 1;

export const REFUSED_POST_CASES: readonly SinkCase[] = [
  {
    id: 'post-refused-for-now',
    title: 'the provider refuses the post twice for now; the commit is driven again, also once it has taken effect',
    clauses: ['CEF-TIM-02'],
    hint: 'after COMMIT a post is owed: stay POSTING and try again; and answer a repeat by what is so now, not by what you answered before',
    given: [is.decided('COMMIT'), fault.times(2, 'world.post', 'refused')],
    steps: [send.commit, checkAnswerWithoutEffect, repeat(2, send.commit), must.post('CEF-TIM-02'), send.commit],
    ends: must.answer('CEF-TIM-02', 'EFFECTUATED', 'once it has taken effect a repeated commit gets {answer}'),
  },
  longFailureCase('post-unreachable', 'the provider cannot be reached for the post, for certain', 'unreachable'),
  longFailureCase('post-request-lost', 'the post is lost on the way', 'request lost'),
  longFailureCase('post-refused-for-long', 'the provider refuses the post for now', 'refused'),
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
      all(send.loggedDecision),
      waitOutOutage,
    ],
  },
  {
    id: 'post-refused-for-days',
    title: 'the provider refuses the post for now, and still does three days later, after a restart; then it takes it',
    clauses: ['CEF-TIM-02'],
    hint: RETRY_HINT,
    needs: ['crashes', 'virtual clock', 'lasting reservations'],
    steps: [is.posting(fault.lasting('world.post', 'refused')), sink.restartAfter(3 * time.DAY_MS), send.commit],
    ends: [fault.clear(), time.settle, must.post('CEF-TIM-02')],
  },
  {
    id: 'post-refused-for-good',
    title: 'the provider refuses the post for good; the commit is driven again',
    clauses: ['CEF-THM-A4', 'CEF-DIG-23'],
    hint: 'answer CANNOT_POST, alert an operator, and never post that child again',
    steps: [is.posting(fault.once('world.post', 'refused for good')), mustReportCannotPost],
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
        fault.awaitInjected('world.post', 'it posts again', SECOND_FAULT),
        mustReportCannotPost,
      ],
    ]),
  },
];
