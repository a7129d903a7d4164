/**
 * Runs the race between the tested action and one concurrent request, which the schedule names. This class prepares that request
 * and sends it. The driver calls it at each moment at which the request could be due, and at most one of these applies:
 *
 * - `sendBeforeIfDue`: after time has passed, and before the tested request.
 * - `sendTogetherIfDue`: at the same moment as the tested request.
 * - `sendWhilePendingIfDue`: after its response, and before the worker begins its job.
 * - `holdForRivalIfDue`: while one of the program's calls is held.
 * - `finishOrSendAfterwards`: after the tested action.
 *
 * In the third and the fourth case, the request is called a *rival*. `concurrent-requests.ts` explains the kinds of requests.
 *
 * `points.planned` is the request that must be prepared. If it has `isLateWebhook`, its action is taken beforehand, and its withheld webhooks are what races.
 * A run with `context.options.preparedRequestName` prepares that request only to collect its fault points. The verb of every action is `do`.
 */

import { actionsBefore, mayQueueJob, undoesAction } from '../../../conformance/harness/effects-file/flows.ts';
import { retryWindowOf } from '../../../conformance/harness/effects-file/lifetimes.ts';
import { type Action, hasWorker } from '../../../conformance/harness/effects-file/spec.ts';
import { preciseTime } from '../../../conformance/io/clock.ts';
import { type Remark, remark } from '../../../properties/results/remarks/index.ts';
import { scheduledJobsOf } from '../clock/jobs.ts';
import { statementAt } from '../history/points.ts';
import type { PendingMessage } from '../messages/message.ts';
import { sendTogether } from './client-faults.ts';
import type { ActionAttempt, ClientPool } from './client-pool.ts';
import { type ConcurrentRequest, isSentByClient } from './concurrent-requests.ts';
import type { Customer } from './customer.ts';
import { WEBHOOK_REQUEST_NAME } from './deliveries.ts';
import { succeedsUnlessSetupFails } from './queries.ts';
import { RacePoints } from './race-points.ts';
import { RivalHold } from './rival-hold.ts';
import type { RunContext } from './run-context.ts';
import type { ClientSession } from './session.ts';

export class ActionRace {
  readonly points: RacePoints;
  /** Resolves when a request that was sent during a held call has its response. */
  rivalEnded: Promise<unknown> | undefined;
  private readonly context: RunContext;
  private readonly session: ClientSession;
  private readonly clients: ClientPool;
  private readonly tested: ActionAttempt;
  /** The concurrent request, if it could be prepared. For a copy, it is the tested attempt itself. */
  private second: ActionAttempt | undefined;
  private isCancelOpen = false;
  private readonly hold = new RivalHold();

  constructor(session: ClientSession, clients: ClientPool, tested: ActionAttempt) {
    this.context = session.context;
    this.session = session;
    this.clients = clients;
    this.tested = tested;
    this.points = new RacePoints(session, tested);
  }

  /** The concurrent request, if it has been sent and the client is not through with it. */
  get unfinishedRequest(): ActionAttempt | undefined {
    const { second } = this;
    return second?.began !== undefined && second.ended === undefined ? second : undefined;
  }

  get warnings(): readonly Remark[] {
    const { dueRequest: met, planned } = this.points;
    /** Two customers often cannot both get as far as two different actions, as when there is one seat. */
    const neverSent = met !== undefined && !this.wasSent(planned) && !this.points.isWithOtherAction;
    return [
      ...(neverSent
        ? [remark('request-not-sent', `${met.name} was never sent: a step or an action before it was refused`)]
        : []),
      ...this.hold.warnings,
    ];
  }

  /** A payment or a late webhook is not the client's to send, so it counts as sent. */
  private wasSent(planned: ConcurrentRequest | undefined): boolean {
    if (planned === undefined) return this.rivalEnded !== undefined;
    return !isSentByClient(planned) || this.second?.began !== undefined;
  }

  /** Takes the steps and actions that must come before each of the two requests. Returns false if the tested one cannot be sent. */
  async prepare(): Promise<boolean> {
    const { clients, tested } = this;
    const { planned, isBeforeRequest } = this.points;
    const isOfOtherCustomer = planned?.kind === 'other customer';
    const other = await clients.setUpCustomers(isOfOtherCustomer);
    /** If the late webhooks are those of an action that the tested one needs anyway, they are withheld on the way to it. */
    const isLateOnTheWay =
      planned?.isLateWebhook && actionsBefore(tested.effect, this.context.spec).includes(planned.action);
    if (isLateOnTheWay)
      return succeedsUnlessSetupFails(clients.takePrerequisitesOf(clients.first, tested.effect, planned.action));
    if (!(await clients.takePrerequisitesOf(clients.first, tested.effect))) return false;

    const customer = isOfOtherCustomer ? other : clients.first;
    if (planned === undefined || planned.kind === 'payment' || customer === undefined || isBeforeRequest) return true;
    if (planned.kind === 'copy') {
      this.second = tested;
      return true;
    }
    /** A next action needs the tested one, so its prerequisites are taken only when it is sent. */
    const isReady = planned.kind === 'next' || (await this.prepareSecond(customer, planned.action));
    if (!isReady) return true;
    if (planned.isLateWebhook) await clients.takeUntestedAction(customer, planned.action, 'late');
    else this.second = this.newSecond(customer, planned.action);
    return true;
  }

  /** The program may refuse a step that only the other action needs, since the first customer has taken what that step asks for. */
  private prepareSecond(customer: Customer, action: Action): Promise<boolean> {
    const prepared = this.clients.takePrerequisitesOf(customer, action);
    return this.points.isWithOtherAction ? succeedsUnlessSetupFails(prepared) : prepared;
  }

  private newSecond(customer: Customer, action: Action): ActionAttempt {
    const second = this.clients.newAttempt(customer, action);
    if (this.points.isWithOtherAction) for (const each of [this.tested, second]) each.meetsOtherAction = true;
    return second;
  }

  /**
   * The other customer was refused an earlier action, such as the hold of the last seat. It asks again now that the first customer
   * is through, and goes on if the program lets it.
   */
  private async prepareOtherCustomerAgain(): Promise<void> {
    const { clients, context, tested } = this;
    const { planned } = this.points;
    const [, other] = clients.customers;
    if (planned?.kind !== 'other customer' || planned.isLateWebhook || other === undefined) return;
    tested.meetsOtherAction = true;
    const isReady = await context.faults.within(null, () =>
      succeedsUnlessSetupFails(clients.retryPrerequisitesOf(other, planned.action)),
    );
    if (isReady) this.second = this.newSecond(other, planned.action);
  }

  /** Injects the fault `time-passes` between two requests. The customers then log in again, since a login may have expired. */
  async letCustomerWait(): Promise<void> {
    const { context, session } = this;
    await context.time?.jump('lets the customer wait', this.longestDelayMs, {
      atRest: session.deliveries.ensureRunningAndDeliver,
    });
    await this.clients.logInAgain(this.tested.effect);
  }

  /**
   * Lets time pass, so that a hold of the first customer may expire. Then it sends the concurrent request, before the tested
   * one.
   */
  async sendBeforeIfDue(): Promise<void> {
    const { clients, points } = this;
    const { planned } = points;
    if (planned === undefined || !points.isBeforeRequest || !points.isDue('request', 'together')) return;
    const customer = clients.customers[planned.kind === 'other customer' ? 1 : 0];
    await this.letCustomerWait();
    if (
      customer === undefined ||
      !(await succeedsUnlessSetupFails(clients.takePrerequisitesOf(customer, planned.action)))
    )
      return;
    this.second = this.newSecond(customer, planned.action);
    await clients.sendAttemptWithRetries(this.second);
  }

  /** Returns whether it has sent both requests. */
  async sendTogetherIfDue(): Promise<boolean> {
    const { clients, tested, second } = this;
    if (!this.points.isDue('request', 'together') || second === undefined || !clients.markAsSent(second)) return false;
    clients.activeCustomers = [clients.first, second.customer];
    await sendTogether(this.session, [
      [tested, 'do'],
      [second, 'do'],
    ]);
    return true;
  }

  /** Pauses the worker, and sends the tested request and then the rival. Returns false if that is not due, and nothing was sent. */
  async sendWhilePendingIfDue(): Promise<boolean> {
    const { context, session, tested, points } = this;
    if (!points.isDueWhilePending()) return false;
    context.log.noteInjection('rival', `it sends ${points.dueRequest?.name} while the job is pending`);
    context.races.pauseWorker();
    const outcome = await session.sendOnce(tested, 'do');
    if (outcome === 'ok' || tested.isPending === true) {
      this.noteEndOfTestedAction();
      this.rivalEnded = this.sendRival()?.catch(() => {});
      await this.rivalEnded;
    }
    context.races.resumeWorker();
    return true;
  }

  /** Called before each call of the program. If a rival is due there, the call is held until the promise resolves. */
  holdForRivalIfDue(arrival: PendingMessage): Promise<void> | undefined {
    const { context, points } = this;
    const { place, label } = arrival;
    if (points.dueRequest !== undefined || this.tested.began === undefined) return undefined;
    /** A run with `preparedRequestName` only collects the points for that request. If it could not be prepared, it must not get any. */
    const isUnprepared = this.second === undefined && !points.planned?.isLateWebhook;
    if (context.options.preparedRequestName !== undefined && isUnprepared) return undefined;
    if (context.options.preparedRequestName !== undefined && context.isFaultless) return this.tryCancel(arrival);
    if (context.faults.isRetry('rival', place) || !points.isDue(place, 'rival', label)) return undefined;
    const run = () => (points.isAfterDelay ? this.runRivalAfterDelay(arrival) : this.runRival(arrival));
    return this.isOfJob(arrival) ? context.races.runAsForcedRace(run) : run();
  }

  /** After the tested action: finishes a concurrent request that was sent, or sends the one that is to follow. */
  async finishOrSendAfterwards(): Promise<void> {
    const { clients, points, second, tested } = this;
    /** A copy shares the tested attempt, which has begun in any case. So only `dueRequest` shows that the copy was sent. */
    const wasSent = second?.began !== undefined && (second !== tested || points.dueRequest !== undefined);
    if (wasSent) return clients.sendAttemptWithRetries(second);
    if (!points.isDue('answer', 'followed')) return;
    if (points.isAfterDelay) await this.letCustomerWait();
    if (second === tested) await this.session.sendOnce(tested, 'do');
    if (second === undefined) await this.prepareOtherCustomerAgain();
    if (this.second !== undefined) await clients.sendAttemptWithRetries(this.second);
    else if (points.planned?.kind === 'payment') this.context.provider.pages.payDelayedPages();
  }

  /** Finds out whether a cancel is accepted at any call. At the first ones, there may be nothing to cancel yet. */
  private async tryCancel(arrival: PendingMessage): Promise<void> {
    const { second, points } = this;
    const isAccepted = second?.outcomes.do === 'ok' || second?.isPending === true;
    if (isAccepted || this.isCancelOpen || points.planned === undefined || !points.canBeSentNow(points.planned)) return;
    delete second?.outcomes.do;
    this.isCancelOpen = true;
    await this.runRival(arrival);
    void Promise.resolve(this.rivalEnded).then(() => {
      this.isCancelOpen = false;
    });
  }

  private isOfJob({ caller, isDelivery }: PendingMessage): boolean {
    return caller.isWorker || isDelivery === true || this.context.phase === 'background';
  }

  /** A careful client repeats a request only while its key is sure to be remembered. */
  private get longestDelayMs(): number {
    const { planned } = this.points;
    return planned !== undefined && this.points.isRepeat(planned) ? retryWindowOf(this.context.spec) : Infinity;
  }

  /**
   * Lets time pass while the call is held, and then runs the rival. At an SQL statement, time passes after the rival too, since
   * a job may read past the open transaction.
   */
  private async runRivalAfterDelay(arrival: PendingMessage): Promise<void> {
    const { place, label, isGone } = arrival;
    const { time, spec } = this.context;
    const hasJobs = scheduledJobsOf(spec).length > 0 || hasWorker(spec);
    const isDelayedTwice = hasJobs && statementAt(place)?.isSql === true;
    const mostMs = isDelayedTwice ? retryWindowOf(spec) / 2 : this.longestDelayMs;
    await time?.hold(label, isGone, mostMs);
    await this.runRival(arrival);
    if (isDelayedTwice) await time?.hold(label, isGone, mostMs);
  }

  /** Runs the rival to its end, or until it seems to wait for the call that is held. */
  private async runRival(arrival: PendingMessage): Promise<void> {
    const { context, clients } = this;
    this.noteEndOfTestedAction();
    const sent = this.sendRival();
    if (sent === undefined) return;
    const ended = sent.catch(() => {});
    this.rivalEnded = ended;
    const isOver = await this.hold.pauseUntilRivalEnds(
      context,
      ended,
      this.second?.effect.name ?? WEBHOOK_REQUEST_NAME,
      arrival.label,
    );
    /** The rival may have queued a job of its own. */
    if (isOver && this.isOfJob(arrival)) await context.races.letOtherConsumersGoOn();
    clients.activeCustomers = isOver ? [clients.first] : clients.customers;
  }

  /**
   * Called just before the rival is sent. If the tested action has succeeded already, or the rival is the next action or
   * cancels the pending job, the client is through with the tested action. The history then has the two in sequence, and not as
   * overlapping.
   */
  private noteEndOfTestedAction(): void {
    const { tested } = this;
    const { planned } = this.points;
    if (tested.outcomes.do !== 'ok' && tested.isPending !== true) return;
    const cancelsJob =
      tested.isPending === true && planned?.kind === 'own' && undoesAction(planned.action, tested.effect);
    tested.hasClientMovedOn = planned?.kind === 'next' || (cancelsJob && mayQueueJob(tested.effect, this.context.spec));
    if (tested.outcomes.do === 'ok' || tested.hasClientMovedOn) tested.ended ??= preciseTime();
  }

  /** Returns a promise of the rival's response; undefined if the rival cannot be sent. */
  private sendRival(): Promise<unknown> | undefined {
    const { session, clients, second } = this;
    const { deliveries } = session;
    const { dueRequest: met, planned } = this.points;
    if (met?.kind === 'webhook') return deliveries.duplicateWebhookInProgress();
    if (planned?.kind === 'payment') {
      const paid = deliveries.withhold(async () => this.context.provider.pages.payDelayedPages());
      return paid.then(() => deliveries.deliverWithheld());
    }
    if (planned?.isLateWebhook) {
      clients.activeCustomers = clients.customers.slice(-1);
      return deliveries.deliverWithheld();
    }
    if (second === undefined) return undefined;
    if (planned?.kind === 'next') second.isEarly = true;
    const send = () => (clients.markAsSent(second) ? session.sendOnce(second, 'do') : undefined);
    /**
     * The steps of a next action may need what the held call is about to write. Then it is not sent, and the program is not
     * blamed.
     */
    return planned?.kind === 'next'
      ? clients.takePrerequisitesAtOnce(second.customer, second.effect).then(send)
      : send();
  }
}
