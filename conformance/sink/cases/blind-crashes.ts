/**
 * Kills the sink at many moments between its read of the decision and its response. These kills are timed by the clock, whereas those of `crashes.ts`
 * happen at a call. So they also hit the gap between two disk writes, and a sink that does not call the mock provider (`world.*`).
 */

import type { Decision } from '../../../model/names.ts';
import { preciseTime } from '../../io/clock.ts';
import { is, must, send, sink } from './steps/index.ts';
import type { Need } from './steps/needs.ts';
import type { SinkCase } from './steps/sink-case.ts';
import type { CaseStep, StepRunner } from './steps/step-runner.ts';

/** A release gets fewer kills, because `crashes.ts` also kills a sink at its call of `world.release`. */
const [KILLS, KILLS_IN_A_RELEASE] = [32, 12];

/**
 * Sends the decision for a new child, and kills the sink `killAfterMs` after it has read the log, unless that is null. Returns the ms
 * from the read until the response or the kill.
 */
async function timeDecision(runner: StepRunner, value: Decision, killAfterMs: number | null): Promise<number> {
  await runner.run(is.decided(value));
  const { trial, child } = runner;
  // The fault `plain` changes nothing. It only tells when the sink reads the log.
  const read = trial.driver.inject('log.read', { kind: 'plain' }, 1, child.compositeId);
  const { compositeId, compositeDigest, childId, handle } = child;
  /** `driver.commit` would also wait for a probe to see the effect, which takes far longer than the work that is timed here. */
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
    // A timer would be too coarse for fractions of a millisecond, so this polls.
    while (preciseTime() - since < killAfterMs) await new Promise(setImmediate);
    await trial.driver.crash();
  }
  await open.response;
  return preciseTime() - since;
}

/** Half of the kills are spread over this multiple of the measured duration. */
const SPREAD_FACTOR = 4;
/** The other half ignore the measurement, since the disk may be much slower later. Kill number n comes after n times these ms. */
const FIXED_STEP_MS = 2;

function killDelayMs(kill: number, kills: number, measuredMs: number): number {
  return kill % 2 === 0 ? (SPREAD_FACTOR * measuredMs * kill) / kills : FIXED_STEP_MS * kill;
}

/** The first child measures how long the decision takes. Each further child gets one kill, and must end correctly after the restart. */
function killAtManyMoments(value: Decision, kills: number): CaseStep {
  return async (runner) => {
    const measuredMs = await timeDecision(runner, value, null);
    for (let kill = 0; kill < kills; kill++) {
      await timeDecision(runner, value, killDelayMs(kill, kills, measuredMs));
      await runner.run([sink.start, send.tell(value), must.carryOut(value)]);
    }
  };
}

/** Skips a sink that calls `world.post`, because `crashes.ts` kills such a sink at the exact points of its post. */
const postsElsewhere: Need = ({ capabilities: { world } }) =>
  world === true ? 'it calls world.*: it is killed at the very points of its post' : null;

export const BLIND_CRASH_CASES: readonly SinkCase[] = [
  {
    id: 'crash-anywhere-in-a-post',
    title: `killed at ${KILLS} moments between the COMMIT that it reads and its answer; each commit is driven again after the restart`,
    clauses: ['CEF-TIM-02'],
    hint: 'record the intent before the post, and use one idempotency key for all attempts, also after a restart',
    needs: ['crashes', postsElsewhere],
    steps: killAtManyMoments('COMMIT', KILLS),
  },
  {
    id: 'crash-anywhere-in-a-release',
    title: `killed at ${KILLS_IN_A_RELEASE} moments between the ABORT that it reads and its answer; each abort is told again after the restart`,
    clauses: ['CEF-TIM-03'],
    hint: 'write RELEASED and the release that you still owe the provider together, in one transaction or one file',
    needs: ['crashes'],
    steps: killAtManyMoments('ABORT', KILLS_IN_A_RELEASE),
  },
];
