/**
 * Decides where a concurrent request races with the tested action. At each place, such as a statement, it offers one fault point for each request
 * that could be sent there: `sql(COMMIT) and refund`, `sql(COMMIT) and its copy`. If the schedule has one of these points, that request is *due*,
 * and `action-race.ts` sends it. Since it is a fault like any other, search, shrinking and replay need nothing new.
 *
 * A request can be sent in three *ways*: after the action (`followed`), at the same moment (`together`), or while a call is paused (`rival`).
 * A request's `kind` is `copy` (a duplicate), `own` (another action of the same customer), `next` (one that needs the tested action's response), `other
 * customer`, `webhook` (a duplicate of the one in progress) or `payment` (the customer pays late).
 */

import { actionsBefore, mayQueueJob, undoesAction } from '../../../conformance/harness/effects-file/flows.ts';
import { hasWorker } from '../../../conformance/harness/effects-file/spec.ts';
import type { FaultName, FlowFaultName } from '../../../conformance/harness/search/faults.ts';
import { scheduledJobsOf } from '../clock/jobs.ts';
import { clientWaitBefore } from '../history/gaps.ts';
import { isAtSqliteTransaction, parsePoint, placeWithCompanion } from '../history/points.ts';
import { newClientOrder } from './client-order.ts';
import type { ActionAttempt } from './client-pool.ts';
import { type ConcurrentRequest, concurrentRequestsFor, isSentByClient } from './concurrent-requests.ts';
import type { ClientSession } from './session.ts';

/** The place between a response and the beginning of its job. */
const PENDING_JOB = 'pending job';

export class RacePoints {
  /**
   * The request that must be prepared, because the schedule names it, or because this run only collects its points. It is never "the
   * webhook again", which needs no preparation.
   */
  readonly planned: ConcurrentRequest | undefined;
  /** The schedule lets time pass before the concurrent request is sent. */
  readonly isAfterDelay: boolean;
  /** The sequence is: time passes, then the concurrent request is sent, and only then the tested one. */
  readonly isBeforeRequest: boolean;
  /** The request that has become due. A run has at most one. */
  dueRequest: ConcurrentRequest | undefined;
  private readonly session: ClientSession;
  private readonly tested: ActionAttempt;
  private readonly candidates: readonly ConcurrentRequest[];

  constructor(session: ClientSession, tested: ActionAttempt) {
    const { spec, root, schedule, options } = session.context;
    this.session = session;
    this.tested = tested;
    this.candidates = concurrentRequestsFor(tested.effect, spec, root);
    const plannedNames = [options.preparedRequestName, ...schedule.map(({ at }) => parsePoint(at).companion)];
    this.planned = this.candidates.find(({ kind, name }) => kind !== 'webhook' && plannedNames.includes(name));
    const delay = schedule.find(({ fault }) => fault === 'time-passes');
    const delayed = delay && parsePoint(delay.at);
    this.isAfterDelay = this.candidates.some(({ name }) => name === delayed?.companion);
    this.isBeforeRequest =
      this.isAfterDelay && delayed?.place === 'request' && delayed.companion === this.planned?.name;
  }

  /** The planned request is the other customer's, and is not the tested action. */
  get isWithOtherAction(): boolean {
    return this.planned?.kind === 'other customer' && this.planned.action !== this.tested.effect;
  }

  /**
   * Offers a point for each request that could race with the action here in this way. If the schedule has one, it sets `dueRequest` and
   * returns true.
   */
  isDue(place: string, way: FlowFaultName, heldLabel = ''): boolean {
    if (this.dueRequest !== undefined) return false;
    const { faults, log } = this.session.context;
    /** While time passes, the harness reads the books, which a transaction that is held could keep it from. */
    const faultsFor = (request: ConcurrentRequest) =>
      this.faultsFor(request, way).filter((fault) => fault !== 'time-passes' || !isAtSqliteTransaction(place));
    const possible = this.candidates.filter((request) => faultsFor(request).length > 0 && this.canBeSentNow(request));
    this.dueRequest = possible.find(
      (request) => faults.offer(placeWithCompanion(place, request.name), faultsFor(request)) !== undefined,
    );
    if (this.dueRequest === undefined) return false;
    const when = { followed: 'after it', together: 'at the same moment', rival: `while it holds ${heldLabel}` }[way];
    /** After a delay the fault is `time-passes`, which the clock notes itself. */
    if (!this.isAfterDelay) log.noteInjection(way, `it sends ${this.dueRequest.name} ${when}`);
    return true;
  }

  /**
   * Makes points for the requests that may come while the tested action's job is pending, and tells whether the schedule has one.
   * Without a worker that can be paused, only a cancel is tried.
   */
  isDueWhilePending(): boolean {
    const { faults, spec } = this.session.context;
    const action = this.tested.effect;
    if (this.dueRequest !== undefined || !mayQueueJob(action, spec)) return false;
    const mayComeThen = (request: ConcurrentRequest) =>
      request.faults.includes('rival') &&
      isSentByClient(request) &&
      request.kind !== 'webhook' &&
      (hasWorker(spec) || undoesAction(request.action, action));
    this.dueRequest = this.candidates
      .filter(mayComeThen)
      .find(({ name }) => faults.offer(placeWithCompanion(PENDING_JOB, name), ['rival']) !== undefined);
    return this.dueRequest !== undefined;
  }

  /** Whether the customer has sent this request before, as the tested action or on the way to it. */
  isRepeat({ kind, action }: ConcurrentRequest): boolean {
    const sent = [this.tested.effect, ...actionsBefore(this.tested.effect, this.session.context.spec)];
    return kind === 'copy' || (kind === 'own' && sent.includes(action));
  }

  /** Whether the request can be sent at this moment. */
  canBeSentNow(request: ConcurrentRequest): boolean {
    const { context, deliveries, requests } = this.session;
    if (context.time?.isTooLateToRepeat(0) && this.isRepeat(request)) return false;
    if (request.kind === 'webhook') return deliveries.isWebhookInProgress;
    if (request.kind === 'payment') return context.provider.pages.hasUnpaid;
    if (request.kind === 'next') {
      const { outcomes, isPending, customer } = this.tested;
      if (outcomes.do === 'ok' || isPending === true) return true;
      const isOnlyRival = clientWaitBefore(request.name, context.gaps) === 'running';
      return isOnlyRival && requests.canSend(newClientOrder(customer, request.action));
    }
    const needsWithheldWebhook = request === this.planned && request.isLateWebhook === true;
    return !needsWithheldWebhook || deliveries.hasWithheld;
  }

  /**
   * The faults that send the request in this way: the way itself, and `time-passes`, which does the same after a
   * delay.
   */
  private faultsFor(request: ConcurrentRequest, way: FlowFaultName): readonly FaultName[] {
    const { time, spec } = this.session.context;
    const action = this.tested.effect;
    const delays = time?.faults(action) ?? [];
    /** A copy that follows at once is the fault `repeat`, so only its delayed form is new. */
    if (!request.faults.includes(way)) return request.kind === 'copy' && way === 'followed' ? delays : [];
    /**
     * A delay adds nothing before a scheduled job, which runs anyway while time passes. Nor does it before a customer's first
     * action.
     */
    const isJob = scheduledJobsOf(spec).some(({ name }) => name === request.name);
    const isDelayPointless = isJob || (way === 'together' && action.after.length === 0);
    return isDelayPointless ? [way] : [way, ...delays];
  }
}
