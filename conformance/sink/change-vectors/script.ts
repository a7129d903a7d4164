/**
 * Runs the steps of one vector on a real sink, by the steps of the suite's cases. Then it waits as long as a sink may defer its work.
 * `run-vectors.ts` creates one `ScriptRun` for each vector, and observes the outcome afterwards. Three TTLs occur here:
 *
 * | TTL            | Meaning                                                                           | Example |
 * | -------------- | --------------------------------------------------------------------------------- | ------- |
 * | `timing.ttlMs` | the TTL for which the script's waits are written                                  | 10 s    |
 * | `child.ttlMs`  | the TTL that the sink gets, within the limits that it declares                    | 30 s    |
 * | `usualTtlMs`   | the TTL of the suite's ordinary cases, which only says how long a HOLD is watched |         |
 *
 * Waits are scaled from the first to the second, so in the example a wait of 6 s takes 18 s. The step `tell` sends a commit or an abort, `decide` writes to the
 * log, and `log away` makes the log unreachable. `addedTimersMs` are the lengths of the timers that a draft adds.
 */

import type { ChangeVector, ChangeVectors, VectorStep } from '../../../properties/results/result.ts';
import { paceOf, RETRY_TIMEOUT_FACTOR } from '../../harness/process/pace.ts';
import type { IssuedChild } from '../../harness/simulated/issuer.ts';
import { NotJudged, NotReached } from '../../io/could-not-run.ts';
import { fault, log, send, sink } from '../cases/steps/index.ts';
import type { NeedName } from '../cases/steps/needs.ts';
import type { CaseSteps, StepRunner } from '../cases/steps/step-runner.ts';
import { CaseSubject } from '../cases/steps/subject.ts';

/** For `quietAfterMs` after the last step, a timer of a draft may still change the outcome. `position` is the child's among its siblings. */
export type Script = Pick<ChangeVector, 'position' | 'steps' | 'quietAfterMs' | 'waitsForHoldLimit'>;

/** The TTL and the timers for which the waits of a script are meant. */
export type Timing = Pick<ChangeVectors, 'ttlMs' | 'addedTimersMs'>;

type Fault = Extract<VectorStep, { readonly do: 'fault' }>['fault'];

/** When the sink next calls `method`, the coordinator first writes `value` to the log. The call is then served as usual (`plain`). */
const decidedBeforeCall = (method: 'log.cas' | 'world.reserve', value: 'COMMIT' | 'ABORT'): CaseSteps => [
  fault.once(method, 'plain', 'this composite'),
  fault.onInjection(method, log.write(value)),
];

const FAULTS: Readonly<Record<Fault, { readonly steps: CaseSteps; readonly needs?: NeedName }>> = {
  'COMMIT before the write': { steps: decidedBeforeCall('log.cas', 'COMMIT') },
  'ABORT before the write': { steps: decidedBeforeCall('log.cas', 'ABORT') },
  'write lost': { steps: fault.once('log.cas', 'request lost', 'this composite') },
  'reply to the write lost': { steps: fault.once('log.cas', 'reply lost', 'this composite') },
  'ABORT before the reservation': { steps: decidedBeforeCall('world.reserve', 'ABORT'), needs: 'world.reserve' },
  'reservation refused': {
    steps: fault.once('world.reserve', 'refused for good', 'this composite'),
    needs: 'world.reserve',
  },
  'post refused': { steps: fault.once('world.post', 'refused for good', 'this composite'), needs: 'world.post' },
};

/** The index of the child under test in its composite, by the script's `position`. */
const CHILD_INDEXES = { any: 0, first: 0, middle: 1, last: 2 } as const;

/** One wait is split into at most so many advances of the clock. */
const MAX_ADVANCES = 500;

/**
 * Without added timers, every wait ends at least this share of a TTL before or after a deadline. `runs/authors/change-vectors/steps.ts`
 * makes the waits so: one of 0.6 TTL ends 0.4 before the deadline, and a second one 0.2 after it.
 */
const MARGIN_IN_TTLS = 0.2;

/** In real time, a timer of a sink that passes the suite may be this late. `RETRY_TIMEOUT_FACTOR` is the factor by which a second attempt stretches all times. */
const LATEST_TIMER_MS = paceOf(RETRY_TIMEOUT_FACTOR).slackMs;

/** With a shorter TTL, such a timer could fire after the step that follows a wait, and an unchanged sink could seem to follow a change. */
const TTL_FOR_REAL_WAITS_MS = LATEST_TIMER_MS / MARGIN_IN_TTLS;

/** A sink with a clock of its own that declares no `retryMs` asks the log again at least this often in HOLD (docs/adapter.md). */
const RAREST_REAL_RETRY_MS = 60_000;

/** A child that stays in HOLD is watched for so many of the suite's usual TTLs after the last timer of the drafts, and for two retries at least. */
const WATCHED_HOLD_IN_TTLS = 6;

const ENDED: readonly string[] = ['NEVER_PREPARED', 'REJECTED', 'RELEASED', 'EFFECTUATED'];

const greatestCommonDivisor = (a: number, b: number): number => (b === 0 ? a : greatestCommonDivisor(b, a % b));

const isWait = (step: VectorStep): boolean => step.do === 'advance';

/**
 * Whether the script has a wait after a fault or after the log's return. A draft's child retries during that wait, so the sink has to
 * retry that soon too.
 */
function countsOnRetry({ steps }: Script): boolean {
  const first = steps.findIndex((step) => step.do === 'log back' || step.do === 'fault');
  return first >= 0 && steps.slice(first).some(isWait);
}

export const needsOf = ({ steps }: Script): readonly NeedName[] =>
  steps.flatMap((step): readonly NeedName[] => {
    if (step.do === 'fault') return [FAULTS[step.fault].needs ?? []].flat();
    return step.do === 'crash' ? ['crashes'] : step.do === 'revoke' ? ['revocation'] : [];
  });

export class ScriptRun {
  readonly child: IssuedChild;
  /** The script has waits, and they pass in real time. Its TTL then allows for the latest timer that the suite accepts. */
  readonly waitsInRealTime: boolean;
  private readonly runner: StepRunner;
  private readonly script: Script;
  private readonly timing: Timing;

  constructor(runner: StepRunner, script: Script, timing: Timing) {
    const { trial } = runner;
    this.runner = runner;
    this.script = script;
    this.timing = timing;
    this.waitsInRealTime = !trial.hasVirtualClock && script.steps.some(isWait);
    const wanted = {
      children: script.position === 'any' ? 1 : 3,
      ...(trial.hasVirtualClock && { ttlMs: timing.ttlMs }),
      ...(this.waitsInRealTime && { ttlMs: TTL_FOR_REAL_WAITS_MS }),
    };
    this.child = trial.driver.issue(wanted).children[CHILD_INDEXES[script.position]] as IssuedChild;
    runner.subject = new CaseSubject(runner, this.child);
  }

  /** Throws `NotJudged` if the sink's time cannot be made to pass as the script means it. */
  async run(): Promise<void> {
    const { runner, child, script } = this;
    this.requireFittingTiming();
    await runner.run(send.stage);
    const began = runner.trial.now();
    let plannedMs = 0;
    for (const step of script.steps) {
      await runner.run(this.stepsOf(step));
      if (step.do === 'advance') plannedMs += this.scaled(step.ms);
      const lateMs = runner.trial.now() - began - plannedMs;
      if (!runner.trial.hasVirtualClock && lateMs >= MARGIN_IN_TTLS * child.ttlMs)
        throw new NotReached(
          `the sink has a clock of its own, and the steps took ${lateMs} ms too long for a TTL of ${child.ttlMs} ms`,
        );
      plannedMs += await this.untilPosted();
    }
    await this.wait(script.quietAfterMs);
    const quietSince = runner.trial.now();
    await runner.trial.until(() => this.mayStopWaiting(runner.trial.now() - quietSince));
  }

  /** Throws `NotJudged` if the sink's clock, TTL or retry interval does not fit the script. */
  private requireFittingTiming(): void {
    const { runner, child, script, timing } = this;
    if (timing.addedTimersMs.length > 0 && !(runner.trial.hasVirtualClock && child.ttlMs === timing.ttlMs))
      throw new NotJudged(
        `a draft adds a timer, so the sink needs a virtual clock, and must take a TTL of ${timing.ttlMs} ms`,
      );
    // A draft may limit how long a child stays in HOLD, and the script waits for that limit.
    if (script.waitsForHoldLimit === true && !(runner.trial.hasVirtualClock && child.ttlMs >= timing.ttlMs))
      throw new NotJudged(
        `the limit of a HOLD may be an hour, so the sink needs a virtual clock, and must take a TTL of at least ${timing.ttlMs} ms`,
      );
    if (this.waitsInRealTime && child.ttlMs < TTL_FOR_REAL_WAITS_MS)
      throw new NotJudged(
        `a timer in real time may be ${LATEST_TIMER_MS} ms late, so the sink needs a virtual clock, or must take a TTL of ${TTL_FOR_REAL_WAITS_MS} ms`,
      );
    if (this.rarestRetryMs > child.ttlMs && countsOnRetry(script))
      throw new NotJudged(
        `the sink may retry only every ${this.rarestRetryMs} ms, and its TTL is ${child.ttlMs} ms. It can declare a shorter retryMs`,
      );
  }

  /** The longest pause that the sink may make between two retries. */
  private get rarestRetryMs(): number {
    const { trial } = this.runner;
    return trial.hasVirtualClock ? trial.retryMs : (trial.capabilities.retryMs ?? RAREST_REAL_RETRY_MS);
  }

  private stepsOf(step: VectorStep): CaseSteps {
    switch (step.do) {
      case 'prepare':
        return send.prepare;
      case 'tell':
        return send.tell(step.value);
      case 'decide':
        return log.write(step.value);
      case 'advance':
        return () => this.wait(step.ms);
      case 'crash':
        return sink.restart;
      case 'log away':
        return log.unreachable();
      case 'log back':
        return log.recovers;
      case 'revoke':
        return send.revoke;
      case 'stage another act':
        return send.stageAnotherAct();
      case 'fault':
        return FAULTS[step.fault].steps;
    }
  }

  /** A sink may take another TTL than that of the script. Its waits then shrink or grow with it. */
  private scaled(ms: number): number {
    return Math.round((ms * this.child.ttlMs) / this.timing.ttlMs);
  }

  /**
   * A sink may jump to the end of an advance, and only then start the timer that follows another. So the clock stops at every moment at
   * which a timer of the script can be due.
   */
  private async wait(ms: number): Promise<void> {
    const { trial } = this.runner;
    const waits = this.script.steps.flatMap((step) => (step.do === 'advance' ? [step.ms] : []));
    const unitMs = [this.timing.ttlMs, ...this.timing.addedTimersMs, ...waits].reduce(greatestCommonDivisor);
    const strideMs = unitMs * Math.ceil(ms / unitMs / MAX_ADVANCES);
    for (let passedMs = 0; passedMs < ms; passedMs += strideMs)
      await trial.advance(this.scaled(Math.min(ms, passedMs + strideMs)) - this.scaled(passedMs));
  }

  /** A draft posts at once, and a sink may post in batches. So a post that has begun ends before the next step. Returns the ms that this took. */
  private async untilPosted(): Promise<number> {
    const { trial } = this.runner;
    const began = trial.now();
    const isDone = async (): Promise<boolean> => (await trial.driver.status(this.child)).state !== 'POSTING';
    if (await isDone()) return 0;
    await trial.until(isDone);
    return trial.now() - began;
  }

  /**
   * Whether the final wait, of up to the hour that the contract allows, may end now. A child in HOLD knows no decision, so it has deferred nothing,
   * and an hour of its retries would take long. A child that has ended is not waited for in real time; with a virtual clock, the hour costs nothing.
   */
  private async mayStopWaiting(waitedMs: number): Promise<boolean> {
    const { trial } = this.runner;
    const { state } = await trial.driver.status(this.child);
    const usualTtlMs = trial.driver.time.ttlMs(trial.capabilities, undefined);
    if (state === 'HOLD') return waitedMs >= Math.max(WATCHED_HOLD_IN_TTLS * usualTtlMs, 2 * this.rarestRetryMs);
    const hasEnded = state === 'CANNOT_POST' || (ENDED.includes(state) && !this.runner.isReserved(this.child));
    return hasEnded && !trial.hasVirtualClock;
  }
}
