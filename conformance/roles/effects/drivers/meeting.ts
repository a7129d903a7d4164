/** Prepares the concurrent request that a schedule names, and sends it before, with, during or after the tested action. */
import { preciseTime } from '../../../../io/clock.ts';
import { jobsOf } from '../clock/jobs.ts';
import { actionsBefore, mayQueueJob, undoesAction } from '../file/flows.ts';
import { retryWindowOf } from '../file/lifetimes.ts';
import { CLIENT, callsIn, PROGRAM } from '../history/events.ts';
import { statementAt } from '../history/points.ts';
import type { Arrival } from '../sandbox/callers.ts';
import { together } from './client-faults.ts';
import { orderOf } from './client-order.ts';
import type { Attempt, ClientPool } from './client-pool.ts';
import { isSentByClient } from './concurrent-requests.ts';
import { MeetingPoints } from './meeting-points.ts';
import { isPossible, logInAgain } from './queries.ts';
import type { RunContext } from './run-context.ts';
import type { Session } from './session.ts';
import { awaitRival } from './waiting.ts';

const IDLE_RIVAL =
  'a rival could not begin, as if the program had one worker, one connection or a lock in memory, so races between two of its processes are not seen';

export class Meeting {
  readonly points: MeetingPoints;
  /** Resolves when a request that was sent during a held call has its response. */
  rivalEnded: Promise<unknown> | undefined;
  private readonly context: RunContext;
  private readonly session: Session;
  private readonly clients: ClientPool;
  private readonly tested: Attempt;
  /** The concurrent request, if it could be prepared. For a copy, it is the tested attempt itself. */
  private second: Attempt | undefined;
  private readonly offeredPlaces = new Set<string>();
  /** The rival made no call while the first request was held. */
  private wasRivalIdle = false;

  constructor(session: Session, clients: ClientPool, tested: Attempt) {
    this.context = session.context;
    this.session = session;
    this.clients = clients;
    this.tested = tested;
    this.points = new MeetingPoints(session, tested);
  }

  /** The concurrent request, if it has been sent and the client is not through with it. */
  get unfinished(): Attempt | undefined {
    const { second } = this;
    return second?.began !== undefined && second.ended === undefined ? second : undefined;
  }

  get warnings(): readonly string[] {
    const { met, planned } = this.points;
    const wasSent =
      planned === undefined
        ? this.rivalEnded !== undefined
        : !isSentByClient(planned) || this.second?.began !== undefined;
    return [
      ...(met !== undefined && !wasSent
        ? [`${met.name} was never sent: a step or an action before it was refused`]
        : []),
      ...(this.wasRivalIdle ? [IDLE_RIVAL] : []),
    ];
  }

  /** Takes both requests to where they can be sent. False if the tested one cannot be. */
  async prepare(): Promise<boolean> {
    const { clients, tested } = this;
    const { planned, isBeforeRequest } = this.points;
    const isOfOtherCustomer = planned?.kind === 'other customer';
    const other = await clients.admit(isOfOtherCustomer);
    const isLateOnTheWay = planned?.isLate && actionsBefore(tested.effect, this.context.spec).includes(planned.action);
    if (isLateOnTheWay) return isPossible(clients.reach(clients.first, tested.effect, planned.action));
    if (!(await clients.reach(clients.first, tested.effect))) return false;

    const customer = isOfOtherCustomer ? other : clients.first;
    if (planned === undefined || planned.kind === 'payment' || customer === undefined || isBeforeRequest) return true;
    if (planned.kind === 'copy') this.second = tested;
    else if (planned.kind === 'next' || (await clients.reach(customer, planned.action))) {
      if (planned.isLate) await clients.takeAhead(customer, planned.action, 'late');
      else this.second = clients.newAttempt(customer, planned.action);
    }
    return true;
  }

  /** The fault `time-passes` while the customer waits. A login may expire meanwhile. */
  async letCustomerWait(): Promise<void> {
    const { context, session } = this;
    await context.time?.jump('lets the customer wait', this.longestDelayMs, { afterStep: session.deliveries.tend });
    for (const customer of this.clients.customers)
      await context.faults.within(null, () => isPossible(logInAgain(session, orderOf(customer, this.tested.effect))));
  }

  /** Time passes, so what the first customer holds may expire. The concurrent request comes then, before the tested one. */
  async sendBeforeIfDue(): Promise<void> {
    const { clients, points } = this;
    const { planned } = points;
    if (planned === undefined || !points.isBeforeRequest || !points.isDue('request', 'together')) return;
    const customer = clients.customers[planned.kind === 'other customer' ? 1 : 0];
    await this.letCustomerWait();
    if (customer === undefined || !(await isPossible(clients.reach(customer, planned.action)))) return;
    this.second = clients.newAttempt(customer, planned.action);
    await clients.carryOut(this.second);
  }

  /** Returns whether it has sent both requests. */
  async sendTogetherIfDue(): Promise<boolean> {
    const { clients, tested, second } = this;
    if (!this.points.isDue('request', 'together') || second === undefined || !clients.begin(second)) return false;
    clients.acting = [clients.first, second.customer];
    await together(this.session, [
      [tested, 'do'],
      [second, 'do'],
    ]);
    return true;
  }

  /** Returns whether it has sent the tested request, and the concurrent one before the job of the first could begin. */
  async sendWhilePendingIfDue(): Promise<boolean> {
    const { context, session, tested, points } = this;
    if (!points.isDueWhilePending()) return false;
    context.log.noteInjection('rival', `it sends ${points.met?.name} while the job is pending`);
    await context.races.withWorkerPaused(async () => {
      const outcome = await session.sendOnce(tested, 'do');
      if (outcome !== 'ok' && tested.isPending !== true) return;
      this.goOnToRival();
      this.rivalEnded = this.sendRival()?.catch(() => {});
      await this.rivalEnded;
    });
    return true;
  }

  /** Called before each call of the program. If a rival is due there, the call is held until the promise resolves. */
  holdForRivalIfDue(arrival: Arrival): Promise<void> | undefined {
    const { context, points } = this;
    const { place, label } = arrival;
    if (points.met !== undefined || this.tested.began === undefined) return undefined;
    /** A run that only learns points offers none to a request that could not be prepared. */
    if (context.beside !== undefined && this.second === undefined && !points.planned?.isLate) return undefined;
    /** A retry meets the same rivals as its first try. */
    if (context.faults.injectedCount > 0 && this.offeredPlaces.has(place)) return undefined;
    this.offeredPlaces.add(place);
    if (!points.isDue(place, 'rival', label)) return undefined;
    const run = () => (points.isAfterDelay ? this.runRivalAfterDelay(arrival) : this.runRival(arrival));
    return arrival.worker === undefined ? run() : context.races.racing(run);
  }

  /** After the tested action: finishes a concurrent request that was sent, or sends the one that is to follow. */
  async finishOrFollow(): Promise<void> {
    const { clients, points, second, tested } = this;
    const wasSent = second?.began !== undefined && (second !== tested || points.met !== undefined);
    if (wasSent) return clients.carryOut(second);
    if (!points.isDue('answer', 'followed')) return;
    if (points.isAfterDelay) await this.letCustomerWait();
    if (second === tested) await this.session.sendOnce(tested, 'do');
    if (second !== undefined) await clients.carryOut(second);
    else if (points.planned?.kind === 'payment') this.context.provider.pages.payLate();
  }

  /** A careful client repeats a request only while its key is sure to be remembered. */
  private get longestDelayMs(): number {
    const { planned } = this.points;
    return planned !== undefined && this.points.isRepeat(planned) ? retryWindowOf(this.context.spec) : Infinity;
  }

  /** A job may read past an open transaction, so at a statement time passes both before and after the rival. */
  private async runRivalAfterDelay(arrival: Arrival): Promise<void> {
    const { place, label, isGone } = arrival;
    const { time, spec } = this.context;
    const hasJobs = jobsOf(spec).length > 0 || spec.worker !== undefined;
    const isDelayedTwice = hasJobs && statementAt(place)?.isSql === true;
    const mostMs = isDelayedTwice ? retryWindowOf(spec) / 2 : this.longestDelayMs;
    await time?.hold(label, isGone, mostMs);
    await this.runRival(arrival);
    if (isDelayedTwice) await time?.hold(label, isGone, mostMs);
  }

  /** Runs the rival to its end, or until it seems to wait for the call that is held. */
  private async runRival({ label: heldLabel, worker }: Arrival): Promise<void> {
    const { context, clients } = this;
    this.goOnToRival();
    const sent = this.sendRival();
    if (sent === undefined) return;
    this.rivalEnded = sent.catch(() => {});
    const firstEvent = context.events.length;
    const isOver = await awaitRival(context, this.rivalEnded, this.second?.effect.name);
    /** The rival may have queued a job of its own. */
    if (isOver && worker !== undefined) await context.races.letOtherConsumersGoOn();
    clients.acting = isOver ? [clients.first] : clients.customers;
    const hasCalled = callsIn(context.events.slice(firstEvent)).some(({ from }) => from === PROGRAM);
    this.wasRivalIdle = !isOver && !hasCalled && context.database !== undefined;
    if (!isOver) context.log.note(CLIENT, `lets ${heldLabel} go on, since the second request waits`);
  }

  /** A client that sends the next action, or cancels a pending one, is through with the tested action. */
  private goOnToRival(): void {
    const { tested } = this;
    const { planned } = this.points;
    const cancelsJob =
      tested.isPending === true && planned?.kind === 'own' && undoesAction(planned.action, tested.effect);
    tested.isLeft = planned?.kind === 'next' || (cancelsJob && mayQueueJob(tested.effect, this.context.spec));
    if (tested.outcomes.do === 'ok' || tested.isLeft) tested.ended ??= preciseTime();
  }

  /** Undefined if it cannot be sent. */
  private sendRival(): Promise<unknown> | undefined {
    const { session, clients, second } = this;
    const { deliveries } = session;
    const { met, planned } = this.points;
    if (met?.kind === 'webhook') return deliveries.repeatOpen();
    if (planned?.kind === 'payment') {
      const paid = deliveries.withhold(async () => this.context.provider.pages.payLate());
      return paid.then(() => deliveries.deliverWithheld());
    }
    if (planned?.isLate) {
      clients.acting = clients.customers.slice(-1);
      return deliveries.deliverWithheld();
    }
    if (second === undefined) return undefined;
    const send = () => (clients.begin(second) ? session.sendOnce(second, 'do') : undefined);
    /** The steps of a next action may need what the held call is about to write. Then it cannot be sent yet, which is no fault. */
    return planned?.kind === 'next' ? clients.reach(second.customer, second.effect).then(send) : send();
  }
}
