/**
 * Waits for the ends of sagas by polling `saga.result`, and restarts the orchestrator after each kill. In real time it sleeps between polls. With a
 * virtual clock it advances that clock to the orchestrator's next timer. It gives a saga up that is past its deadline, has gone silent, or waits in
 * vain, and reports the rule that this breaks. `trial.incarnations.ask` sends a request to the orchestrator's current process.
 */

import { preciseTime, sleep } from '../../../conformance/io/clock.ts';
import { CouldNotRun, NotJudged, UnansweredCall } from '../../../conformance/io/could-not-run.ts';
import { clearTimeout, setTimeout } from '../../../conformance/io/timers.ts';
import { reason } from '../../../properties/results/reasons/index.ts';
import { DEADLINE_GRACE_MS } from './call-rules.ts';
import { DEFAULT_LATE_BY, MAX_LATE_REQUEST_MS } from './effects.ts';
import { LONGEST_PAUSE_MS } from './ends.ts';
import { diagnoseChangedEnd, diagnoseMissedDeadline, diagnoseStall } from './reasons/ends.ts';
import type { ReportedEnd, Saga } from './saga.ts';
import type { SagaCaseScenario } from './scenario.ts';
import type { SagaTrial } from './trial.ts';

/** In real time, an orchestrator that has made no call for this share of the response timeout has stopped. */
const QUIET = 1 / 6;
/** The real ms from a saga's call to the next poll of its result, and the most between two polls. */
const [ASK_AFTER_MS, ASK_AT_LATEST_MS] = [3, 100];
const START_AGAIN_MS = 500;
/** After this many more GETs than a late request needs, time jumps ahead, or a generated schedule ends. */
const FURTHER_POLLS = 8;
/** In real time, a generated schedule waits only for a deadline that is no further away than this. */
const NEAR_MS = 3_000;
/**
 * Limits the calls of one saga. An orchestrator that calls without end is never silent and keeps the virtual clock from moving, and its deadline may
 * be months away.
 */
const MAX_CALLS = { afterFailure: 1_000, otherwise: 50_000 } as const;

export interface SagaPollerOptions {
  readonly trial: SagaTrial;
  readonly scenario: SagaCaseScenario;
  /** A generated schedule ends at its first violation. */
  readonly isGenerated: boolean;
  readonly ended: (saga: Saga, outcome: ReportedEnd) => void;
}

interface Awaited {
  /** The real time from which the next poll is due. */
  askFrom: number;
  askedAt: number;
  asking: Promise<void> | undefined;
  /** The number of the saga's calls at the last poll. */
  calls: number;
  /** The number of its calls when it was first polled after a restart and a long silence. A later call shows that it resumed only when asked. */
  callsUnasked?: number;
  /** The count of POSTs, changes of effects and kills, with the time and the number of calls at which that count last rose. */
  progress: { readonly count: number; readonly at: number; readonly calls: number };
}

export class SagaPoller {
  private readonly options: SagaPollerOptions;
  private readonly trial: SagaTrial;
  private readonly awaited = new Map<Saga, Awaited>();
  private readonly polls: number;
  private wake: (() => void) | undefined;
  private error: unknown;
  /** When the orchestrator's earliest virtual timer is due. */
  private nextTimerAt: number | undefined;
  private idleRounds = 0;
  private startedAgainAt = 0;

  constructor(options: SagaPollerOptions) {
    this.options = options;
    this.trial = options.trial;
    this.polls = (options.scenario.lateBy ?? DEFAULT_LATE_BY).reads + FURTHER_POLLS;
    this.trial.onCallServed = (saga) => {
      const awaited = this.awaited.get(saga);
      if (awaited !== undefined)
        awaited.askFrom = Math.min(preciseTime() + ASK_AFTER_MS, awaited.askedAt + ASK_AT_LATEST_MS);
      this.wake?.();
    };
  }

  /** Polls until each of these sagas has reported an end, or is given up. */
  async untilSagasEnd(sagas: readonly Saga[]): Promise<void> {
    const { trial, awaited } = this;
    const { scenario, isGenerated } = this.options;
    trial.lastCall = trial.now();
    this.startedAgainAt = trial.now();
    for (const saga of sagas.filter(({ isAbandoned: isGivenUp }) => !isGivenUp)) {
      const progress = { count: -1, at: 0, calls: 0 };
      awaited.set(saga, { askFrom: 0, askedAt: 0, asking: undefined, calls: -1, progress });
    }
    for (let ms = 0; awaited.size > 0;) {
      if (trial.isDown) ms = 0;
      await trial.ensureUp();
      if (trial.hasVirtualClock) await this.advance(ms);
      if (preciseTime() >= (trial.killDueAt ?? Number.POSITIVE_INFINITY)) trial.kill();
      if (trial.isDown) continue;
      if (scenario.startsAgain === 'always' && trial.now() - this.startedAgainAt >= START_AGAIN_MS) {
        this.startedAgainAt = trial.now();
        for (const saga of [...awaited.keys()]) await trial.startSaga(saga);
      }
      for (const [saga, each] of awaited) if (this.isDue(saga, each)) each.asking = this.ask(saga, each);
      if (trial.hasVirtualClock) await Promise.all([...awaited.values()].map(({ asking }) => asking));
      if (this.error !== undefined) throw this.error;
      if (trial.isDown) continue;
      const { hasFailed } = trial;
      for (const [saga, each] of awaited)
        if (hasFailed && isGenerated) this.giveUp(saga, false);
        else this.giveUpIfStuck(saga, each, isGenerated || hasFailed);
      if (awaited.size === 0) break;
      if (trial.hasVirtualClock) ms = this.nextAdvanceMs();
      else await this.sleepUntilDue();
    }
    trial.killDueAt = undefined;
  }

  /** Lets this much time pass, in which the orchestrator does what is due. */
  async letTimePass(ms: number): Promise<void> {
    await this.trial.ensureUp();
    await (this.trial.hasVirtualClock ? this.advance(ms) : sleep(ms));
  }

  /** Gives an orchestrator that has ended its sagas the time to make a further call, which would be a violation. */
  async watchForExtraCalls(realMs: number): Promise<void> {
    const { trial } = this;
    await this.letTimePass(trial.hasVirtualClock ? 0 : realMs);
    if (trial.hasVirtualClock && this.nextTimerAt !== undefined && this.nextTimerAt - trial.now() <= LONGEST_PAUSE_MS)
      await this.letTimePass(Math.max(0, this.nextTimerAt - trial.now()));
  }

  // ---- polls --------------------------------------------------------------------------------------------------------

  /** Says whether to poll a saga now. After a kill the poll may be put off, to see whether the orchestrator resumes the saga by itself. */
  private isDue(saga: Saga, each: Awaited): boolean {
    const { trial } = this;
    if (each.asking !== undefined || trial.isDown) return false;
    const isOverdue = this.isSilent || this.isLate(saga);
    if (saga.isInterruptedByKill && (trial.hasVirtualClock || this.options.scenario.isUnasked === true)) {
      const mayCall = !trial.hasVirtualClock || this.nextTimerAt !== undefined;
      if (mayCall && !isOverdue && trial.now() < saga.deadline) return false;
      if (trial.now() < saga.deadline) each.callsUnasked ??= saga.ledger.calls;
      trial.lastCall = trial.now();
      saga.isInterruptedByKill = false;
      return true;
    }
    if (!trial.hasVirtualClock) return preciseTime() >= each.askFrom;
    return this.awaited.size <= 3 || each.calls !== saga.ledger.calls || isOverdue || trial.now() >= saga.deadline;
  }

  private async ask(saga: Saga, each: Awaited): Promise<void> {
    const { trial } = this;
    const since = preciseTime();
    each.askedAt = since;
    each.calls = saga.ledger.calls;
    try {
      const answer = await trial.incarnations.ask('saga.result', { saga: saga.id });
      if (this.awaited.get(saga) !== each || answer.kind === 'crashed') return;
      if (answer.kind === 'error') {
        const clause = saga.outcome === undefined ? 'SAGA-26' : saga.clauseIfEndChanges;
        if (saga.ledger.kills > 0 || saga.outcome !== undefined)
          saga.reportViolation(
            clause,
            `it has lost the saga, and answers saga.result with an error: ${answer.message}`,
            reason('saga/lost', { sagas: trial.sagas.length }),
          );
        throw new CouldNotRun('adapter', `saga.result failed: ${answer.message}`);
      }
      const { state, open = [] } = answer.result;
      if (state === 'running') {
        const quietFor = trial.hasVirtualClock ? 0 : (trial.now() - trial.lastCall) / 2;
        const wait = each.calls === saga.ledger.calls ? Math.max(quietFor, this.awaited.size) : 0;
        each.askFrom = preciseTime() + Math.min(ASK_AT_LATEST_MS, ASK_AFTER_MS + wait);
        return;
      }
      this.leave(saga);
      this.options.ended(saga, { state, open, at: trial.now() });
    } catch (error) {
      /** A request that the orchestrator keeps open beyond the timeout is a long poll, and is made again. */
      const isKeptOpen =
        error instanceof UnansweredCall && preciseTime() - since >= trial.options.responseTimeoutMs - 1;
      if ((!isKeptOpen || trial.hasVirtualClock) && this.awaited.get(saga) === each) this.error ??= error;
    } finally {
      each.asking = undefined;
      this.wake?.();
    }
  }

  private leave(saga: Saga): void {
    if (saga.ledger.calls > (this.awaited.get(saga)?.callsUnasked ?? Number.POSITIVE_INFINITY))
      saga.reportViolation(
        'SAGA-26',
        'after a restart it calls nothing until it is asked for the saga',
        diagnoseStall(saga, this.trial.sagas, true),
      );
    this.awaited.delete(saga);
  }

  // ---- giving up ----------------------------------------------------------------------------------------------------

  /** Gives a saga up if it is stuck. With `isImpatient`, a saga that waits in vain is not followed in real time to a deadline that is far away. */
  private giveUpIfStuck(saga: Saga, each: Awaited, isImpatient: boolean): void {
    const { trial } = this;
    const { ledger } = saga;
    const count = saga.posts + saga.effects.changes + trial.killCount;
    if (count !== each.progress.count) {
      each.progress = { count, at: trial.now(), calls: ledger.calls };
      this.idleRounds = 0;
    }
    if (this.isLate(saga)) {
      saga.reportViolation(
        'SAGA-71',
        'it goes on after its deadline, and hands nothing to a person',
        diagnoseStall(saga, trial.sagas) ?? diagnoseMissedDeadline(saga.history),
      );
      this.giveUp(saga, false);
    } else if (ledger.calls > MAX_CALLS[trial.hasFailed ? 'afterFailure' : 'otherwise']) {
      if (!trial.hasFailed) throw new NotJudged(`it has made ${MAX_CALLS.otherwise} calls for one saga, and goes on`);
      this.giveUp(saga, false);
    } else if (this.isSilent) {
      if (saga.outcome !== undefined)
        saga.reportViolation(
          saga.clauseIfEndChanges,
          `it had ended as ${saga.outcome.state}, and runs again`,
          diagnoseChangedEnd(saga),
        );
      this.giveUp(saga, true);
    } else if (!trial.hasVirtualClock && isImpatient && saga.deadline - trial.now() > NEAR_MS * trial.timeoutFactor) {
      const [idleMs, polls] = [trial.now() - each.progress.at, ledger.calls - each.progress.calls];
      const hasAsked = polls >= this.polls || (polls > 0 && idleMs > MAX_LATE_REQUEST_MS * trial.timeoutFactor);
      if (ledger.waitsInVain && hasAsked) this.giveUp(saga, false);
      else if (polls > 10 * this.polls && idleMs > this.quietMs) this.giveUp(saga, true);
    }
  }

  /** `hasStopped` means that the orchestrator will do nothing more about the saga, so the liveness monitor may decide. */
  private giveUp(saga: Saga, hasStopped: boolean): void {
    saga.isAbandoned = true;
    this.leave(saga);
    if (hasStopped) saga.witness.endTrace(true);
  }

  /** Says whether a saga is past its deadline. In real time the orchestrator first gets the time to resume its sagas, and to respond. */
  private isLate({ deadline, outcome }: Saga): boolean {
    const { trial } = this;
    if (outcome !== undefined) return false;
    if (trial.hasVirtualClock) return trial.now() >= deadline + DEADLINE_GRACE_MS;
    if (trial.restartedAt !== undefined && trial.now() < trial.restartedAt + this.quietMs) return false;
    return trial.now() > deadline + 2 * DEADLINE_GRACE_MS * trial.timeoutFactor;
  }

  private get isSilent(): boolean {
    return this.trial.openCalls.size === 0 && this.trial.now() - this.trial.lastCall > this.quietMs;
  }

  private get quietMs(): number {
    const { options, timeoutFactor, hasVirtualClock } = this.trial;
    if (!hasVirtualClock) return options.responseTimeoutMs * QUIET * timeoutFactor;
    const pauses = [...this.awaited.keys()].map(({ ledger }) => ledger.longestPauseMs);
    return Math.max(LONGEST_PAUSE_MS, ...pauses) + DEADLINE_GRACE_MS;
  }

  // ---- time ---------------------------------------------------------------------------------------------------------

  /** In real time, sleeps until something happens or is due. */
  private async sleepUntilDue(): Promise<void> {
    const idle = [...this.awaited].filter(
      ([{ isInterruptedByKill: isCutOff }, { asking }]) => asking === undefined && !isCutOff,
    );
    const due = Math.min(this.trial.killDueAt ?? Number.POSITIVE_INFINITY, ...idle.map(([, { askFrom }]) => askFrom));
    await new Promise<void>((resolve) => {
      const timer = setTimeout(resolve, Math.max(1, Math.min(due - preciseTime(), ASK_AT_LATEST_MS / 4)));
      this.wake = () => {
        clearTimeout(timer);
        resolve();
      };
    });
  }

  /** Returns how far the virtual clock moves next: to the earliest timer, or further if the orchestrator has long polled without progress. */
  private nextAdvanceMs(): number {
    const { trial, awaited } = this;
    if (trial.openCalls.size > 0) return 0;
    const now = trial.now();
    const idleMs = now - Math.max(...[...awaited.values()].map(({ progress }) => progress.at));
    const toSilence = trial.lastCall + this.quietMs + 1 - now;
    /** Without a timer, the orchestrator may still have work that a poll has started. */
    const toTimer =
      this.nextTimerAt === undefined ? Math.min(toSilence, idleMs + 1) : Math.min(toSilence, this.nextTimerAt - now);
    const limits = [...awaited.keys()].flatMap(({ deadline }) => [deadline + 1, deadline + DEADLINE_GRACE_MS]);
    const toLimit = Math.min(...limits.filter((at) => at > now)) - now;
    const wanted = ++this.idleRounds > this.polls ? Math.max(toTimer, 3 * idleMs) : toTimer;
    return Math.max(1, Math.ceil(Math.min(wanted, toLimit)));
  }

  private async advance(ms: number): Promise<void> {
    const { trial } = this;
    const { host } = trial;
    const held = [...trial.openCalls];
    const { killCount: killsBefore } = trial;
    if (trial.isDown) return;
    host.virtualNow += ms;
    const answer = await trial.incarnations.ask('clock.advance', { ms });
    if (answer.kind === 'crashed' || trial.killCount !== killsBefore) return;
    if (answer.kind === 'error') {
      trial.reportViolation(
        'CONTRACT-CAPABILITIES',
        `it claims virtualClock, and clock.advance fails: ${answer.message}`,
      );
      throw new CouldNotRun('adapter', `clock.advance failed: ${answer.message}`);
    }
    const { now, next } = answer.result;
    if (now !== host.virtualNow)
      trial.reportViolation('CONTRACT-CLOCK', `its clock is ${now - host.virtualNow} ms off`);
    if (held.some((call) => trial.openCalls.has(call)))
      trial.reportViolation('CONTRACT-CLOCK', 'it answers clock.advance while a call of its own is open');
    this.nextTimerAt = next === undefined ? undefined : trial.now() + next - host.virtualNow;
  }
}
