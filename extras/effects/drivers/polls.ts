/**
 * Finds what the program sends by itself, whatever the client does. How often such a call comes depends on the speed of the
 * machine. So no schedule could name one of them, and they get no faults. There are two kinds:
 * - A service's *routine* is what it reads once it is up, and what it keeps writing, before the first request.
 * - A *poll* is any other call or transaction that comes while no request is open, and far more often than there are orders.
 *
 * Every transaction ends with the same COMMIT, so it is known by a *fingerprint*, which is a digest of its statements.
 */

import type { CallEvent } from '../../../conformance/harness/events/events.ts';
import { withoutResponses } from '../../../conformance/harness/stores/transactions.ts';
import { IdleResponses } from './idle-responses.ts';

/** Counts how often each name has come. */
class Repeats {
  private readonly counts = new Map<string, number>();

  count(name: string): void {
    this.counts.set(name, (this.counts.get(name) ?? 0) + 1);
  }

  has(name: string): boolean {
    return this.counts.has(name);
  }

  isRepeated(name: string, moreOftenThan = 1): boolean {
    return (this.counts.get(name) ?? 0) > moreOftenThan;
  }

  repeated(moreOftenThan: number): readonly string[] {
    return [...this.counts.keys()].filter((name) => this.isRepeated(name, moreOftenThan));
  }
}

interface Conditions {
  /** Returns the time on the program's clock, in ms. */
  now(): number;
  /** By how much the harness has moved that clock. Undefined in real time. */
  offset(): number | undefined;
  /** No request is open. */
  isIdle(): boolean;
  /** Whatever the program does at the moment comes from one of its slow timers. */
  isLate(): boolean;
  /** For how many orders the client has sent requests. */
  orderCount(): number;
}

/** Real work may repeat a call this often, as a saga does at each of its steps. */
const MAX_REPEATS_PER_ORDER = 6;

export class Polls {
  /** The services are running, and no job can have been queued yet. */
  isLearningRoutine = false;
  private readonly routine: Set<string>;
  private readonly calls = new Repeats();
  /** Counts only the calls that have come soon after some real work. Their timer is so fast that it may also fire during a request. */
  private readonly quickCalls = new Repeats();
  private readonly transactions = new Repeats();
  private readonly responses: IdleResponses;
  /** When each write first came before the first request. It joins the routine if it comes again at least `leastSpanMs` later. */
  private readonly firstIdleWrites = new Map<string, number>();
  private leastSpanMs = 0;
  /** By place, the clock's offset at its latest call. */
  private readonly offsets = new Map<string, number | undefined>();
  private readonly knownTransactions: readonly string[];
  private readonly conditions: Conditions;

  /**
   * `knownTransactions` has the fingerprints of the polls that an earlier run has found. `routine` belongs to the deployment,
   * and outlives this run.
   */
  constructor(knownTransactions: readonly string[], routine: Set<string>, conditions: Conditions) {
    this.routine = routine;
    this.knownTransactions = knownTransactions;
    this.responses = new IdleResponses(knownTransactions);
    this.conditions = conditions;
  }

  /** Whether the idle program polls by the call at this place, such as `sql(select …)`. */
  readonly isPolled = (place: string): boolean => this.quickCalls.isRepeated(place, this.maxRepeatsOfRealWork);

  /** Whether the idle program has repeated the call at this place, if only on a slow timer. */
  readonly isRepeated = (place: string): boolean => this.calls.isRepeated(place, this.maxRepeatsOfRealWork);

  /** Whether a recorded call is a polling statement, or a part of the worker's routine. */
  readonly isPoll = ({ isStatement, isRoutine, place = '' }: CallEvent): boolean =>
    isRoutine === true || (isStatement === true && this.isPolled(place));

  /** The fingerprints of all polls that are known by now, for later runs. */
  get pollingTransactions(): readonly string[] {
    const repeated = this.transactions.repeated(MAX_REPEATS_PER_ORDER);
    return [...new Set([...this.knownTransactions, ...repeated, ...this.responses.usual])];
  }

  /** What a service sends during this wait is its routine: how it starts, polls and shows that it is alive. */
  async learningRoutine(lengthMs: number, wait: () => Promise<unknown>): Promise<void> {
    this.leastSpanMs = lengthMs / 4;
    this.isLearningRoutine = true;
    await wait().finally(() => {
      this.isLearningRoutine = false;
    });
  }

  learnRoutine(placeOrFingerprint: string): void {
    this.routine.add(withoutResponses(placeOrFingerprint));
  }

  /**
   * Notes a write that came before the first request. A heartbeat goes on through the whole wait, whereas the work on what the setup has left comes
   * in one burst.
   */
  noticeIdleWrite(placeOrFingerprint: string): void {
    const now = this.conditions.now();
    const name = withoutResponses(placeOrFingerprint);
    const firstAt = this.firstIdleWrites.get(name) ?? now;
    this.firstIdleWrites.set(name, firstAt);
    if (now - firstAt >= this.leastSpanMs) this.routine.add(name);
  }

  /**
   * One place may carry both a heartbeat and work, as the only path of JSON-RPC does. The `form`, a digest of the content without ids and numbers,
   * tells them apart.
   */
  noticeIdleForm(place: string, form: string): void {
    this.noticeIdleWrite(`${place} as ${form}`);
  }

  /** A routine of which no form has come again is known by its place alone. */
  isRoutineInForm(place: string, form: string): boolean {
    if (!this.isRoutine(place)) return false;
    const forms = [...this.routine].filter((each) => each.startsWith(`${place} as `));
    return forms.length === 0 || forms.includes(`${place} as ${form}`);
  }

  /** Whether this service of a system sends anything while it is idle. */
  hasRoutine(service: string): boolean {
    return [...this.routine].some((place) => place.startsWith(`${service}>`));
  }

  isRoutine(placeOrFingerprint: string): boolean {
    return this.routine.has(withoutResponses(placeOrFingerprint)) && !this.responses.isUnusual(placeOrFingerprint);
  }

  /** Counts a call that an idle program might repeat. */
  noticeCall(place: string): void {
    if (!this.conditions.isIdle() || !this.hasClockMovedFor(place)) return;
    this.calls.count(place);
    if (!this.conditions.isLate() || this.quickCalls.has(place)) this.quickCalls.count(place);
  }

  /** Counts a commit by the fingerprint of its transaction. */
  noticeCommit(fingerprint: string): void {
    if (!this.conditions.isIdle()) return;
    this.transactions.count(withoutResponses(fingerprint));
    this.responses.count(fingerprint);
  }

  /**
   * Whether an earlier run has found this transaction to be a poll. Its commit is then no fault point, and does not shift the
   * numbers of other commits.
   */
  isKnownPoll(fingerprint: string): boolean {
    return this.knownTransactions.includes(withoutResponses(fingerprint)) && !this.responses.isUnusual(fingerprint);
  }

  /** A saga may send one message any number of times at once, such as the replies to its orchestrator. A poller waits for its timer. */
  private hasClockMovedFor(place: string): boolean {
    const [before, now] = [this.offsets.get(place), this.conditions.offset()];
    this.offsets.set(place, now);
    return now === undefined || now !== before;
  }

  /** How often a call may come without being a poll. A saga sends the same statement at each of its steps, as that for its outbox. */
  private get maxRepeatsOfRealWork(): number {
    return MAX_REPEATS_PER_ORDER * Math.max(1, this.conditions.orderCount());
  }
}
