/**
 * Drives one action of an application, the *tested action*. A run has four parts:
 * 1. A customer takes the steps of `given` and the actions that must come first, without faults.
 * 2. The customer sends the tested action. Its request and the program's calls get the faults of the schedule. One such fault is a
 *    concurrent request, which `action-race.ts` sends; it is called a *rival* if it is sent while a call is held.
 * 3. The program gets time for its background work, which may get faults too. Then the run's follow-up is sent, and the horizon passes.
 * 4. Late calls arrive, `recover` runs, and the books are read.
 *
 * A *follow-up* is the customer's next action after the fault, such as a refund after `pay`. An *early* one is sent before the program's background work is
 * done. The stored fields `sequels` and `earlySequels` list the possible ones. `faults.within(null, …)` runs work without faults. The search runs many
 * schedules, and the order of the steps here decides the ids of their fault points, which saved failures store.
 */

import { actionsBefore, followingActionsOf, undoesAction } from '../../../conformance/harness/effects-file/flows.ts';
import { type Action, type EffectSpec, hasWorker } from '../../../conformance/harness/effects-file/spec.ts';
import { callsIn } from '../../../conformance/harness/events/events.ts';
import type { Sighting } from '../../../conformance/harness/events/records.ts';
import type { MockCall } from '../../../conformance/harness/mocks/request.ts';
import { type Remark, remark } from '../../../properties/results/remarks/index.ts';
import { accountsOf } from '../check/accounts.ts';
import type { Violation } from '../check/check.ts';
import { effectsCommittedBy } from '../file/reservations.ts';
import { stateOf } from '../history/counts.ts';
import { clientWaitBefore, isSentDuringPreviousWork } from '../history/gaps.ts';
import type { RecordsSnapshot } from '../history/history.ts';
import type { PendingMessage } from '../messages/message.ts';
import type { Instance } from '../sandbox/instance.ts';
import { ActionRace } from './action-race.ts';
import { disturbReservationIfDue } from './before-commit.ts';
import type { ClientFactory } from './client.ts';
import { clientFaultsAt, injectClientFault, type OrderStep, type ServerClientFault } from './client-faults.ts';
import { type ActionAttempt, ClientPool } from './client-pool.ts';
import { mayRepeat } from './concurrent-requests.ts';
import type { Customer } from './customer.ts';
import type { ClientHistory, Driver, Recording } from './driver.ts';
import { POSSIBLE_LOGIN, succeedsUnlessSetupFails } from './queries.ts';
import { verdictAt } from './readings.ts';
import { RecordReader } from './record-reader.ts';
import type { RunContext } from './run-context.ts';
import { ClientSession } from './session.ts';
import { deliverLateCalls, runRecoverCommand } from './settling.ts';

export class ActionDriver implements Driver {
  private readonly context: RunContext;
  private readonly session: ClientSession;
  private readonly records: RecordReader;
  private readonly clients: ClientPool;
  private readonly tested: ActionAttempt;
  private readonly race: ActionRace;
  /** The readings of the books, except for the one at the start, which `records` keeps. */
  private readonly snapshots: RecordsSnapshot[] = [];
  private clientFault: ServerClientFault | null = null;

  constructor(context: RunContext, clientOf: ClientFactory, action: Action) {
    this.context = context;
    this.session = new ClientSession(context, clientOf, {
      recorded: () => this.recorded(),
      read: (moment) => this.snapshot(moment),
      addSnapshot: (snapshot) => void this.snapshots.push(snapshot),
      isProgramWaitingForHarness: () => this.clients.isReturnPageOutstanding,
      logInAgain: () => this.clients.logInAgain(action, POSSIBLE_LOGIN),
    });
    this.records = new RecordReader(this.session);
    this.clients = new ClientPool(this.session, this.records);
    this.tested = this.clients.newAttempt(this.clients.first, action);
    this.race = new ActionRace(this.session, this.clients, this.tested);
  }

  subjectOf(call: MockCall, caller?: Instance): string {
    return this.clients.subjectOf(call, caller?.isWorker === true || this.mayWorkForAnyOrder);
  }

  /** After the responses, any service of a system may be working for any order. */
  private get mayWorkForAnyOrder(): boolean {
    return this.context.phase === 'background';
  }

  /** Reads one record for the tracer, while a failure is replayed. */
  readRecordForTracer(record: EffectSpec): Promise<Sighting['values']> {
    return this.records.readRecordForTracer(record, this.clients.customers);
  }

  /** Is called before each call of the program, and pauses it if a rival is due there. */
  pauseForRivalIfDue(arrival: PendingMessage): Promise<void> | undefined {
    return this.clientFault === null ? this.race.holdForRivalIfDue(arrival) : undefined;
  }

  async run(): Promise<Recording> {
    const { context, clients, tested, race } = this;
    await context.supervisor.ensureRunning();
    const scope = (await race.prepare()) ? { name: tested.effect.name } : null;
    /** One scope covers all of this work, since a delivery that was paused until the response goes on just after it, and must still get its faults. */
    await context.faults.within(scope, async () => {
      if (scope !== null) await this.sendTestedAction();
      if (!context.defersBackgroundWork) context.races.resumeWorker();
      await clients.sendReturnPagesAfterPayment();
      if (context.options.isFollowUpEarly) await this.sendEarlyFollowUp();
      await this.watchBackgroundWork();
    });
    await deliverLateCalls(context);
    await runRecoverCommand(context);
    const last = await this.snapshot('end');
    this.snapshots.push(last);
    this.records.reportUncheckedSums(last);
    await context.tracer?.readRecordNow();
    const outcomes = clients.attempts.map((attempt) => attempt.outcomes);
    const allowsEarly = this.earlyFollowUps.length > 0 && this.session.allowsEarlyFollowUp(tested, context.events);
    return {
      ...this.recorded(),
      ending: JSON.stringify([context.supervisor.restarts, race.points.dueRequest?.name, outcomes]),
      warnings: [...race.warnings, ...this.stayedPendingWarnings(), ...this.refusedFollowUpWarnings()],
      sequels: [...this.followUps, ...this.continuations.map(({ action }) => action)].map(({ name }) => name),
      earlySequels: allowsEarly ? this.earlyFollowUps.map(({ name }) => name) : [],
    };
  }

  private async sendTestedAction(): Promise<void> {
    const { context, session, clients, tested, race } = this;
    const { spec, time, provider } = context;
    const hasEarlierRequests = tested.effect.after.length + spec.given.length > 0;
    /** `offerDelay` makes this place a point for the fault `time-passes`, and says whether the schedule has that fault here. */
    const isPauseDue = hasEarlierRequests && time?.offerDelay('request', ['a pause'], tested.effect);
    if (isPauseDue) await race.letCustomerWait();
    const isCommit = effectsCommittedBy(tested.effect, spec).length > 0;
    if (isCommit && (await disturbReservationIfDue(session, tested.effect))) await clients.logInAgain(tested.effect);
    await race.sendBeforeIfDue();
    if (!clients.markAsSent(tested)) return;

    const step: OrderStep = {
      session,
      order: tested,
      verb: 'do',
      first: 'do',
      undo: clients.senderOfEarlyUndo(tested),
      keepsAcknowledgedEffects: () => this.isIntact(),
    };
    const faults = clientFaultsAt(step).filter((fault) => fault !== 'repeat' || mayRepeat(tested.effect, spec));
    this.clientFault = context.faultAt('request', faults) ?? null;
    /**
     * The first try leaves in one of four ways: with a fault of the client, with a concurrent request, just before one, or
     * alone.
     */
    if (this.clientFault !== null) await injectClientFault(this.clientFault, step);
    else if (!(await race.sendTogetherIfDue()) && !(await race.sendWhilePendingIfDue()))
      await session.sendOnce(tested, 'do');
    await race.rivalEnded;
    /** The client now retries until the outcome is clear, and the webhooks are delivered. */
    await clients.sendAttemptWithRetries(tested);
    /** A rival may also have been sent while a call of a webhook's handler was paused. */
    await race.rivalEnded;

    if (provider.pages.isCustomerSlow) {
      await race.letCustomerWait();
      provider.pages.payDelayedPages();
    }
    await race.finishOrSendAfterwards();
    session.deliveries.repeatEarlierWebhooksIfDue();
  }

  /** Waits for what a worker, or the server itself, does after the last response. Those calls become fault points too. */
  private async watchBackgroundWork(): Promise<void> {
    const { context, session } = this;
    const { faults, time } = context;
    await this.awaitBackgroundWork();
    if (context.options.followUpAction !== undefined) {
      /** The fault may be at a job that a timer has yet to begin. */
      await session.background.awaitPromisedEffects();
      await faults.within(null, () => this.sendFollowUp());
    }
    /** The fault `time-passes` may kill the server after its response, and keep it down. No call is open that must be hung up. */
    if (context.target !== undefined && time?.offerDelay('answer', ['downtime'], this.tested.effect)) {
      await time.killAndKeepDown(() => {});
      await context.supervisor.ensureRunning();
    }
    if (!context.options.skipsFinalWait || (await faults.within(null, () => this.violationsNow())).length > 0) {
      if (context.options.skipsFinalWait) await context.supervisor.awaitIdle();
      await session.background.passHorizon();
      /** A rival may have been sent while a call of a late job was paused. */
      await faults.within(null, () => this.finishRace());
    }
  }

  /**
   * The actions that could be the follow-up. The order goes on only if the tested action was accepted, and no other action has raced with it. Its
   * customer has paid by then.
   */
  private get nextActions(): readonly Action[] {
    const { context, tested } = this;
    const { spec, faults, schedule } = context;
    const isAccepted = tested.outcomes.do === 'ok' || tested.isPending === true;
    const hasLeft = schedule.some(({ fault }) => fault === 'never-returns' || fault === 'needs-action');
    if (faults.injectedCount === 0 || !isAccepted || !this.isTestedActionAlone || hasLeft) return [];
    return followingActionsOf(tested.effect, spec).filter((action) => !this.isTaken(action) && action.unpaid !== true);
  }

  private get isTestedActionAlone(): boolean {
    const { dueRequest } = this.race.points;
    return dueRequest === undefined || dueRequest.kind === 'copy' || dueRequest.kind === 'webhook';
  }

  private readonly isTaken = (action: Action): boolean => this.clients.attempts.some(({ effect }) => effect === action);

  /** The next actions that can follow the background work. */
  private get followUps(): readonly Action[] {
    const { spec, gaps } = this.context;
    const isTooLateFor = ({ unpaid, name }: Action) =>
      unpaid === true || isSentDuringPreviousWork(clientWaitBefore(name, gaps));
    return this.nextActions.filter((action) => ![action, ...actionsBefore(action, spec)].some(isTooLateFor));
  }

  /** The next actions that need no further action before them. An action that is only pending may yet be declined, so nothing but an undo follows it. */
  private get earlyFollowUps(): readonly Action[] {
    const { context, tested } = this;
    return this.nextActions
      .filter((action) => actionsBefore(action, context.spec).every(this.isTaken))
      .filter((action) => tested.wasPending !== true || undoesAction(action, tested.effect));
  }

  private async sendEarlyFollowUp(): Promise<void> {
    const { context, session, clients } = this;
    await session.background.awaitScheduledFault();
    const followUp = this.earlyFollowUps.find(({ name }) => name === context.options.followUpAction);
    const send = async () => {
      if (followUp === undefined) return;
      if (context.supervisor.restarts > 0) await clients.logInAgain(followUp);
      if (!(await succeedsUnlessSetupFails(clients.takePrerequisitesOf(clients.first, followUp)))) return;
      const attempt = clients.newAttempt(clients.first, followUp);
      if (clients.markAsSent(attempt)) await session.sendBeforeBackgroundWork(attempt, 'do');
      await clients.sendAttemptWithRetries(attempt);
    };
    await context.faults.within(null, () => context.log.recordingStatements(send));
    context.resumeBackgroundWork();
  }

  /**
   * The follow-ups of a run in which a customer has sent two actions in turn, or was refused a commit. They are the actions that come `after` the second
   * one, or that release the hold. The tested action has had no other fault.
   */
  private get continuations(): readonly { readonly customer: Customer; readonly action: Action }[] {
    const { context, clients } = this;
    const last = clients.attempts.toSorted((a, b) => (a.began ?? 0) - (b.began ?? 0)).at(-1);
    const isFollowed = context.schedule.length === 1 && context.schedule[0]?.fault === 'followed';
    if (last === undefined || last.isRepeat || !isFollowed) return [];
    const { customer, effect: lastAction, outcomes } = last;
    const own = clients.attempts.filter((each) => each.customer === customer);
    const hasSucceeded = (action: Action) => own.some((each) => each.effect === action && each.outcomes.do === 'ok');
    const isNew = (action: Action) => !own.some(({ effect }) => effect === action) && action.unpaid !== true;
    const isSecondOfOwn = last !== this.tested && customer === clients.first && hasSucceeded(this.tested.effect);
    const refusedHolds = outcomes.do === 'refused' ? effectsCommittedBy(lastAction, context.spec) : [];
    const goesOn = ({ after, claims }: Action) =>
      (isSecondOfOwn && after.includes(lastAction.name)) || refusedHolds.some((hold) => claims.get(hold) === 'gone');
    return context.spec.actions
      .filter((action) => goesOn(action) && isNew(action) && actionsBefore(action, context.spec).every(hasSucceeded))
      .map((action) => ({ customer, action }));
  }

  private async sendFollowUp(): Promise<void> {
    const { context, clients } = this;
    const continuation = this.continuations.find(({ action }) => action.name === context.options.followUpAction);
    const followUp = continuation?.action ?? this.followUps.find(({ name }) => name === context.options.followUpAction);
    const customer = continuation?.customer ?? clients.first;
    if (followUp === undefined || (continuation === undefined && !(await this.isTestedActionDone()))) return;
    if (context.supervisor.restarts > 0) await clients.logInAgain(followUp);
    if (!(await succeedsUnlessSetupFails(clients.takePrerequisitesOf(customer, followUp)))) return;
    await clients.takeUntestedAction(customer, followUp, 'in time');
    await clients.sendReturnPagesAfterPayment();
    await this.awaitBackgroundWork();
  }

  /** An action that was only accepted may have been declined since. It is done if its effects are as it claims. */
  private async isTestedActionDone(): Promise<boolean> {
    const { context, tested } = this;
    if (tested.outcomes.do === 'ok') return true;
    const [end, soFar] = [await this.snapshot('end'), this.recorded()];
    const accounts = accountsOf(context.spec, context.history({ ...soFar, snapshots: [...soFar.snapshots, end] }));
    const claimed = accounts.filter(
      ({ order, effect }) => order.name === tested.name && tested.effect.claims.has(effect.name),
    );
    return claimed.every(
      ({ effect, changes }) => effect.optional || stateOf(changes) === tested.effect.claims.get(effect.name),
    );
  }

  /** Warns if the follow-up was refused. A refusal is truthful, so it breaks no rule, but the order may be stuck. */
  private refusedFollowUpWarnings(): readonly Remark[] {
    const { context, clients, tested } = this;
    const { effect: followUp, outcomes } =
      clients.attempts.find(({ effect }) => effect.name === context.options.followUpAction) ?? {};
    const shouldSucceed =
      followUp?.after.includes(tested.effect.name) && followUp.atMost !== 0 && !context.isClientLate;
    const isStuck = shouldSucceed && tested.outcomes.do === 'ok' && outcomes?.do === 'refused';
    if (!isStuck || context.options.isFollowUpEarly || !this.isTestedActionAlone) return [];
    const text = `${tested.effect.name} had succeeded, and then ${context.options.followUpAction} was refused, unlike without faults`;
    return [remark('next-action-refused', text, { subject: context.options.followUpAction })];
  }

  /**
   * Waits for webhooks, the worker and the server. A rival may be sent during this wait; it is then finished, and the wait
   * repeated.
   */
  private async awaitBackgroundWork(): Promise<void> {
    const { context, session, clients, race } = this;
    do {
      if (race.unfinishedRequest !== undefined) {
        await clients.sendAttemptWithRetries(race.unfinishedRequest);
        /** The rival may have been the checkout of another buyer. */
        await clients.sendReturnPagesAfterPayment();
      }
      clients.activeCustomers = clients.customers;
      await session.deliveries.drain();
      await session.awaitWorker();
      const hasSettled = context.options.skipsFinalWait || hasWorker(context.spec);
      await (hasSettled ? context.supervisor.ensureRunning() : context.supervisor.awaitIdle());
      await race.rivalEnded;
    } while (race.unfinishedRequest !== undefined);
  }

  private async finishRace(): Promise<void> {
    const { race, session } = this;
    await race.rivalEnded;
    if (race.unfinishedRequest === undefined) return;
    await this.awaitBackgroundWork();
    await session.background.passNearHorizon();
  }

  /** Whether the books still have all that was acknowledged. */
  private async isIntact(): Promise<boolean> {
    const violations = await this.context.faults.within(null, () => this.violationsNow());
    return !violations.some(({ rule }) => rule === 'EFFECT-ACK');
  }

  /** What the checker would find if the run ended here. It only decides how the run goes on. */
  private async violationsNow(): Promise<readonly Violation[]> {
    const end = await this.snapshot('end');
    const hasPrepared = await this.context.deployment.hasUndecidedTransaction();
    return verdictAt(end, this.context, { recorded: () => this.recorded() }, { hasPrepared }).violations;
  }

  private snapshot(moment: RecordsSnapshot['moment']): Promise<RecordsSnapshot> {
    return this.records.snapshot(moment, this.clients.customers);
  }

  private recorded(): ClientHistory {
    const { orders, operations } = this.clients;
    const snapshots = [this.records.start ?? [], this.snapshots].flat();
    return { orders, operations, snapshots, clientFault: this.clientFault };
  }

  /**
   * Warns if the action stayed pending after a pause, and its provider was never called. A program may accept a request and then decline it, so this
   * is no violation.
   */
  private stayedPendingWarnings(): readonly Remark[] {
    const { spec, time, events } = this.context;
    const { effect: action, isPending } = this.tested;
    if (time?.injectedDelay !== 'a pause' || isPending !== true) return [];
    const wasCalled = (name: string) => callsIn(events).some(({ effect }) => effect === name);
    return spec.effects
      .filter(({ name }) => action.claims.has(name) && !wasCalled(name))
      .map(({ name }) =>
        remark(
          'pending-not-done',
          `after a pause ${action.name} stayed pending, and no call for ${name} came: if its answer is a promise, remove "pending"`,
          { subject: action.name },
        ),
      );
  }
}
