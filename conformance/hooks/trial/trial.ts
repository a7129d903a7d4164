/** One case against a vendor's hooks. It lets the driver call them as the kit would, and makes checks of what `judge.ts` finds. */

import { isDeepStrictEqual } from 'node:util';
import type { Circumstances } from '../../../properties/results/reasons/hooks.ts';
import type { ScheduleStep } from '../../../properties/results/result.ts';
import type { Timeline } from '../../../properties/results/timeline.ts';
import { type Check, type Identity, Trial, type TrialOptions } from '../../harness/trial.ts';
import { preciseTime, sleep } from '../../io/clock.ts';
import { CannotStart, CouldNotRun, NotApplicable, Unanswered } from '../../io/could-not-run.ts';
import { type HookName, type Hooks, hookFor, type Outcome } from '../../kit/sink/hooks.ts';
import { takeTurn, turnsNeeded } from '../fixture/case-locks.ts';
import { hasInterruption, hasWaited, interruptedBy, withoutInterruption } from '../record/circumstances.ts';
import {
  type Answered,
  type Called,
  type Count,
  type History,
  isClear,
  nameOf,
  noteAnswer,
  type Order,
  type Plan,
} from '../record/history.ts';
import {
  attributed,
  type Breach,
  isFailureOfCall,
  judgeAnswer,
  judgeBooks,
  judgeChanges,
  judgeLastTry,
  judgeReference,
  RULE_OF,
  type Suspect,
} from '../record/judge.ts';
import type { Learnt } from '../record/learnt.ts';
import { eventsShowing, scheduleOf, timelineOf } from '../record/narration.ts';
import { MAX_TRYING_MS, mayBeLockedOut, mayBeRecovering, PAUSES_MS } from '../record/retries.ts';
import { checkOf, type FailedCall, snapshotOf, type Violation, withStop } from '../record/violation.ts';
import type { HooksSetup, HooksTarget } from '../setup/setup.ts';
import { HooksDriver } from './driver.ts';
import { startWithEitherHost } from './either-host.ts';
import { findRecords } from './find-records.ts';
import { isRefusalOfNewOrder, lackOfFunds } from './lack-of-funds.ts';
import { whyTimeStands } from './may-skip.ts';
import { BROKEN_BEFORE, MoneyComparison } from './money-comparison.ts';
import { PausePointChoice } from './pause-point-choice.ts';

/** What `reserve` accepts, as a measure of one account's balance. */
export interface FreeFunds {
  /** What is wrong with the funds after a call of this hook, if anything. */
  mismatch(hook: Exclude<keyof Hooks, 'lookUp'>): Promise<Pick<Breach, 'saw' | 'moved'> | undefined>;
  /** Takes the present funds for right. */
  startOver(): Promise<void>;
}

/** What a trial must know of its case before the hooks start. */
export interface Demands {
  /** Why the case does not apply, as far as that is known without a start. */
  whyNotStarted?(trial: HooksTrial): string | null;
  readonly skipsTime?: boolean;
  /** The case also holds calls at the statements of the vendor's service. */
  readonly holdsService?: boolean;
}

type Call = readonly [HookName, Order, (Plan | undefined)?];

const SERVICE_MAY_NOT_RECONNECT =
  'Earlier, the test has disturbed a connection of your service to its store. Check that the service connects again, or exits, after such a fault.';

export class HooksTrial extends Trial<HooksTarget> {
  /** Baselines know hooks by this name. */
  readonly identity: Identity = { name: "the sink kit on the vendor's hooks", version: this.options.version };
  readonly setup: HooksSetup = this.options.target.setup;
  readonly driver: HooksDriver;
  /** See `Learnt.unseen`. */
  readonly unseen = new Set<string>();
  readonly unmovedClocks = new Set<string>();
  readonly money: MoneyComparison;
  readonly pausePoints: PausePointChoice;
  readonly canKill: boolean = this.options.target.cannotCrash === null;
  /** Only while `hooks-balance` measures them. */
  freeFunds: FreeFunds | undefined;
  /** How long the case has waited for locks that a store has kept. */
  lockedOutMs = 0;
  /** The first violation, if only a control run can show its cause. */
  unexplained: Violation | undefined;
  /** The first such call, of which a control must show that the relay is not to blame. */
  failedWithoutFault: FailedCall | undefined;
  /** See `Learnt.whyServiceIsDirect`. */
  whyServiceIsDirect: string | null;
  /** An earlier case has seen the hooks send requests of HTTP/1.1, and nothing to a relay of bytes. */
  readonly speaksOnlyHttp: boolean;
  private readonly isKnownAsRemote: boolean;
  private readonly demands: Demands;
  private readonly stopWebhooks: () => void;
  private readonly zero = preciseTime();
  private readonly turns: Promise<() => void>[] = [];
  private suspect: Suspect | undefined;
  /** The history that the report shows, once there is a violation. */
  private shown: History | undefined;
  /** From the start of a control run on, violations go here, and count for no verdict. */
  private violationsOfControl: Violation[] | undefined;
  private isOver = false;

  constructor(options: TrialOptions<HooksTarget>, learnt: Learnt, demands: Demands = {}) {
    super(options);
    const { records, needsOwnHost, relayed } = learnt;
    const { vendorService } = this.setup.backends;
    if (needsOwnHost) vendorService?.host.noteOwnHost();
    const hasClock = demands.skipsTime === true && whyTimeStands(options) === undefined;
    /** The case that has learnt of `Host` has ended before it could see every connection. */
    const watchesSockets = records === null || vendorService?.host.needsOwnHost === true;
    const relaysService = demands.holdsService === true && learnt.holdsService && learnt.whyServiceIsDirect === null;
    const needs = { skipsTime: hasClock, watchesSockets, relaysService };
    this.driver = new HooksDriver(this.setup, { ...options, name: this.name }, records, needs);
    this.whyServiceIsDirect = learnt.whyServiceIsDirect;

    this.isKnownAsRemote = learnt.callsOtherMachine || this.setup.limits.mayBeRemote;
    this.speaksOnlyHttp = relayed.includes('request') && !relayed.includes('store write');
    this.money = new MoneyComparison(this.driver, (breach, order) => this.reportBalance(breach, order));
    this.pausePoints = new PausePointChoice(this.driver, this.canKill, this.unseen);
    this.demands = demands;
    this.stopWebhooks = this.driver.receiveWebhooks((text) => this.remark('webhook-refused', text));
  }

  start(): Promise<void> {
    return this.unlessHopeless(this.startHooks());
  }

  /** Most cases need something that many hooks lack, and those are not even started for them. */
  private async startHooks(): Promise<void> {
    const { driver } = this;
    const hasStartedBefore = driver.records !== null;
    const whyNot = hasStartedBefore ? this.demands.whyNotStarted?.(this) : null;
    if (whyNot) throw new NotApplicable(whyNot);
    await this.takeTurns();
    await startWithEitherHost(driver).catch((error: unknown) => {
      const isDueToClock =
        hasStartedBefore && error instanceof CannotStart && driver.fixture.clock?.variables.LD_PRELOAD;
      throw isDueToClock ? new NotApplicable(`the hooks do not start on the harness's clock: ${error.message}`) : error;
    });
    await this.money.begin();
    driver.records ??= await findRecords(driver, (order) => this.afterFirstCall(order));
    if (this.money.wasBrokenBefore) this.unseen.add(BROKEN_BEFORE);
  }

  private async takeTurns(): Promise<void> {
    for (const [name, isAlone] of turnsNeeded(this.setup.backends, this.demands.skipsTime === true)) {
      const turn = takeTurn(name, isAlone);
      this.turns.push(turn);
      await turn;
      if (this.isOver) throw new CannotStart('the case is over');
    }
  }

  /**
   * Of the order that shows where the books are. The case repeats its calls on accounts of its own, but an invariant on shared books
   * breaks only once. That fails the case, and not the start.
   */
  private async afterFirstCall(order: Order): Promise<void> {
    this.money.forget(order);
    await this.money.afterCalls().catch(() => {
      this.money.wasBrokenBefore = true;
    });
  }

  /** A command that answers no call at all, or a mistake in the set-up, would fail every further case in the same slow way. */
  unlessHopeless<T>(work: Promise<T>): Promise<T> {
    return work.catch((error: unknown) => {
      const { accounts, fixture } = this.driver;
      if (error instanceof Error) error.message = fixture.withoutSecrets(error.message);
      const isOfSetUp =
        error instanceof CouldNotRun &&
        (error.fault === 'adapter' || accounts?.isOpeningChecked === false || fixture.problem !== undefined);
      if (error instanceof Unanswered) this.hopeless = error.message;
      else if (isOfSetUp) this.hopeless = `the set-up has a mistake: see the message of ${this.options.name}`;
      throw error;
    });
  }

  get canReserve(): boolean {
    return this.driver.fixture.canReserve;
  }

  /** The hooks may be using the sandbox of a provider. */
  get callsOtherMachine(): boolean {
    return this.isKnownAsRemote || this.driver.fixture.hasRemoteBypass;
  }

  /** For work that a case may cut short. It may take `mostMs`, or else its share of the option `timeout`. */
  hasTimeLeft({ mostMs, shareOfTimeout }: { readonly mostMs: number; readonly shareOfTimeout: number }): boolean {
    const { timeoutMs } = this.setup.limits;
    return this.now() < (timeoutMs === undefined ? mostMs : shareOfTimeout * timeoutMs);
  }

  get seesBalances(): boolean {
    return (this.driver.accounts ?? this.driver.fixture.audit ?? this.freeFunds) !== undefined;
  }

  get lastAsked(): string | undefined {
    const last = this.driver.history.calls.at(-1);
    return last && nameOf(last);
  }

  /**
   * Calls at the same time. Each response is judged by what the books hold when it is given. `send` makes the calls in a way of its
   * own, and the books are then read after the last response.
   */
  async together(calls: readonly Call[], send?: () => Promise<readonly Answered[]>): Promise<readonly Answered[]> {
    const { driver } = this;
    const before = await Promise.all(calls.map((call) => this.countBefore(call)));
    const withCount = async (called: Answered) => ({ called, after: await driver.count(called.order) });
    const answered = await Promise.all(
      send === undefined ? calls.map((each) => driver.ask(...each).then(withCount)) : (await send()).map(withCount),
    );
    const all = answered.map(({ called }) => called);
    if (driver.hasProviderRecords && driver.provider.isAmbiguous)
      throw new NotApplicable('its requests do not say which key they are for');
    const refusal = answered.find(({ called, after }) => isRefusalOfNewOrder(called, after, this.canReserve));
    if (refusal !== undefined && !driver.hasProviderRecords) await this.endIfFundsAreUsedUp(refusal.called);
    for (const [index, { called, after }] of answered.entries()) {
      /** `not now` speaks only for the requests of its own call, and those of overlapping calls look alike. */
      const overlaps = all.some((other) => other !== called && other.order === called.order);
      if (!overlaps || called.outcome !== 'not now') this.judge(called, before[index] as Count, after);
    }
    await this.money.afterCalls();
    return all;
  }

  /**
   * Behind a service, or with several stores, a lookup may read another place than the money is in. So the ledger tells whether it must
   * find a payment. And if a lookup misses the payment of a post that was done, the ledger tells which of the two hooks is wrong.
   */
  private async countBefore([hook, order]: Call): Promise<Count> {
    const count = await this.review(order);
    if (hook === 'lookUp' && count.isInferred === true && count.posted === 1)
      return { ...count, isMissingInLedger: await this.money.lacksPayment(order) };
    const { service, stores } = this.driver.fixture;
    const asksLedger = hook === 'lookUp' && count.posted === undefined && (service !== undefined || stores.length > 1);
    return asksLedger && (await this.money.showsPayment(order)) ? { ...count, posted: 1 } : count;
  }

  async call(hook: HookName, order: Order, plan?: Plan): Promise<Answered> {
    return (await this.together([[hook, order, plan]]))[0] as Answered;
  }

  /** Calls until the response is definite. Like the kit, it looks up before it repeats a post. */
  async finish(hook: HookName, order: Order): Promise<Outcome> {
    const deadline = preciseTime() + MAX_TRYING_MS;
    for (let tries = 0; ; tries++) {
      const isOpen = hook === 'post' && order.phase === 'posting';
      if (isOpen && (await this.finish('lookUp', order)) === 'done') return 'done';
      const called = await this.call(hook, order);
      if (isClear(called.outcome)) return called.outcome;
      const isLastTry = tries >= PAUSES_MS.length || preciseTime() > deadline;
      const mayWait = (isExcused: typeof mayBeRecovering): boolean => isExcused(this.driver.history, preciseTime());
      if (isLastTry && (this.violationsOfControl !== undefined || ![mayBeRecovering, mayBeLockedOut].some(mayWait)))
        this.report(this.withHintOnService(judgeLastTry(called, await this.driver.count(order))), called);
      await sleep(PAUSES_MS[tries] ?? 1_000);
    }
  }

  /** The hooks may only be passing on that their service has stopped working. */
  private withHintOnService(breach: Breach): Breach {
    const { fixture, history } = this.driver;
    const mayHaveLostStore = fixture.storesOfService.length > 0 && history.connectionLostAt !== undefined;
    return mayHaveLostStore ? { ...breach, saw: `${breach.saw} ${SERVICE_MAY_NOT_RECONNECT}` } : breach;
  }

  /** Judges what the books hold for an order, and returns it. */
  async review(order: Order): Promise<Count> {
    await this.driver.letProviderCatchUp();
    const count = await this.driver.count(order);
    this.report(judgeBooks(order, count), order);
    return count;
  }

  /** The work is known to go well by itself, so a violation in it is the fault of the suspect, if there is one. */
  blaming<T>(suspect: Suspect | undefined, work: () => Promise<T>): Promise<T> {
    this.suspect = suspect;
    return work().finally(() => {
      this.suspect = undefined;
    });
  }

  /** A violation ends the case, by a failed check and an exception. `failed`: the call or the order at which it was seen. */
  report(found: Breach | undefined, failed?: Called | Order, mayBeLate = false): void {
    if (found === undefined) return;
    const order = failed !== undefined && 'order' in failed ? failed.order : failed;
    this.fail(withStop(attributed(found, order, this.suspect), order), order, failed, mayBeLate);
  }

  /** Like `report`, for a balance, which all orders of the story may have moved. */
  reportBalance(breach: Breach, order: Order): never {
    this.fail(withStop(breach, order), order);
  }

  override check(check: Check): void {
    if (this.violationsOfControl === undefined) super.check(check);
  }

  /** Whether the work ends without a violation or an error. From now on, no check counts for the verdict. */
  passesAsControl(work: () => Promise<void>, violations: Violation[] = []): Promise<boolean> {
    this.violationsOfControl = violations;
    this.suspect = undefined;
    return work().then(
      () => true,
      () => false,
    );
  }

  /** Runs the control of the first violation, and lets that violation say what the control has shown. */
  async controlled(
    violation: Violation,
    isTwin: (order?: Order) => boolean,
    control: () => Promise<void>,
  ): Promise<void> {
    const { hook, code } = violation.breach;
    const [check = {}] = this.failures;
    const violations: Violation[] = [];
    const hasPassed = await this.passesAsControl(control, violations);
    if (hasPassed) Object.assign(check, checkOf(violation, interruptedBy(violation.history, hook, violation.order)));
    const simpler = hasPassed ? undefined : violations.find(({ order }) => isTwin(order));
    if (simpler === undefined) return;
    const isSameBug = simpler.breach.hook === hook && simpler.breach.code === code;
    const circumstances = withoutInterruption(simpler.history, simpler.breach.hook, simpler.order);
    Object.assign(check, checkOf(simpler, { ...circumstances, ...(!isSameBug && { foundAs: `${hook} ${code}` }) }));
    this.shown = simpler.history;
    this.noteIfCallHasFailed(simpler);
  }

  /** For a case that ends without a verdict because this call was not done. The relay may be the reason. */
  noteNotDone(hook: HookName, order: Order, outcome: Outcome): void {
    const { history } = this.driver;
    const saw = `${hookFor(hook, order.call).toLowerCase()}(${order.name}) returned "${outcome}".`;
    if (!hasInterruption(history)) this.failedWithoutFault ??= { saw, order, history: snapshotOf(history) };
  }

  private noteIfCallHasFailed({ breach, order, history }: Violation): void {
    if (isFailureOfCall(breach)) this.failedWithoutFault ??= { saw: breach.saw, order, history };
  }

  /** Only the first violation of a case counts, since calls that were open beside it may fail for its sake. */
  private fail(found: Breach, order: Order | undefined, failed?: Called | Order, mayBeLate = false): never {
    const breach = { ...found, saw: this.driver.fixture.withoutSecrets(found.saw) };
    const history = snapshotOf(this.driver.history);
    const violation = { breach, order, history, events: eventsShowing(history, breach.hook, failed) };
    this.violationsOfControl?.push(violation);
    if (this.shown === undefined) {
      this.shown = history;
      this.check({ ...checkOf(violation, this.firstCircumstances(violation)), mayBeLate });
    }
    throw new Error(breach.saw);
  }

  /** The books were compared just before a wait, and `--power-loss` has controls of its own. */
  private firstCircumstances(violation: Violation): Circumstances {
    const { breach, history, order } = violation;
    if (history.hasManyOrders) return { after: 'many orders' };
    if (hasWaited(history)) return { after: 'wait' };
    if (!hasInterruption(history)) {
      this.noteIfCallHasFailed(violation);
      return withoutInterruption(history, breach.hook, order);
    }
    if (this.options.power !== undefined) return interruptedBy(history, breach.hook, order);
    if (breach.isOfInvariant !== true) this.unexplained = violation;
    return { after: 'unknown' };
  }

  private judge(called: Answered, before: Count, after: Count): void {
    const { history, provider } = this.driver;
    this.report(judgeChanges(called, provider.books.compared), called);
    this.report(judgeAnswer(called, before, after, this.setup.books.mayLookUpLag), called);
    const clause = RULE_OF[hookFor(called.hook, called.order.call)];
    this.check({ clause, ok: true, saw: `${nameOf(called)} answers ${called.outcome}` });
    noteAnswer(called);
    if (after.isInferred === true) this.report(judgeReference(called, history), called);
  }

  /**
   * No books show whether a refusal is true. It may be, if another key is refused too. That has the same act, since earlier runs may
   * have emptied its account, unless the case has used the act twice: the hooks may take one order for the other.
   */
  private async endIfFundsAreUsedUp(refused: Answered): Promise<void> {
    const { driver } = this;
    const { orders } = driver.history;
    const { act } = refused.order.call;
    const accepted = orders.filter(({ phase }) => phase === 'held' || phase === 'posted').length;
    const isActUnique = orders.filter(({ call }) => isDeepStrictEqual(call.act, act)).length === 1;
    const hasLedger = driver.accounts !== undefined;
    const control = driver.order(isActUnique && !hasLedger ? { act } : {});
    const { outcome } = await driver.aside(() => driver.ask(refused.hook, control));
    if (outcome !== 'refused') return;
    this.noteNotDone(refused.hook, refused.order, outcome);
    throw lackOfFunds(refused, accepted, driver.accounts?.scale);
  }

  override interruption = () => (this.driver.isInCall ? () => void this.driver.kill() : undefined);

  now(): number {
    return Math.round(preciseTime() - this.zero);
  }

  timeline(): Timeline {
    const witnesses = this.failures.flatMap(({ after }) => after ?? []);
    return timelineOf(this.shown ?? this.driver.history, witnesses, this.driver.canReverse);
  }

  schedule(): readonly ScheduleStep[] {
    return scheduleOf(this.shown ?? this.driver.history);
  }

  async end(): Promise<void> {
    const { spare } = this.options;
    const { fixture } = this.driver;
    const isLeftForNext = spare !== undefined && fixture.isReusable && this.failures.length === 0 && !fixture.problem;
    this.isOver = true;
    this.stopWebhooks();
    try {
      await (isLeftForNext ? spare.leave(fixture) : fixture.end());
    } finally {
      for (const turn of this.turns) void turn.then((endTurn) => endTurn());
    }
  }
}
