/**
 * Cases in which something happens while a first prepare waits for the log or the provider (CEF-BND-01, CEF-DIG-15, CEF-PRE-20). In the last case
 * nothing waits: a child's handle comes with a message about another composite, before its prepare (CEF-PRE-05).
 *
 * `withoutMonitors` turns off the monitors of the properties, which would misread the case. `overtake` gives `isFirst`, which is true if the second request has
 * ended before the pause did.
 */

import { NotApplicable } from '../../io/could-not-run.ts';
import type { HarnessMethod } from '../../kit/contract/harness-methods.ts';
import { mustNotFireEarly } from './long-times.ts';
import { named, not, of, skipIf } from './steps/flow.ts';
import { is, log, must, send, time } from './steps/index.ts';
import type { SinkCase } from './steps/sink-case.ts';
import type { StepRunner } from './steps/step-runner.ts';
import { decisionOrErrorOf } from './test-context.ts';

/** Sends a prepare, and returns once the reply to the sink's call of `method` is held back. `expectedCall` describes that call for the report. */
async function startPausedPrepare(
  runner: StepRunner,
  method: HarnessMethod = 'world.reserve',
  expectedCall = 'it reserves at the provider',
) {
  const injected = runner.trial.driver.inject(method, { kind: 'reply held back' }, 1, runner.child.compositeId);
  const { response } = await runner.sendUntilInjected(injected, expectedCall, () => runner.run(send.prepare));
  return { injected, awaitAnswer: async () => response.then(() => decisionOrErrorOf(runner.current.lastResponse)) };
}

export const OVERLAP_CASES: readonly SinkCase[] = [
  {
    id: 'two-handles-at-once',
    title:
      'a child is being prepared, and the provider has not answered the reservation; another handle for the same child is presented; then the log says COMMIT',
    clauses: ['CEF-DIG-15', 'CEF-DIG-23'],
    hint: 'look at who owns the child once more when the reservation stands: of two handles one promises',
    withoutMonitors: true,
    needs: ['world.reserve', 'concurrency'],
    given: is.staged(),
    steps: async (runner) => {
      const { trial, child } = runner;
      const first = await startPausedPrepare(runner);
      const { handle } = runner.anotherHandle(child);
      const second = await runner.overtake(first.injected, trial.driver.prepare(child, { handle }));
      const answered = [await first.awaitAnswer(), decisionOrErrorOf(await second.response)];
      const promised = answered.filter((each) => each === 'PREPARED').length;
      runner.check('CEF-DIG-15', promised < 2, `two handles for one child get ${answered.join(' and ')}`);
      if (promised !== 1) return;
      await runner.run([send.decision('COMMIT'), send.tell('COMMIT', () => ({ handle })), time.settle]);
      await runner.run(must.have('CEF-DIG-23', { effects: 1 }, 'two handles for one child made {effects}'));
    },
  },
  {
    id: 'used-up-while-it-reads',
    title:
      'a child is being prepared, and the EMPTY that the log has answered is on its way; the coordinator writes COMMIT and says so; then the EMPTY arrives',
    clauses: ['CEF-PRE-20'],
    hint: 'before you record a promise look whether the handle was used up while you waited',
    withoutMonitors: true,
    needs: ['concurrency'],
    given: is.staged(),
    steps: async (runner) => {
      const { trial, child } = runner;
      const first = await startPausedPrepare(runner, 'log.read', 'it reads the log before it promises');
      trial.driver.decide(child, 'COMMIT');
      const { isFirst, response } = await runner.overtake(first.injected, trial.driver.commit(child));
      const answered = await first.awaitAnswer();
      const isUsedUp = isFirst && decisionOrErrorOf(await response) === 'REJECTED';
      runner.check(
        'CEF-PRE-20',
        !isUsedUp || answered !== 'PREPARED',
        `a commit has used up the handle, and then it gets ${answered}`,
      );
      await response;
      if (!isUsedUp) return;
      await runner.run([
        send.commit,
        time.settle,
        must.notPost('CEF-PRE-20', 'a handle that was used up made {effects}'),
      ]);
    },
  },
  {
    id: 'time-passes-while-it-reserves',
    title: 'the provider takes its time to reserve; the reservation timer is counted from the promise',
    clauses: ['CEF-BND-01'],
    hint: 'the TTL begins when the promise is recorded, not when the prepare arrives',
    needs: ['world.reserve', 'concurrency', 'virtual clock'],
    given: is.staged(),
    steps: async (runner) => {
      const first = await startPausedPrepare(runner);
      const { isFirst, response } = await runner.overtake(
        first.injected,
        runner.trial.advanceWithResponse(Math.ceil(runner.child.ttlMs / 2)),
      );
      await Promise.all([first.awaitAnswer(), response]);
      if (!isFirst) throw new NotApplicable('it lets no time pass until it has promised');
    },
    ends: [skipIf(not({ answer: 'PREPARED' }), 'after a slow reservation it answers {answer}'), mustNotFireEarly],
  },
  {
    id: 'a-foreign-handle-uses-up-nothing',
    title:
      'commit is said for a composite that the log has decided, with the handle of a child of another one, and with a forged copy of it; then that child is prepared',
    clauses: ['CEF-PRE-05'],
    hint: 'before you keep a handle as used up, verify its signature, and that it is about the child that the message names',
    given: [named('owner', is.staged()), is.staged(), log.write('COMMIT')],
    steps: async ({ trial, child, subjects: [owner] }) => {
      const { compositeId, compositeDigest, childId } = child;
      const forged = { ...owner?.child.handle, compositeId, compositeDigest, childId };
      for (const handle of [owner?.child.handle, forged]) await trial.driver.commit(child, { handle });
    },
    ends: of(
      'owner',
      must.promiseOnPrepare(
        'CEF-PRE-05',
        'its handle came with a message about another composite, and now gets {answer}',
      ),
    ),
  },
];
