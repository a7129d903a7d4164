/**
 * What a sink has responded must still be true after a kill. Each case kills the sink right after one kind of response, and so finds a
 * missing write to disk without any luck in timing (CEF-PRE-08, CEF-PRE-20, CEF-DIG-23, AMB-17).
 */
import { all, leaveUnjudgedIf, named, not, of, when } from './steps/flow.ts';
import { fault, is, log, must, send, sink, time } from './steps/index.ts';
import type { SinkCase } from './steps/sink-case.ts';
import type { CaseStep, CaseSteps } from './steps/step-runner.ts';
import type { SubjectCondition } from './steps/subject.ts';

/** Every way in which a handle is used up without an effect. Each key names its child, and is a part of the message. */
const USED_UP: Readonly<Record<string, CaseSteps>> = {
  'was released': is.released(),
  'came too late': [is.staged(), log.write('ABORT'), send.prepare],
  'was aborted before it was prepared': [is.staged(), send.decision('ABORT')],
  'was refused by the provider for good': [
    is.staged(),
    fault.once('world.reserve', 'refused for good', 'this composite'),
    send.prepare,
  ],
};

/** A sink that does not call `world.reserve` has not met the provider's refusal, so its handle is not used up. */
const hasMetItsFaults: SubjectCondition = ({ faults }) => faults.every(({ hits }) => hits > 0);
const mustRefuseAgain = (how: string): CaseStep =>
  when(hasMetItsFaults, must.refusePrepare('CEF-PRE-20', `after the restart the handle that ${how} gets {answer}`));

const hasNotGivenUp = not({ state: 'CANNOT_POST' });

/**
 * Pauses the read of the log that `request` causes, and prepares a new child, named `meanwhile`, during that pause. Both requests are
 * open at once. Each has taken its child from the runner when it was sent, so the change of the current child does not affect the first.
 */
function prepareAnotherDuring(request: CaseStep): CaseStep {
  return async (runner) => {
    const pausedRead = runner.trial.driver.inject('log.read', { kind: 'held back' }, 1, runner.child.compositeId);
    const first = await runner.sendUntilInjectedOrSkip(pausedRead, 'it reads the log', () => runner.run(request));
    const prepareAndResume: CaseStep = async () => {
      const second = await runner.overtake(pausedRead, runner.run(send.prepare));
      await Promise.all([first.response, second.response]);
    };
    await runner.run(named('meanwhile', is.staged(), prepareAndResume));
  };
}

/** Settling may take an hour of virtual time. A shorter promise would reach its timer meanwhile, and be released for that reason. */
const outlastsSettling: SubjectCondition = ({ context, child }) =>
  !context.trial.hasVirtualClock || child.ttlMs >= is.LONG_TTL_MS;

const hasPromised: SubjectCondition = ({ context, child }) => context.trial.driver.hasPromised(child);
const ofPromisedMeanwhile = (steps: CaseSteps): CaseStep => of('meanwhile', when(hasPromised, steps));

export const DURABILITY_CASES: readonly SinkCase[] = [
  {
    id: 'crash-keeps-used-handles',
    title:
      'a handle was released, one came too late, one was aborted before it was prepared, one refused by the provider for good; killed, started again, and each is presented to a log that seems empty',
    clauses: ['CEF-PRE-20'],
    hint: 'a handle that is used up is on disk before that is answered, in whichever way it was used up',
    needs: ['crashes'],
    given: Object.entries(USED_UP).map(([how, steps]) => named(how, steps)),
    steps: [sink.restart, log.respondsWith({ value: 'EMPTY' })],
    ends: Object.keys(USED_UP).map((how) => of(how, mustRefuseAgain(how))),
  },
  {
    id: 'crash-after-effect-keeps-it',
    title: 'killed after EFFECTUATED; the commit is driven again, and the handle presented again',
    clauses: ['CEF-DIG-23'],
    hint: 'what was done is on disk before it is answered, and recovery posts under the same key or not at all',
    needs: ['crashes'],
    steps: [is.committed(), sink.restart, must.refusePrepare('CEF-DIG-23', 'the consumed handle gets {answer}')],
    ends: [send.commit, must.post('CEF-DIG-23')],
  },
  {
    id: 'crash-after-cannot-post',
    title:
      'the provider refuses the post for good; killed after CANNOT_POST, down until the provider has forgotten the key, where time can be driven; the commit is driven again',
    clauses: ['CEF-THM-A4', 'CEF-DIG-23'],
    hint: 'CANNOT_POST is final: it is on disk before it is answered, and the child never posts again',
    needs: ['crashes'],
    given: [
      is.posting(fault.once('world.post', 'refused for good')),
      send.status,
      when(hasNotGivenUp, time.untilCannotPost),
    ],
    steps: [
      [send.status, leaveUnjudgedIf(hasNotGivenUp, 'it does not say CANNOT_POST'), sink.kill],
      [when('virtual clock', sink.staysDown(25 * time.HOUR_MS), fault.idempotencyKeysExpire), sink.start, send.commit],
    ],
    ends: [
      must.settleAs('CEF-THM-A4', 'CANNOT_POST', 'after the restart it is {state}'),
      must.notPost('CEF-DIG-23', 'a child that cannot post made an effect later'),
    ],
  },
  {
    id: 'crash-keeps-what-was-promised-meanwhile',
    title:
      'another composite promises while one that is told to commit waits for the log, and another while one that is being prepared does; killed, started again, and both are committed',
    clauses: ['CEF-PRE-08'],
    hint: 'write what has changed, not all that you had read before you began to wait: others have written since',
    needs: ['crashes', 'concurrency'],
    given: [is.promised(), prepareAnotherDuring(send.commit), is.staged(), prepareAnotherDuring(send.prepare)],
    steps: [
      sink.restart,
      ofPromisedMeanwhile(must.keepPromiseAfterRestart('CEF-PRE-08')),
      ofPromisedMeanwhile(log.write('COMMIT')),
    ],
    ends: [ofPromisedMeanwhile(send.commit), ofPromisedMeanwhile(must.post('CEF-PRE-08'))],
  },
  {
    id: 'crash-in-two-posts',
    title: 'killed while the posts of two composites are under way, started again, and never told anything more',
    clauses: ['CEF-TIM-02'],
    hint: 'after a restart finish everything that you had begun, not the first that you find',
    needs: ['crashes', 'concurrency'],
    given: [is.promised(), named('other', is.promised()), all(log.write('COMMIT'))],
    steps: [
      // The first child's post waits for its reply. Meanwhile the other child is committed, and its post kills the sink.
      fault.once('world.post', 'reply held back', 'this composite'),
      fault.whilePaused(
        'world.post',
        send.commit,
        of('other', fault.kills('world.post', 'call', 'this composite'), send.commit),
      ),
      of('other', fault.awaitInjected('world.post', 'it posts for another composite meanwhile')),
    ],
    ends: [sink.restart, time.ttl, all(must.post('CEF-TIM-02'))],
  },
  {
    id: 'crash-between-composites',
    title:
      'one composite has its promise, and another its effect; killed, started again; a third is promised, the first aborted, and the third committed',
    clauses: ['CEF-PRE-19', 'CEF-PRE-10'],
    hint: 'names of reservations and keys of payments are never used again: a counter in memory begins anew after a restart',
    needs: ['crashes'],
    given: [named('first', is.promised()), is.committed(), sink.restart, is.promised(is.WITH_LONG_TTL)],
    steps: [
      of('first', send.decision('ABORT')),
      when(outlastsSettling, of('first', time.settle)),
      must.keepReservation('CEF-PRE-10', 'the abort of another ended its reservation'),
    ],
    ends: [is.committing, must.post('CEF-PRE-19'), of('first', must.release('CEF-TIM-03'))],
  },
];
