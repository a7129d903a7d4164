/** One case against a vendor's hooks. It lets the driver call them as the kit would, and makes checks of what `judge.ts` finds. */

import { isDeepStrictEqual } from 'node:util';
import type { Target } from '../../../harness/process/targets/target.ts';
import { type Identity, Trial, type TrialOptions } from '../../../harness/trial.ts';
import { preciseTime, sleep } from '../../../io/clock.ts';
import { CannotStart, NotApplicable, Unanswered } from '../../../io/could-not-run.ts';
import { type HookName, hookFor, type Outcome } from '../../../kit/sink/hooks.ts';
import type { ScheduleStep } from '../../../properties/results/result.ts';
import type { Timeline } from '../../../properties/results/timeline.ts';
import type { Hooked } from '../fixture/fixture.ts';
import { BROKEN_BEFORE, MoneyComparison } from '../money/comparison.ts';
import { whyTimeStands } from '../time/hooks-clock.ts';
import { HooksDriver } from './driver.ts';
import {
  type Answered,
  type Called,
  type Count,
  isClear,
  nameOf,
  noteAnswer,
  type Order,
  type Plan,
  type Sight,
} from './history.ts';
import {
  attributed,
  type Breach,
  judgeAnswer,
  judgeBooks,
  judgeChanges,
  judgeLastTry,
  judgeReference,
  RULE_OF,
  reasonFor,
  type Suspect,
} from './judge.ts';
import { isRefusalOfNewOrder, lackOfFunds } from './lack-of-funds.ts';
import { eventsShowing, scheduleOf, timelineOf } from './narration.ts';
import { MAX_TRYING_MS, mayBeRecovering, PAUSES_MS } from './retries.ts';

export type HooksTarget = Target & Hooked;

export interface Learnt {
  readonly sight: Sight | null;
  readonly canReserve: boolean;
  readonly hasLedger: boolean;
  /** What the cases could not look for, as lines under `Not tested`. */
  readonly unseen: readonly string[];
  /** The same for time. A case that has tried to skip some always leaves a line. */
  readonly unmovedClocks: readonly string[];
}

export const NO_PROVIDER = 'only for hooks that call a provider which the harness mocks';
export const NO_DATABASE = 'only for hooks with a `database`';
export const NO_LEDGER = 'only for hooks with a `ledger`';

/** What a trial must know of its case before the hooks start. */
export interface Demands {
  readonly needs: readonly string[];
  readonly skipsTime?: boolean;
}

type Call = readonly [HookName, Order, (Plan | undefined)?];

const withStop = (breach: Breach, order: Order | undefined): Breach =>
  order?.stop === undefined ? breach : { ...breach, saw: `${order.stop}. ${breach.saw}` };

export class HooksTrial extends Trial {
  /** Baselines know hooks by this name. */
  readonly identity: Identity = { name: "the sink kit on the vendor's hooks", version: this.options.version };
  readonly source = (this.options.target as HooksTarget).source;
  readonly driver: HooksDriver;
  /** See `Learnt.unseen`. */
  readonly unseen = new Set<string>();
  readonly unmovedClocks = new Set<string>();
  readonly money: MoneyComparison;
  private readonly needs: Demands['needs'];
  private readonly zero = preciseTime();
  private suspect: Suspect | undefined;

  constructor(options: TrialOptions, sight: Sight | null, { needs, skipsTime = false }: Demands = { needs: [] }) {
    super(options);
    const hasClock = skipsTime && whyTimeStands(options, sight) === undefined;
    this.driver = new HooksDriver(options.target as HooksTarget, { ...options, name: this.name }, sight, hasClock);
    this.money = new MoneyComparison(this.driver, (breach, order) => this.fail(withStop(breach, order)));
    this.needs = needs;
  }

  /** Most cases need something that many hooks lack, and those are not even started for them. */
  async start(): Promise<void> {
    const { driver, needs } = this;
    const hasStartedBefore = driver.sight !== null;
    const { database, ledger = this.source.file?.spec.ledger } = this.options.target as HooksTarget;
    if (hasStartedBefore && needs.includes('provider') && !driver.callsProvider) throw new NotApplicable(NO_PROVIDER);
    if (hasStartedBefore && needs.includes('database') && database === undefined) throw new NotApplicable(NO_DATABASE);
    if (hasStartedBefore && needs.includes('ledger') && ledger === undefined) throw new NotApplicable(NO_LEDGER);
    await driver.start().catch((error: unknown) => {
      const isDueToClock =
        hasStartedBefore && error instanceof CannotStart && driver.fixture.clock?.variables.LD_PRELOAD;
      throw isDueToClock ? new NotApplicable(`the hooks do not start on the harness's clock: ${error.message}`) : error;
    });
    await this.money.begin();
    driver.sight ??= await this.unlessMute(driver.findSight((order) => this.afterFirstCall(order)));
    if (this.money.wasBrokenBefore) this.unseen.add(BROKEN_BEFORE);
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

  /** A command that answers no call at all would fail every further case in the same slow way. */
  unlessMute<T>(work: Promise<T>): Promise<T> {
    return work.catch((error: unknown) => {
      if (error instanceof Unanswered) this.hopeless = error.message;
      throw error;
    });
  }

  get canReserve(): boolean {
    return this.driver.fixture.canReserve;
  }

  get callsProvider(): boolean {
    return this.driver.callsProvider;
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
    const before = await Promise.all(calls.map(([, order]) => this.review(order)));
    const withCount = async (called: Answered) => ({ called, after: await driver.count(called.order) });
    const answered = await Promise.all(
      send === undefined ? calls.map((each) => driver.ask(...each).then(withCount)) : (await send()).map(withCount),
    );
    const all = answered.map(({ called }) => called);
    if (driver.provider.isAmbiguous) throw new NotApplicable('its requests do not say which key they are for');
    const refusal = answered.find(({ called, after }) => isRefusalOfNewOrder(called, after, this.canReserve));
    if (refusal !== undefined && !this.callsProvider) await this.endIfFundsAreUsedUp(refusal.called);
    for (const [index, { called, after }] of answered.entries()) {
      /** `not now` speaks only for the requests of its own call, and those of overlapping calls look alike. */
      const overlaps = all.some((other) => other !== called && other.order === called.order);
      if (!overlaps || called.outcome !== 'not now') this.judge(called, before[index] as Count, after);
    }
    await this.money.afterCalls();
    return all;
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
      if (isLastTry && !mayBeRecovering(this.driver.history, preciseTime()))
        this.report(judgeLastTry(called, await this.driver.count(order)), called);
      await sleep(PAUSES_MS[tries] ?? 1_000);
    }
  }

  /** Judges what the books hold for an order, and returns it. */
  async review(order: Order): Promise<Count> {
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
    this.fail(withStop(attributed(found, order, this.suspect), order), failed, mayBeLate);
  }

  private fail(breach: Breach, failed?: Called | Order, mayBeLate = false): never {
    const { hook, saw } = breach;
    const events = eventsShowing(this.driver.history, hook, failed);
    this.check({
      clause: RULE_OF[hook],
      ok: false,
      saw,
      reason: reasonFor(breach, events),
      mayBeLate,
      after: events.at(-1),
    });
    throw new Error(saw);
  }

  private judge(called: Answered, before: Count, after: Count): void {
    const { history, provider } = this.driver;
    const { binding, own } = this.source.file ?? {};
    this.report(judgeChanges(called, provider.books.compared), called);
    this.report(judgeAnswer(called, before, after, binding !== undefined && own !== undefined), called);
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
    if (outcome === 'refused') throw lackOfFunds(refused, accepted, hasLedger);
  }

  override interruption = () => (this.driver.isInCall ? () => void this.driver.kill() : undefined);

  now(): number {
    return Math.round(preciseTime() - this.zero);
  }

  timeline(): Timeline {
    const witnesses = this.failures.flatMap(({ after }) => after ?? []);
    return timelineOf(this.driver.history, witnesses, this.driver.canReverse);
  }

  schedule(): readonly ScheduleStep[] {
    return scheduleOf(this.driver.history);
  }

  async end(): Promise<void> {
    const [{ spare }, { fixture }] = [this.options, this.driver];
    await (spare !== undefined && fixture.isReusable && this.failures.length === 0
      ? spare.leave(fixture)
      : fixture.end());
  }
}
