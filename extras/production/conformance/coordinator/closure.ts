/**
 * Checks that a coordinator does in time what is due for a composite, by the bounds under "Time" in docs/extras/production/coordinator-contract.md. The
 * schedule's runner (run-schedule.ts) calls `checkBounds` whenever the coordinator is idle, `expectsNothingMore` to see whether it can stop waiting, and
 * `checkAtEnd` at the end. Some findings fail the trial directly, and others are observations (`composite.say`) for the monitors.
 *
 * The observation `bound.passed` says that the time for the votes (`T_collect`) or for driving a COMMIT (`T_close`) is over. `run.ended` says which of the
 * Internet-Draft's assumptions (A4 to A7) have held. A4 fails if a required child cannot post after COMMIT.
 */
import { type Reason, reason } from '../../../../properties/results/reasons/index.ts';
import type { CoordinatorNetwork } from './network.ts';
import { whyOverdue } from './overdue.ts';
import { RECEIPT_RETENTION_MS } from './scenario.ts';
import type { SimulatedChild, SimulatedComposite } from './simulated-composite.ts';
import type { CoordinatorTrial } from './trial.ts';

/** A composite without a fault must be EFFECTUATED within this time. */
export const FAULT_FREE_LIMIT_MS = 10_000;
const AFTER_DEADLINE_MS = 5_000;

export class ClosureChecker {
  /** When the coordinator was last started. */
  upSince: number;
  /** A receipt has waited for an optional child. The schedule goes on, so that the monitors see whether it ever comes. */
  private waitedForOptional: readonly [saw: string, why: Reason] | undefined;
  private readonly trial: CoordinatorTrial;
  private readonly network: CoordinatorNetwork;

  constructor(trial: CoordinatorTrial, network: CoordinatorNetwork) {
    this.trial = trial;
    this.network = network;
    this.upSince = trial.now();
  }

  /** The time by which the coordinator must have tried ABORT if a vote is missing. */
  abortDueAt({ given, givenAt = 0 }: SimulatedComposite): number {
    return Math.max(given.deadlineAt, givenAt, this.upSince) + AFTER_DEADLINE_MS;
  }

  /** False once the composite has ended so long ago that the coordinator may have dropped its receipt. */
  mustKeepReceipt(composite: SimulatedComposite): boolean {
    return this.sinceEnd(composite) <= RECEIPT_RETENTION_MS;
  }

  private sinceEnd({ endedAt }: SimulatedComposite): number {
    return endedAt === undefined ? 0 : this.trial.now() - endedAt;
  }

  /** `isAlone` is true if the coordinator has no other composite in this schedule. */
  checkBounds(composite: SimulatedComposite, isAlone: boolean): void {
    const { seen, log, state, givenAt = 0 } = composite;
    const now = this.trial.now();
    const isLate = log === 'EMPTY' && !seen.cas && !seen.logFault && now >= this.abortDueAt(composite);
    if (isLate && composite.preparing.some(({ vote }) => vote !== 'in time'))
      composite.say('engine', { type: 'bound.passed', bound: 'T_collect' });
    if (now !== givenAt + FAULT_FREE_LIMIT_MS || state === 'EFFECTUATED') return;
    const { required, posted, children } = composite;
    const isWilling = required.every(({ spec }) => spec.refuses === undefined && spec.cannotPost !== true);
    if (!isWilling || seen.fault || seen.crash || seen.deadline || composite.isRevoked) return;
    const saw = `nothing has failed for the required children of composite ${composite.spec.n}, and after 10 s its receipt says ${state ?? 'nothing'}`;
    if (posted.length === required.length && required.length < children.length)
      this.waitedForOptional ??= [saw, reason('coordinator/waits-for-optional', {})];
    else
      this.trial.fail(
        isAlone ? 'CONTRACT-PROGRESS' : 'CEF-PRE-19',
        saw,
        composite.blameOtherCompositesOr(this.whySlow(composite)),
        true,
      );
  }

  private whySlow(composite: SimulatedComposite): Reason {
    const others = this.network.open.filter((call) => call.composite !== composite);
    const [open] = others;
    if (open !== undefined)
      return reason(
        others.length > 2 ? 'coordinator/behind-many-calls' : 'coordinator/behind-a-call',
        { open: others.length, method: open.method },
        open.exchange.events,
      );
    if (this.network.outages.size > 0) return reason('coordinator/behind-failures', {});
    return composite.history.reason('coordinator/slow', { owed: composite.lastCallText });
  }

  /**
   * Whether nothing more is to be expected after `minutes` idle minutes. This only shortens the wait, so it must be false while `checkAtEnd` would find
   * anything overdue.
   */
  expectsNothingMore(composite: SimulatedComposite, minutes: number): boolean {
    const { state, posted, seen } = composite;
    if (
      state === undefined ||
      composite.childrenAwaitingDecision.length > 0 ||
      composite.duePostOnlyChild !== undefined
    )
      return false;
    if (!this.network.hasNoPendingCall(composite)) return false;
    if (state === 'EFFECTUATED') return composite.optional.every((child) => composite.hasReceivedCommit(child));
    if (state === 'COMPENSATING') return this.trial.capabilities.compensation !== true;
    if (state !== 'UNKNOWN') return state === 'ABORTED' || state === 'STALLED' || state === 'CONTAINED';
    /** A further attempt at a compensation is optional. But one that has begun must end, and may need several rounds of the coordinator's timer. */
    const isAnswered = ({ attempts, highestAttempt: issued, spec }: SimulatedChild) =>
      attempts.has(issued) && (spec.keeps !== 1 || minutes > 2);
    const isRefused = ({ attempts }: SimulatedChild) => ![...attempts.values()].includes('EFFECTUATED');
    return seen.alert && posted.every(isAnswered) && posted.some(isRefused) && minutes > 0;
  }

  checkAtEnd(composite: SimulatedComposite): void {
    const { state, posted } = composite;
    const { trial } = this;
    const overdue = (clause: string, saw: string) => trial.fail(clause, saw, whyOverdue(composite), true);
    const A4 = !composite.required.some(({ end }) => end === 'unable') || composite.log !== 'COMMIT';
    if (composite.log === 'COMMIT') composite.say('engine', { type: 'bound.passed', bound: 'T_close' });
    const assumptions = { A4, A5: true, A6: true, A7: true };
    composite.say('engine', { type: 'run.ended', quiet: true, assumptions, coordinator: 'up' });
    if (state === undefined) {
      if (this.mustKeepReceipt(composite))
        overdue('CEF-COO-22', 'in the end it has no receipt for a composite that it has accepted');
      return;
    }
    /** No monitor watches the composites of a crowd, so their end is checked here. */
    if (composite.isOfCrowd && !this.expectsNothingMore(composite, 0))
      overdue('CEF-COO-22', `composite ${composite.spec.n} has not ended: its receipt says ${state}`);
    for (const child of state === 'EFFECTUATED' ? composite.optional : []) this.checkOptional(composite, child);
    if (composite.duePostOnlyChild !== undefined)
      overdue('CEF-COO-10', `${composite.duePostOnlyChild.name} was not driven to an answer`);
    if (!composite.isSplit || trial.capabilities.compensation !== true) return;
    const uncovered = posted.find(({ attempts }) => attempts.size === 0);
    if (uncovered !== undefined) overdue('CEF-CMP-06', `${uncovered.name} has posted, and got no C'`);
    else if (state !== 'UNKNOWN' && state !== 'CONTAINED')
      overdue('CEF-CMP-09', `every C' was answered, and in the end its receipt says ${state}`);
  }

  private checkOptional(composite: SimulatedComposite, child: SimulatedChild): void {
    if (composite.hasReceivedCommit(child)) return;
    this.trial.fail('CEF-JOIN-03', `no commit has reached the optional ${child.name}`, whyOverdue(composite), true);
  }

  /** The runner calls this after the schedule, however that has ended. */
  reportDeferredFailure(): void {
    if (this.waitedForOptional !== undefined) this.trial.fail('CEF-JOIN-08', ...this.waitedForOptional, true);
  }
}
