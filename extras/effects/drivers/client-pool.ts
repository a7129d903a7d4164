/**
 * The simulated customers of one run with actions. The first customer sends the tested action, and a second one exists only to send a concurrent
 * request. Before an action, a customer takes the *steps* of `given`, such as a login, and the actions that it comes `after`.
 * The pool keeps each action that a customer sends as an `ActionAttempt`. It also tells whose order a call to a provider is for.
 *
 * `lookups.find` and `lookups.miss` note whether a part of the effects file could be used. A miss whose last argument is true keeps the test from
 * passing, unless some run finds that part. An action's or step's `place` is its path in the file. A *return page* is the action that a buyer sends after
 * paying on a provider's page.
 */

import { actionsBefore, isReturnPage, undoesAction } from '../../../conformance/harness/effects-file/flows.ts';
import { type Action, faultsNotExcluded, isCreating } from '../../../conformance/harness/effects-file/spec.ts';
import { CLIENT, changesIn, type EffectState } from '../../../conformance/harness/events/events.ts';
import type { MockCall, MockRequest } from '../../../conformance/harness/mocks/request.ts';
import { fileWordOfState, type Resource } from '../../../conformance/harness/mocks/resource.ts';
import { preciseTime } from '../../../conformance/io/clock.ts';
import { mustNeverSucceed } from '../file/queries.ts';
import { clientWaitBefore } from '../history/gaps.ts';
import type { ClientOperation, CountedOrder } from '../history/history.ts';
import { type ClientOrder, newClientOrder } from './client-order.ts';
import { Customer } from './customer.ts';
import { logInAgain, succeedsUnlessSetupFails, takeSetupStep } from './queries.ts';
import type { RecordReader } from './record-reader.ts';
import type { RunContext } from './run-context.ts';
import type { ClientSession } from './session.ts';
import { waitUntilOnlyPolling } from './short-waits.ts';

/** One action of one customer, with all its tries. It becomes a `ClientOperation` of the history once it is sent. */
export interface ActionAttempt extends ClientOrder {
  readonly effect: Action;
  readonly customer: Customer;
  /** The customer has taken this action before, under another key. */
  readonly isRepeat: boolean;
  /** True if the action's webhooks were withheld, so that they can race with the tested action. */
  hasLateWebhooks?: boolean;
  /** True if the action has opened a payment page, on which the customer has not paid. */
  isUnpaid?: boolean;
  /** True for the tested action and its concurrent request, if two customers send different actions at once. */
  meetsOtherAction?: true;
  /** When it was first sent, and when the client was through with it. The checker orders a customer's actions by these times. */
  began?: number;
  ended?: number;
}

/**
 * How an action before the tested one is taken:
 * - `in time`: to its end, with its webhooks and its job.
 * - `late`: its webhooks are withheld.
 * - `unpaid`: the customer does not pay on its payment page.
 * - `pending`: the client does not wait for its job.
 */
type Timing = 'in time' | 'late' | 'unpaid' | 'pending';

const AS_REFUSED = { outcome: 'refused', isPending: false } as const;

export class ClientPool {
  readonly first: Customer;
  readonly customers: Customer[] = [];
  readonly attempts: ActionAttempt[] = [];
  /** The customers whose requests may be making calls at the moment. */
  activeCustomers: readonly Customer[] = [];
  /** A call began an effect and named no customer while two were acting, so the effect may be counted for the wrong one. */
  private isAmbiguous = false;
  private readonly context: RunContext;
  private readonly session: ClientSession;
  private readonly records: RecordReader;
  /** This pseudo-customer only takes the steps of `given` that have `once`, such as creating a product. All customers share the values that it keeps. */
  private readonly sharedCustomer: Customer;
  /** What `subjectOf` has said for each call, so that it says the same when it is asked again. */
  private readonly subjects = new WeakMap<MockRequest, string>();
  /** The payments whose buyer has had the chance to come back to the return page. */
  private readonly paymentsWithReturnDecided = new Set<Resource>();

  constructor(session: ClientSession, records: RecordReader) {
    this.context = session.context;
    this.session = session;
    this.records = records;
    this.sharedCustomer = new Customer(this.context.order);
    this.first = new Customer(`${this.context.order}a`, this.sharedCustomer);
  }

  get orders(): readonly CountedOrder[] {
    const { spec } = this.context;
    const effects = [...spec.effects, ...spec.books].map(({ name }) => name);
    return this.customers.map(({ name }) => ({ name, effects, isAmbiguous: this.isAmbiguous }));
  }

  get operations(): readonly ClientOperation[] {
    return this.attempts
      .filter(({ began }) => began !== undefined)
      .map((attempt) => ({
        name: attempt.effect.name,
        verb: 'do',
        order: attempt.name,
        claims: Object.fromEntries(attempt.effect.claims),
        outcome: attempt.outcomes.do ?? 'unknown',
        began: attempt.began,
        ended: attempt.ended,
        ids: [...attempt.ids],
        isPending: attempt.isPending === true,
        ...(attempt.wasPending && { wasPending: true }),
        isRepeat: attempt.isRepeat,
        ...(attempt.isEarly && { isEarly: true }),
        ...(attempt.meetsOtherAction && { meetsOtherAction: true }),
        hasLateWebhooks: attempt.hasLateWebhooks === true,
        isUnpaid: attempt.isUnpaid === true,
        isHinted: this.session.hasIdempotentHint(attempt, 'do'),
        ...(attempt.isPending && mustNeverSucceed(attempt.effect, this.context.spec) && AS_REFUSED),
      }));
  }

  /**
   * Returns the order that a call to a provider is for: that of the customer whom the call names, or else of the one who is acting. A call of the
   * worker may also be for any customer who has sent a request earlier.
   */
  subjectOf({ request, route }: MockCall, isOfWorker: boolean): string {
    const known = this.subjects.get(request);
    if (known !== undefined) return known;
    const named = this.customersNamedIn(request);
    const sent = this.attempts.filter(({ began }) => began !== undefined);
    const senders = isOfWorker ? sent.map(({ customer }) => customer) : [];
    const candidates = named.length === 1 ? named : [...this.activeCustomers, ...senders];
    if (isCreating(route.verb) && new Set(candidates).size > 1) this.isAmbiguous = true;
    const { name } = candidates[0] ?? this.first;
    this.subjects.set(request, name);
    return name;
  }

  /** Creates the customers, takes their steps of `given`, and reads the books. Returns the second customer, if there is one. */
  async setUpCustomers(isOtherWanted: boolean): Promise<Customer | undefined> {
    await this.takeSteps(this.sharedCustomer);
    this.customers.push(this.first);
    await this.takeSteps(this.first);
    if (isOtherWanted) {
      const other = new Customer(`${this.context.order}b`, this.sharedCustomer);
      this.customers.push(other);
      /** What the first customer has taken may be sold out for the second. */
      if (!(await succeedsUnlessSetupFails(this.takeSteps(other)))) this.customers.pop();
    }
    await this.session.deliveries.flush();
    await this.session.background.awaitWorkOfSetup();
    await this.records.readStart(this.customers);
    return this.customers[1];
  }

  /**
   * Logs the customers in again, since a login may not have outlasted a pause or a restart. `next` is the action for which that is needed, and
   * `pattern` says which steps are logins. Returns whether some customer has logged in.
   */
  async logInAgain(next: Action, pattern?: RegExp): Promise<boolean> {
    let hasLoggedIn = false;
    for (const customer of this.customers) {
      const logIn = () => succeedsUnlessSetupFails(logInAgain(this.session, newClientOrder(customer, next), pattern));
      hasLoggedIn = (await this.context.faults.within(null, logIn)) || hasLoggedIn;
    }
    return hasLoggedIn;
  }

  newAttempt(customer: Customer, action: Action): ActionAttempt {
    const isRepeat = this.attemptsOf(customer, action).length > 0;
    const keyName = isRepeat ? `${action.name}-again` : action.name;
    const attempt: ActionAttempt = { ...newClientOrder(customer, action), effect: action, customer, keyName, isRepeat };
    this.attempts.push(attempt);
    return attempt;
  }

  /**
   * Takes the actions and steps that must come before this action, each after the client's extra wait for it. Returns false if one of those actions does
   * not succeed. `late` may name one of them, whose webhooks are then withheld.
   */
  async takePrerequisitesOf(customer: Customer, action: Action, late?: Action): Promise<boolean> {
    if (!(await this.takeEarlierActions(customer, action, late))) return false;
    await this.awaitGap(action);
    await this.takeSteps(customer, action);
    return true;
  }

  /** Does what `takePrerequisitesOf` does, after one of the earlier actions was refused. The customer takes that action again, under a new key. */
  async retryPrerequisitesOf(customer: Customer, action: Action): Promise<boolean> {
    const wasRefused = (earlier: Action) => this.attemptsOf(customer, earlier).at(-1)?.outcomes.do === 'refused';
    const refused = actionsBefore(action, this.context.spec).find(wasRefused);
    if (refused === undefined) return false;
    const hasSucceeded = await this.takeUntestedAction(customer, refused, this.timingOf(refused, action, undefined));
    return hasSucceeded && this.takePrerequisitesOf(customer, action);
  }

  /** Like `takePrerequisitesOf` without the last wait, for an action that is sent as a rival at a given moment. */
  async takePrerequisitesAtOnce(customer: Customer, action: Action): Promise<void> {
    if (await this.takeEarlierActions(customer, action)) await this.takeSteps(customer, action);
  }

  /** A job that runs while the client waits may be to blame for a violation, so its statements are recorded. */
  private awaitGap({ name }: Action): Promise<void> {
    return this.context.log.recordingStatements(() => this.session.background.waitBeforeRequest(name));
  }

  private async takeEarlierActions(customer: Customer, action: Action, late?: Action): Promise<boolean> {
    for (const earlier of actionsBefore(action, this.context.spec)) {
      if (this.attemptsOf(customer, earlier).length > 0) continue;
      await this.awaitGap(earlier);
      await this.takeSteps(customer, earlier);
      if (!(await this.takeUntestedAction(customer, earlier, this.timingOf(earlier, action, late)))) return false;
    }
    if (action.unpaid === true) this.lookUpUnpaidPage(action);
    return true;
  }

  /** How `earlier` must be taken, so that `action` can follow it. */
  private timingOf(earlier: Action, action: Action, late: Action | undefined): Timing {
    const { spec, gaps } = this.context;
    const isCancelledWhilePending = clientWaitBefore(action.name, gaps) === 'pending' && undoesAction(action, earlier);
    if (isCancelledWhilePending) return 'pending';
    if (earlier === late) return 'late';
    const needsItUnpaid = (each: Action) => each.unpaid === true && actionsBefore(each, spec).includes(earlier);
    return [...actionsBefore(action, spec), action].some(needsItUnpaid) ? 'unpaid' : 'in time';
  }

  /** An action with `unpaid` is tested as the file asks only if a payment page is open. */
  private lookUpUnpaidPage({ name, place = [] }: Action): void {
    const { lookups, provider } = this.context;
    if (provider.pages.hasUnpaid) lookups.noteFound([...place, 'unpaid']);
    else lookups.noteMissed([...place, 'unpaid'], `no action before ${name} has left a payment page open`, true);
  }

  /**
   * Carries out an action that is not under test, and returns whether it has succeeded. Its statements are recorded, since one
   * may be to blame.
   */
  async takeUntestedAction(customer: Customer, action: Action, timing: Timing): Promise<boolean> {
    const { log, provider, races } = this.context;
    const isLate = timing === 'late';
    const isSentAhead = timing === 'pending';
    /** The next action is refused once this one's job is done, so the worker must not begin that job. */
    if (isSentAhead) races.pauseWorker();
    const attempt = Object.assign(this.newAttempt(customer, action), {
      hasLateWebhooks: isLate,
      hasClientMovedOn: isLate,
      skipsWaitForJob: isSentAhead,
    } satisfies Partial<ActionAttempt>);
    const work = () =>
      log.recordingStatements(async () => {
        await this.sendAttemptWithRetries(attempt);
        if (timing === 'in time') await this.session.awaitWorker();
      });
    if (timing === 'unpaid') attempt.isUnpaid = await provider.pages.delayPaymentsOf(work);
    else if (isLate) await this.session.deliveries.withhold(work);
    else await work();
    /** Without its webhooks or its job, an action may stay pending. */
    return attempt.outcomes.do === 'ok' || ((isLate || isSentAhead) && attempt.isPending === true);
  }

  /**
   * For the fault `overtaken`: a function that sends the action which undoes this attempt, ahead of it. Undefined if there is
   * none.
   */
  senderOfEarlyUndo(attempt: ActionAttempt): (() => Promise<void>) | undefined {
    const { effect: action, customer } = attempt;
    const undoesIt = ({ claims, sum }: Action) =>
      sum === undefined && [...action.claims].some(([name, state]) => state !== 'gone' && claims.get(name) === 'gone');
    const namesTheOrderByItself = (each: Action) =>
      each.after.length === 0 &&
      /\{order(\.uuid)?\}|:order\b/.test(JSON.stringify(each.routes)) &&
      this.session.requests.canSend(newClientOrder(customer, each));
    const undo = this.context.spec.actions.find((each) => undoesIt(each) && namesTheOrderByItself(each));
    if (undo === undefined || action.after.length > 0) return undefined;
    return async () => {
      const sentAt = preciseTime();
      const early = this.newAttempt(customer, undo);
      this.markAsSent(early);
      /**
       * The client has sent the undo second, although it arrives first. So a successful undo is recorded as following the
       * attempt.
       */
      if ((await this.session.sendOnce(early, 'do')) === 'ok') attempt.ended = sentAt;
      early.ended = preciseTime();
    };
  }

  /** Marks the attempt as sent. False if its request lacks a value. */
  markAsSent(attempt: ActionAttempt): boolean {
    const { lookups } = this.context;
    const { name, place = [], routes } = attempt.effect;
    if (!this.session.requests.canSend(attempt)) {
      const [missing] = this.session.requests.missingValuesIn(routes, attempt);
      lookups.noteMissed(place, `no step or action before ${name} has kept {${missing}}`, true);
      return false;
    }
    lookups.noteFound(place);
    attempt.began ??= preciseTime();
    this.activeCustomers = [attempt.customer];
    return true;
  }

  /** Sends the attempt unless its outcome is clear already, and retries it as far as that is safe. */
  async sendAttemptWithRetries(attempt: ActionAttempt): Promise<void> {
    if (!this.markAsSent(attempt)) return;
    const outcome = await this.session.sendUntilClear(attempt, 'do');
    const isUnclear = outcome !== 'ok' && outcome !== 'refused' && attempt.isPending !== true;
    if (isUnclear && attempt.effect.retry !== undefined) await this.retryUnlessBooked(attempt);
    attempt.ended ??= preciseTime();
  }

  /**
   * Each buyer who has paid at a provider without a webhook now sends the return page, unless the fault `never-returns` is due. A
   * further call concerns only the payments that have been made since.
   */
  async sendReturnPagesAfterPayment(): Promise<void> {
    const { spec, provider, faults, log } = this.context;
    provider.pages.letCustomersPay();
    for (const payment of this.newPayments) {
      this.paymentsWithReturnDecided.add(payment);
      const { buyer, page } = this.returnAfter(payment) ?? {};
      if (buyer === undefined || page === undefined) continue;
      if (faults.offer(page.name, faultsNotExcluded(['never-returns'], spec, page)) !== undefined) {
        log.noteInjection('never-returns', `the buyer has paid, and never sends ${page.name}`);
        continue;
      }
      await this.awaitGap(page);
      await faults.within(null, async () => {
        if (await succeedsUnlessSetupFails(this.takeSteps(buyer, page)))
          await this.takeUntestedAction(buyer, page, 'in time');
      });
    }
  }

  /** Until a buyer has returned, the program may know nothing of the payment. */
  get isReturnPageOutstanding(): boolean {
    return this.newPayments.some((payment) => this.returnAfter(payment) !== undefined);
  }

  private get newPayments(): readonly Resource[] {
    return this.context.provider.pages.paid.filter((payment) => !this.paymentsWithReturnDecided.has(payment));
  }

  /**
   * Returns the buyer of a payment and the return page to send. It is undefined if a webhook tells the program of the payment, or if there is no
   * such page.
   */
  private returnAfter({ effect, subject, state, call }: Resource): { buyer: Customer; page: Action } | undefined {
    const { services } = this.context.spec;
    const buyer = this.customers.find(({ name }) => name === subject);
    const hasWebhook = services.some(({ name, webhook }) => name === call.effect.at && webhook !== undefined);
    const needsNoPage = buyer === undefined || hasWebhook || state === 'created';
    const page = needsNoPage ? undefined : this.returnPageFor(buyer, effect, fileWordOfState(state));
    return buyer && page && { buyer, page };
  }

  /** The return page that this buyer can send next. */
  private returnPageFor(buyer: Customer, effect: string, state: EffectState | string): Action | undefined {
    const { spec } = this.context;
    const hasSent = (action: Action) => this.attemptsOf(buyer, action).some(({ began }) => began !== undefined);
    const isNext = (action: Action) => !hasSent(action) && actionsBefore(action, spec).every(hasSent);
    return spec.actions.find((action) => isReturnPage(action, effect, state) && isNext(action));
  }

  /** A request names a customer by the order, by a value that only this customer has kept, or by the id of a payment of theirs. */
  private customersNamedIn({ raw, text: body }: MockRequest): readonly Customer[] {
    const text = `${raw.url} ${JSON.stringify(raw.headers)} ${body}`;
    const words = text.split(/[^\w-]+/);
    const namedPayments = this.context.events.flatMap(changesIn).filter(({ id }) => words.includes(id));
    const owners = namedPayments.map(({ subject }) => subject);
    const otherThan = (customer: Customer) => this.customers.find((each) => each !== customer);
    return this.customers.filter((each) => owners.includes(each.name) || each.isNamedIn(text, otherThan(each)));
  }

  private attemptsOf(customer: Customer, action: Action): readonly ActionAttempt[] {
    return this.attempts.filter((each) => each.customer === customer && each.effect === action);
  }

  /** Takes the steps of `given` for the start, or those that come just before an action. */
  private async takeSteps(customer: Customer, action?: Action): Promise<void> {
    this.activeCustomers = [customer];
    const isShared = customer === this.sharedCustomer;
    const steps = this.context.spec.given.filter(
      ({ once = false, before }) => once === isShared && before === action?.name,
    );
    for (const step of steps)
      await takeSetupStep(this.session, { ...newClientOrder(customer, step), keyName: step.name });
  }

  /**
   * For an action with `retry` whose outcome is unclear. Like a person in a back office, the client sends it again only if the
   * books lack it.
   */
  private async retryUnlessBooked(attempt: ActionAttempt): Promise<void> {
    const { context, session } = this;
    const isBooked = await context.faults.within(null, async () => {
      await context.supervisor.ensureRunning();
      await waitUntilOnlyPolling(context);
      return this.records.isBooked(attempt.effect, attempt.customer);
    });
    context.log.note(CLIENT, `${isBooked ? 'finds' : 'does not find'} ${attempt.effect.name} in the books`);
    if (isBooked) attempt.outcomes.do = 'ok';
    else delete attempt.outcomes.do;
    await session.sendUntilClear(attempt, 'do');
  }
}
