/**
 * Finds what the program repeats by itself while it is idle. How often a poller runs depends on the machine, so no schedule
 * could name one of its calls, and they get no faults.
 */
import type { CallEvent } from '../history/events.ts';
import { placeOfStatement } from '../history/points.ts';

/** Counts how often each name has come. */
class Repeats {
  private readonly counts = new Map<string, number>();

  /** While the clock jumps, a one-off timer may fire twice, so only a name that has come before is counted then. */
  count(name: string, isClockJumping: boolean): void {
    if (isClockJumping && !this.counts.has(name)) return;
    this.counts.set(name, (this.counts.get(name) ?? 0) + 1);
  }

  get repeated(): readonly string[] {
    return [...this.counts].filter(([, count]) => count > 1).map(([name]) => name);
  }
}

interface Conditions {
  /** No request is open. */
  isIdle(): boolean;
  isClockJumping(): boolean;
}

export class Polls {
  /** The worker is running, and no job can have been queued yet. */
  isLearningRoutine = false;
  private readonly routine: Set<string>;
  private readonly calls = new Repeats();
  private readonly transactions = new Repeats();
  private readonly knownTransactions: readonly string[];
  private readonly conditions: Conditions;

  /** `knownTransactions` has the fingerprints of the polling transactions that an earlier run has found. `routine` is the deployment's. */
  constructor(knownTransactions: readonly string[], routine: Set<string>, conditions: Conditions) {
    this.routine = routine;
    this.knownTransactions = knownTransactions;
    this.conditions = conditions;
  }

  /** Whether the idle program has repeated the call at this place, such as `sql(select …)`. */
  readonly isPolled = (place: string): boolean => this.calls.repeated.includes(place);

  readonly isPoll = ({ isStatement, isRoutine, to, label }: CallEvent): boolean =>
    isRoutine === true || (isStatement === true && this.isPolled(placeOfStatement(to, label)));

  get pollingTransactions(): readonly string[] {
    return [...new Set([...this.knownTransactions, ...this.transactions.repeated])];
  }

  /** What the worker sends during this wait is its routine: how it starts, polls and shows that it is alive. */
  async learningRoutine(wait: () => Promise<unknown>): Promise<void> {
    this.isLearningRoutine = true;
    await wait().finally(() => {
      this.isLearningRoutine = false;
    });
  }

  learnRoutine(placeOrFingerprint: string): void {
    this.routine.add(placeOrFingerprint);
  }

  isRoutine(placeOrFingerprint: string): boolean {
    return this.routine.has(placeOrFingerprint);
  }

  /** Told of each call that an idle program might repeat. */
  noticeCall(place: string): void {
    if (this.conditions.isIdle()) this.calls.count(place, this.conditions.isClockJumping());
  }

  /** Told of each commit, with the fingerprint of its transaction. */
  noticeCommit(fingerprint: string): void {
    if (this.conditions.isIdle()) this.transactions.count(fingerprint, this.conditions.isClockJumping());
  }

  /** The commit of such a transaction is no fault point, so it does not shift the numbers of the other commits. */
  isKnownPoll(fingerprint: string): boolean {
    return this.knownTransactions.includes(fingerprint);
  }
}
