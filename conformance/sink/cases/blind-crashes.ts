/**
 * Killed at many moments between the decision that it reads and its answer. Other cases kill it at its calls; these
 * also find what is lost between two writes to its disk, and what a sink does that does not call `world.*`.
 */

import type { Decision } from '../../../model/names.ts';
import { preciseTime } from '../../io/clock.ts';
import { is, must, send, sink } from './steps/index.ts';
import type { SinkCase } from './steps/sink-case.ts';
import type { Step, StepRunner } from './steps/step-runner.ts';

/** Of a release there are fewer, because the provider's part of it is seen. */
const [KILLS, KILLS_IN_A_RELEASE] = [32, 12];

/** From the read of the log until it answers, or until it is killed so many ms after the read. */
async function carryOut(runner: StepRunner, value: Decision, killAfterMs: number | null): Promise<number> {
  await runner.run(is.decided(value));
  const { trial, child } = runner;
  const read = trial.driver.inject('log.read', { kind: 'plain' }, 1, child.compositeId);
  const { compositeId, compositeDigest, childId, handle } = child;
  /** Without looking at what came of it: that would be most of the time. */
  const open = await runner.sendUntilInjectedOrSkip(read, 'it reads the log when it is told of a decision', () =>
    trial.driver.call(value === 'COMMIT' ? 'sink.commit' : 'sink.abort', {
      compositeId,
      compositeDigest,
      childId,
      handle,
    }),
  );
  const since = preciseTime();
  if (killAfterMs !== null) {
    while (preciseTime() - since < killAfterMs) await new Promise(setImmediate);
    await trial.driver.crash();
  }
  await open.answer;
  return preciseTime() - since;
}

/**
 * Every other one within four times what it took the first time, the others every two ms: a disk is not always as fast
 * as the first time.
 */
const momentOf = (kill: number, kills: number, lastsMs: number): number =>
  kill % 2 === 0 ? (4 * lastsMs * kill) / kills : 2 * kill;

/** One child shows how long the decision takes, and each further one is killed at another moment of that time. */
function killedAnywhere(value: Decision, kills: number): Step {
  return async (runner) => {
    const lasts = await carryOut(runner, value, null);
    for (let kill = 0; kill < kills; kill++) {
      await carryOut(runner, value, momentOf(kill, kills, lasts));
      await runner.run([sink.start, send.tell(value), must.carryOut(value)]);
    }
  };
}

export const BLIND_CRASH_CASES: readonly SinkCase[] = [
  {
    id: 'crash-anywhere-in-a-post',
    title: `killed at ${KILLS} moments between the COMMIT that it reads and its answer; each commit is driven again after the restart`,
    clauses: ['CEF-TIM-02'],
    hint: 'record the intent before the post, and use one idempotency key for all attempts, also after a restart',
    needs: [
      'crashes',
      ({ capabilities: { world } }) =>
        world === true ? 'it calls world.*: it is killed at the very points of its post' : null,
    ],
    steps: killedAnywhere('COMMIT', KILLS),
  },
  {
    id: 'crash-anywhere-in-a-release',
    title: `killed at ${KILLS_IN_A_RELEASE} moments between the ABORT that it reads and its answer; each abort is told again after the restart`,
    clauses: ['CEF-TIM-03'],
    hint: 'write RELEASED and the release that you still owe the provider together, in one transaction or one file',
    needs: ['crashes'],
    steps: killedAnywhere('ABORT', KILLS_IN_A_RELEASE),
  },
];
