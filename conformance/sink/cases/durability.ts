/**
 * What was answered before a SIGKILL holds after it. A sink that leaves out one write of its journal is killed right
 * after the answer that the write stands behind, so that no random moment has to hit it (CEF-PRE-08, CEF-PRE-20,
 * CEF-DIG-23, AMB-17).
 */
import { all, giveUpIf, named, not, of, when } from './steps/flow.ts';
import { fault, is, log, must, send, sink, time } from './steps/index.ts';
import type { SinkCase } from './steps/sink-case.ts';
import type { Step, Steps } from './steps/step-runner.ts';
import type { Condition } from './steps/subject.ts';

/** Every way in which a handle is used up without an effect. */
const USED_UP: Readonly<Record<string, Steps>> = {
  'was released': is.released(),
  'came too late': [is.staged(), log.write('ABORT'), send.prepare],
  'was aborted before it was prepared': [is.staged(), send.decision('ABORT')],
  'was refused by the provider for good': [
    is.staged(),
    fault.once('world.reserve', 'refused for good', 'this composite'),
    send.prepare,
  ],
};

/** A sink that does not call world.reserve has not met the refusal. */
const hasMetItsFaults: Condition = ({ faults }) => faults.every(({ hits }) => hits > 0);
const isRefusedAgain = (how: string): Step =>
  when(hasMetItsFaults, must.refusePrepare('CEF-PRE-20', `after the restart the handle that ${how} gets {answer}`));

const isPosting = not({ state: 'CANNOT_POST' });

/** The read that the request causes is held back, and another composite is prepared meanwhile. */
function promisesMeanwhile(request: Step): Step {
  return async (runner) => {
    const withheld = runner.trial.driver.inject('log.read', { kind: 'held back' }, 1, runner.child.compositeId);
    const open = await runner.sendUntilInjectedOrSkip(withheld, 'it reads the log', () => runner.run(request));
    await runner.run(
      named('meanwhile', is.staged(), async () => {
        const { answer } = await runner.overtake(withheld, runner.run(send.prepare));
        await Promise.all([open.answer, answer]);
      }),
    );
  };
}

const hasPromised: Condition = ({ context, child }) => context.trial.driver.hasPromised(child);
const ofPromises = (steps: Steps): Step => of('meanwhile', when(hasPromised, steps));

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
    ends: Object.keys(USED_UP).map((how) => of(how, isRefusedAgain(how))),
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
      when(isPosting, time.untilCannotPost),
    ],
    steps: [
      [send.status, giveUpIf(isPosting, 'it does not say CANNOT_POST'), sink.kill],
      [when('virtual clock', sink.staysDown(25 * time.HOUR_MS), fault.keysExpire), sink.start, send.commit],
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
    given: [is.promised(), promisesMeanwhile(send.commit), is.staged(), promisesMeanwhile(send.prepare)],
    steps: [sink.restart, ofPromises(must.survive('CEF-PRE-08')), ofPromises(log.write('COMMIT'))],
    ends: [ofPromises(send.commit), ofPromises(must.post('CEF-PRE-08'))],
  },
  {
    id: 'crash-in-two-posts',
    title: 'killed while the posts of two composites are under way, started again, and never told anything more',
    clauses: ['CEF-TIM-02'],
    hint: 'after a restart finish everything that you had begun, not the first that you find',
    needs: ['crashes', 'concurrency'],
    given: [is.promised(), named('other', is.promised()), all(log.write('COMMIT'))],
    steps: [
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
    given: [named('first', is.promised()), is.committed(), sink.restart, is.promised(is.LONG)],
    steps: [
      of('first', send.decision('ABORT')),
      when(
        ({ context, child }) => !context.trial.hasVirtualClock || child.ttlMs >= is.LONG_TTL_MS,
        of('first', time.settle),
      ),
      must.keepReservation('CEF-PRE-10', 'the abort of another ended its reservation'),
    ],
    ends: [is.committing, must.post('CEF-PRE-19'), of('first', must.release('CEF-TIM-03'))],
  },
];
