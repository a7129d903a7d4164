/**
 * Drives one action of an application, the *tested action*. A run has four parts:
 * 1. A customer takes the steps of `given` and the actions that must come first, without faults.
 * 2. The customer sends the tested action. Its request and the program's calls get the faults of the schedule. One such fault is a
 *    concurrent request, which `meeting.ts` sends; it is called a *rival* if it is sent while a call is held.
 * 3. The program gets time for its background work, which may get faults too. Then the file's `clock` passes, if it has one.
 * 4. Late calls arrive, `recover` runs, and the books are read.
 */
import { preciseTime } from '../../io/clock.ts';
import { check, type Violation } from '../check/check.ts';
import { SOON_MS } from '../clock/time.ts';
import type { Action, Effect } from '../file/spec.ts';
import { type CallEvent, CLIENT, callsIn, type WorkerName } from '../history/events.ts';
import type { Snapshot } from '../history/history.ts';
import type { Sighting } from '../history/records.ts';
import { timeOf } from '../history/time.ts';
import { countedEffectsOf, writersOf } from '../history/writers.ts';
import type { Call } from '../provider/request.ts';
import type { Arrival } from '../sandbox/callers.ts';
import type { ClientOf } from './client.ts';
import { faultsAt, injectClientFault, type ServiceFault, type Step } from './client-faults.ts';
import { type Attempt, ClientPool } from './client-pool.ts';
import { mayRepeat } from './concurrent-requests.ts';
import type { ClientHistory, Driver, Recording } from './driver.ts';
import type { Scope } from './fault-points.ts';
import { mayRepairInBackground, needsIdleReading, takeIdleReading } from './idle-reading.ts';
import { Meeting } from './meeting.ts';
import { RecordReader } from './record-reader.ts';
import type { RunContext } from './run-context.ts';
import { Session } from './session.ts';
import { deliverLateCalls, letTimePass, recover } from './settling.ts';

export class ActionDriver implements Driver {
  private readonly context: RunContext;
  private readonly session: Session;
  private readonly records: RecordReader;
  private readonly clients: ClientPool;
  private readonly tested: Attempt;
  private readonly meeting: Meeting;
  /** The readings of the books, except for the one at the start, which `records` keeps. */
  private readonly snapshots: Snapshot[] = [];
  private clientFault: ServiceFault | null = null;
  private spared: Recording['spared'];

  constructor(context: RunContext, clientOf: ClientOf, action: Action) {
    this.context = context;
    this.session = new Session(context, clientOf, () => this.recordedWithReading());
    this.records = new RecordReader(this.session);
    this.clients = new ClientPool(this.session, this.records);
    this.tested = this.clients.newAttempt(this.clients.first, action);
    this.meeting = new Meeting(this.session, this.clients, this.tested);
  }

  subjectOf(call: Call, worker?: WorkerName): string {
    return this.clients.subjectOf(call, worker !== undefined);
  }

  sight(record: Effect): Promise<Sighting['values']> {
    return this.records.sight(record, this.clients.customers);
  }

  meet(arrival: Arrival): Promise<void> | undefined {
    return this.clientFault === null ? this.meeting.holdForRivalIfDue(arrival) : undefined;
  }

  async run(): Promise<Recording> {
    const { context, clients, tested, meeting } = this;
    await this.session.process.ensureRunning();
    /** Such an action is refused once the job that it cancels is done, so the worker must not begin that job. */
    const cancelsPendingJob = context.earlyActions.includes(tested.effect.name);
    const scope = await (cancelsPendingJob
      ? context.races.withWorkerPaused(() => this.prepareAndSend())
      : this.prepareAndSend());
    await context.faults.within(scope, async () => {
      await clients.letBuyersReturn();
      await this.watchBackgroundWork();
      if (context.time !== undefined) await this.runClockOut();
    });
    await deliverLateCalls(context);
    if (context.time === undefined) await this.awaitRepair();
    await recover(context);
    this.snapshots.push(await this.snapshot('end'));
    await context.tracer?.look();
    const outcomes = clients.attempts.map((attempt) => attempt.outcomes);
    return {
      ...this.recorded(),
      ending: JSON.stringify([context.incarnation, meeting.points.met?.name, outcomes]),
      warnings: [...meeting.warnings, ...this.unkeptPromises()],
      isDone: tested.outcomes.do === 'ok',
      spared: this.spared,
    };
  }

  /** Returns the scope of the tested action's faults; null if it could not be sent. */
  private async prepareAndSend(): Promise<Scope | null> {
    if (!(await this.meeting.prepare())) return null;
    const scope = { name: this.tested.effect.name };
    await this.context.faults.within(scope, () => this.sendTestedAction());
    return scope;
  }

  private async sendTestedAction(): Promise<void> {
    const { context, session, clients, tested, meeting } = this;
    const { spec, time, provider } = context;
    const hasEarlierRequests = tested.effect.after.length + spec.given.length > 0;
    /** `at` makes this place a point for the fault `time-passes`, and says whether the schedule has that fault here. */
    const isPauseDue = hasEarlierRequests && time?.at('request', ['a pause'], tested.effect);
    if (isPauseDue) await meeting.letCustomerWait();
    await meeting.sendBeforeIfDue();
    if (!clients.begin(tested)) return;

    const step: Step = {
      session,
      order: tested,
      verb: 'do',
      first: 'do',
      undo: clients.overtaking(tested),
      isIntact: () => this.isIntact(),
    };
    const faults = faultsAt(step).filter((fault) => fault !== 'repeat' || mayRepeat(tested.effect, spec));
    this.clientFault = context.faultAt('request', faults) ?? null;
    /**
     * The first try leaves in one of four ways: with a fault of the client, with a concurrent request, just before one, or
     * alone.
     */
    if (this.clientFault !== null) await injectClientFault(this.clientFault, step);
    else if (!(await meeting.sendTogetherIfDue()) && !(await meeting.sendWhilePendingIfDue()))
      await session.sendOnce(tested, 'do');
    await meeting.rivalEnded;
    /** The client now retries until the outcome is clear, and the webhooks are delivered. */
    await clients.carryOut(tested);
    /** A rival may also have met the handler of a webhook. */
    await meeting.rivalEnded;

    if (provider.pages.isSlow) {
      await meeting.letCustomerWait();
      provider.pages.payLate();
    }
    await meeting.finishOrFollow();
    session.deliveries.repeatEarlier();
  }

  /**
   * Waits for what a worker, or the server itself, does after the last response. Those calls become fault points too. But if a
   * server without a worker makes no effect then, they are only its housekeeping, and are marked as `spared`.
   */
  private async watchBackgroundWork(): Promise<void> {
    const { context } = this;
    const { points } = context.faults.injector;
    const [firstPoint, respondedAt] = [points.length, preciseTime()];
    if (needsIdleReading(context)) {
      await this.awaitBackgroundWork(0);
      const read = (moment: Snapshot['moment']) => this.snapshot(moment);
      /** This is asked again, since the fault `time-passes` may have been injected during the wait. */
      if (needsIdleReading(context))
        this.snapshots.push(...(await takeIdleReading(this.session, read, () => this.recorded())));
    }
    await this.awaitBackgroundWork(SOON_MS);
    if (context.spec.worker === undefined && !this.hasMadeEffectSince(respondedAt))
      this.spared = [firstPoint, context.time === undefined ? Infinity : points.length];
  }

  /** Whether a call has changed something at a provider after that time, or all writes to some book came after it. */
  private hasMadeEffectSince(time: number): boolean {
    const { spec, events, polls, faults } = this.context;
    const isLater = (call: CallEvent) => timeOf(call) > time;
    const isAfterPreparation = (call: CallEvent) => timeOf(call) > faults.firstTriedAt;
    const books = countedEffectsOf(spec).filter(({ at }) => at === undefined);
    const writesByBook = books.map((book) => writersOf(book, events, polls.isPoll).filter(isAfterPreparation));
    const hasChangedProvider = callsIn(events).some((call) => isLater(call) && call.changes.length > 0);
    return hasChangedProvider || writesByBook.some((writes) => writes.length > 0 && writes.every(isLater));
  }

  /**
   * Waits for webhooks, the worker and the server. A rival may be sent during this wait; it is then finished, and the wait
   * repeated.
   */
  private async awaitBackgroundWork(leastMs: number): Promise<void> {
    const { context, session, clients, meeting } = this;
    do {
      if (meeting.unfinished !== undefined) {
        await clients.carryOut(meeting.unfinished);
        /** The rival may have been the checkout of another buyer. */
        await clients.letBuyersReturn();
      }
      clients.acting = clients.customers;
      await session.deliveries.drain();
      await session.awaitWorker();
      /** Without a clock, the wait for a worker has already lasted until the program was idle. */
      const isKnownToBeIdle = context.spec.worker !== undefined && context.time === undefined;
      await (context.isHurried || isKnownToBeIdle
        ? session.process.ensureRunning()
        : session.process.awaitIdle(leastMs));
      await meeting.rivalEnded;
    } while (meeting.unfinished !== undefined);
  }

  /** Lets the file's `clock` pass. A hold may expire then, so a snapshot first shows whether it was there. */
  private async runClockOut(): Promise<void> {
    const { context, session } = this;
    const { time, faults } = context;
    const hasHolds = this.clients.attempts.some(({ effect }) => [...effect.claims.values()].includes('held'));
    if (hasHolds) this.snapshots.push(await faults.within(null, () => this.snapshot('before-clock')));
    /** The fault `time-passes` may kill the server after its response, and keep it down. No call is open that must be hung up. */
    if (context.target !== undefined && time?.at('answer', ['downtime'], this.tested.effect)) {
      await time.crash(() => {});
      await session.process.ensureRunning();
    }
    if (context.isHurried && (await faults.within(null, () => this.violationsNow())).length === 0) return;
    await letTimePass(context, session.deliveries.tend);
    await faults.within(null, () => this.awaitBackgroundWork(SOON_MS));
  }

  /**
   * A server that works in the background may be slow, or take up its work only after a pause. So it gets `limits.repairMs` to
   * repair what the checker finds. A second effect (SAGA-DOUBLE) is not waited for.
   */
  private async awaitRepair(): Promise<void> {
    const { context } = this;
    const { repairMs } = context.spec.limits;
    if (context.spec.worker !== undefined) return this.session.awaitWorker();
    /** A hurried run has skipped the usual wait for an idle server. If it has a violation, it makes up for that wait once. */
    if (!mayRepairInBackground(context) && !context.isHurried) return;
    const deadline = preciseTime() + repairMs;
    while ((await this.violationsNow()).some(({ rule }) => rule !== 'SAGA-DOUBLE')) {
      if (preciseTime() > deadline)
        return context.log.note(CLIENT, `waits ${repairMs} ms (limits.repairMs) for a repair`);
      await this.session.process.awaitIdle();
      await deliverLateCalls(context);
      if (context.isHurried) return;
    }
  }

  /** Whether the books still have all that was acknowledged. */
  private async isIntact(): Promise<boolean> {
    const violations = await this.context.faults.within(null, () => this.violationsNow());
    return !violations.some(({ rule }) => rule === 'EFFECT-ACK');
  }

  /** What the checker would find if the run ended here. It only decides how the run goes on. */
  private async violationsNow(): Promise<readonly Violation[]> {
    return check(this.context.spec, this.context.history(await this.recordedWithReading())).violations;
  }

  private async recordedWithReading(): Promise<ClientHistory> {
    const end = await this.snapshot('end');
    const soFar = this.recorded();
    return { ...soFar, snapshots: [...soFar.snapshots, end] };
  }

  private snapshot(moment: Snapshot['moment']): Promise<Snapshot> {
    return this.records.snapshot(moment, this.clients.customers);
  }

  private recorded(): ClientHistory {
    const { orders, operations } = this.clients;
    const snapshots = [this.records.start ?? [], this.snapshots].flat();
    return { orders, operations, snapshots, clientFault: this.clientFault };
  }

  /** After a pause a program may accept a request and then decline it, so this is only a warning. */
  private unkeptPromises(): readonly string[] {
    const { spec, time, events } = this.context;
    const { effect: action, isPending } = this.tested;
    if (time?.wait !== 'a pause' || isPending !== true) return [];
    const wasCalled = (name: string) => callsIn(events).some(({ effect }) => effect === name);
    return spec.effects
      .filter(({ name }) => action.claims.has(name) && !wasCalled(name))
      .map(
        ({ name }) =>
          `after a pause ${action.name} stayed pending, and no call for ${name} came: if its answer is a promise, remove "pending"`,
      );
  }
}
