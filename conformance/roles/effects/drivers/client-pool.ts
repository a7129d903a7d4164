/** The customers of one run: the steps and actions that they take, and whose order a call of the program is for. */
import { preciseTime } from '../../../../io/clock.ts';
import { actionsBefore, undoesAction } from '../file/flows.ts';
import { type Action, allowed, isFirst } from '../file/spec.ts';
import { CLIENT, changesIn, type State } from '../history/events.ts';
import type { Operation, Order } from '../history/history.ts';
import type { Call, Request } from '../provider/request.ts';
import { type ClientOrder, orderOf } from './client-order.ts';
import { Customer } from './customer.ts';
import { isPossible, take } from './queries.ts';
import { awaitQuiet } from './quiet.ts';
import type { RecordReader } from './record-reader.ts';
import type { RunContext } from './run-context.ts';
import type { Session } from './session.ts';

/** One action of one customer, with all its tries. It becomes an `Operation` of the history once it is sent. */
export interface Attempt extends ClientOrder {
  readonly effect: Action;
  readonly customer: Customer;
  readonly isRepeat: boolean;
  hasLateWebhooks?: boolean;
  isUnpaid?: boolean;
  began?: number;
  ended?: number;
}

/** How an earlier action is taken: as usual, with its webhooks withheld, without paying on its page, or without a wait for its job. */
type Timing = 'in time' | 'late' | 'unpaid' | 'pending';

export class ClientPool {
  readonly first: Customer;
  readonly customers: Customer[] = [];
  readonly attempts: Attempt[] = [];
  /** Those whose requests may be making calls at the moment. */
  acting: readonly Customer[] = [];
  /** A call to a provider named no customer while two were acting. */
  private isAmbiguous = false;
  private readonly context: RunContext;
  private readonly session: Session;
  private readonly records: RecordReader;
  /** Takes the steps of `given` that come only `once`. */
  private readonly staff: Customer;
  private readonly subjects = new WeakMap<Request, string>();

  constructor(session: Session, records: RecordReader) {
    this.context = session.context;
    this.session = session;
    this.records = records;
    this.staff = new Customer(this.context.order);
    this.first = new Customer(`${this.context.order}a`, this.staff);
  }

  get orders(): readonly Order[] {
    const { spec } = this.context;
    const effects = [...spec.effects, ...spec.books].map(({ name }) => name);
    return this.customers.map(({ name }) => ({ name, effects, isAmbiguous: this.isAmbiguous }));
  }

  get operations(): readonly Operation[] {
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
        hasLateWebhooks: attempt.hasLateWebhooks === true,
        isUnpaid: attempt.isUnpaid === true,
        isHinted: this.session.isHinted(attempt, 'do'),
      }));
  }

  /** The customer whom the call names, or else the one who is acting. A worker may be at the job of anybody who has sent a request. */
  subjectOf({ request, route }: Call, isOfWorker: boolean): string {
    const known = this.subjects.get(request);
    if (known !== undefined) return known;
    const named = this.customersNamedIn(request);
    const senders = this.attempts.flatMap(({ began, customer }) => (isOfWorker && began !== undefined ? customer : []));
    const candidates = named.length === 1 ? named : [...this.acting, ...senders];
    if (isFirst(route.verb) && new Set(candidates).size > 1) this.isAmbiguous = true;
    const { name } = candidates[0] ?? this.first;
    this.subjects.set(request, name);
    return name;
  }

  /** Takes the steps of `given`. Returns the other customer, if one is wanted and is not turned away. */
  async admit(isOtherWanted: boolean): Promise<Customer | undefined> {
    await this.takeSteps(this.staff);
    this.customers.push(this.first);
    await this.takeSteps(this.first);
    if (isOtherWanted) {
      const other = new Customer(`${this.context.order}b`, this.staff);
      this.customers.push(other);
      /** What the first customer has taken may be sold out for the second. */
      if (!(await isPossible(this.takeSteps(other)))) this.customers.pop();
    }
    await this.session.deliveries.flush();
    await this.records.readStart(this.customers);
    return this.customers[1];
  }

  newAttempt(customer: Customer, action: Action): Attempt {
    const isRepeat = this.attemptsOf(customer, action).length > 0;
    const keyName = isRepeat ? `${action.name}-again` : action.name;
    const attempt: Attempt = { ...orderOf(customer, action), effect: action, customer, keyName, isRepeat };
    this.attempts.push(attempt);
    return attempt;
  }

  /** Takes the actions and steps that must come before this action. False if one is refused. The webhooks of `late` are withheld. */
  async reach(customer: Customer, action: Action, late?: Action): Promise<boolean> {
    const { spec, lookups, provider } = this.context;
    const path = actionsBefore(action, spec);
    for (const earlier of path) {
      if (this.attemptsOf(customer, earlier).length > 0) continue;
      await this.takeSteps(customer, earlier);
      const needsItUnpaid = (each: Action) => each.unpaid === true && actionsBefore(each, spec).includes(earlier);
      const payment = [...path, action].some(needsItUnpaid) ? 'unpaid' : 'in time';
      const isCancelledEarly = this.context.earlyActions.includes(action.name) && undoesAction(action, earlier);
      const timing = earlier === late ? 'late' : payment;
      if (!(await this.takeAhead(customer, earlier, isCancelledEarly ? 'pending' : timing))) return false;
    }
    if (action.unpaid === true) {
      const place = [...(action.place ?? []), 'unpaid'];
      if (provider.pages.hasUnpaid) lookups.find(place);
      else lookups.miss(place, `no action before ${action.name} has left a payment page open`, true);
    }
    await this.takeSteps(customer, action);
    return true;
  }

  /** Carries out an action that is not under test. Its statements are recorded, since one of them may do the damage. */
  async takeAhead(customer: Customer, action: Action, timing: Timing): Promise<boolean> {
    const { log, provider } = this.context;
    const isLate = timing === 'late';
    const isSentAhead = timing === 'pending';
    const attempt = Object.assign(this.newAttempt(customer, action), {
      hasLateWebhooks: isLate,
      isLeft: isLate,
      isSentAhead,
    });
    const work = () =>
      log.recordingStatements(async () => {
        await this.carryOut(attempt);
        if (timing === 'in time') await this.session.awaitWorker();
      });
    if (timing === 'unpaid') attempt.isUnpaid = await provider.pages.putOff(work);
    else if (isLate) await this.session.deliveries.withhold(work);
    else await work();
    /** Without its webhooks or its job, an action may stay pending. */
    return attempt.outcomes.do === 'ok' || ((isLate || isSentAhead) && attempt.isPending === true);
  }

  /** For the fault `overtaken`: a function that sends an undo of the attempt before it. Undefined if no action can do that. */
  overtaking(attempt: Attempt): (() => Promise<void>) | undefined {
    const { effect: action, customer } = attempt;
    const undoesIt = ({ claims, sum }: Action) =>
      sum === undefined && [...action.claims].some(([name, state]) => state !== 'gone' && claims.get(name) === 'gone');
    const namesTheOrderByItself = (each: Action) =>
      each.after.length === 0 &&
      /\{order(\.uuid)?\}|:order\b/.test(JSON.stringify(each.routes)) &&
      this.session.requests.canSend(orderOf(customer, each));
    const undo = this.context.spec.actions.find((each) => undoesIt(each) && namesTheOrderByItself(each));
    if (undo === undefined || action.after.length > 0) return undefined;
    return async () => {
      const sentAt = preciseTime();
      const early = this.newAttempt(customer, undo);
      this.begin(early);
      /** The client sent the undo second, so it has the last word, although it arrives first. */
      if ((await this.session.sendOnce(early, 'do')) === 'ok') attempt.ended = sentAt;
      early.ended = preciseTime();
    };
  }

  /** Marks the attempt as sent. False if its request lacks a value. */
  begin(attempt: Attempt): boolean {
    const { lookups } = this.context;
    const { name, place = [], routes } = attempt.effect;
    if (!this.session.requests.canSend(attempt)) {
      const [missing] = this.session.requests.missingValuesIn(routes, attempt);
      lookups.miss(place, `no step or action before ${name} has kept {${missing}}`, true);
      return false;
    }
    lookups.find(place);
    attempt.began ??= preciseTime();
    this.acting = [attempt.customer];
    return true;
  }

  async carryOut(attempt: Attempt): Promise<void> {
    if (!this.begin(attempt)) return;
    const outcome = await this.session.sendUntilClear(attempt, 'do');
    const isUnclear = outcome !== 'ok' && outcome !== 'refused' && attempt.isPending !== true;
    if (isUnclear && attempt.effect.retry !== undefined) await this.retryUnlessBooked(attempt);
    attempt.ended ??= preciseTime();
  }

  /** Without a webhook, a shop learns of a payment by a later action that makes the same effect: its return page. */
  async letBuyersReturn(): Promise<void> {
    const { spec, provider, faults, log } = this.context;
    provider.pages.letCustomersPay();
    for (const { effect, subject, state, call } of provider.pages.paid) {
      const buyer = this.customers.find(({ name }) => name === subject);
      const hasWebhook = spec.services.some(({ name, webhook }) => name === call.effect.at && webhook !== undefined);
      const page = buyer === undefined || hasWebhook ? undefined : this.returnPageFor(buyer, effect, state);
      if (buyer === undefined || page === undefined) continue;
      if (faults.offer(page.name, allowed(['never-returns'], spec, page)) !== undefined)
        log.noteInjection('never-returns', `the buyer has paid, and never sends ${page.name}`);
      else
        await faults.within(null, async () => {
          if (await isPossible(this.takeSteps(buyer, page))) await this.takeAhead(buyer, page, 'in time');
        });
    }
  }

  /** An action that leads to the state of the payment, and that is the next one for this buyer. */
  private returnPageFor(buyer: Customer, effect: string, state: State | string): Action | undefined {
    const { spec } = this.context;
    const hasSent = (action: Action) => this.attemptsOf(buyer, action).some(({ began }) => began !== undefined);
    const isNext = (action: Action) =>
      action.after.length > 0 && !hasSent(action) && actionsBefore(action, spec).every(hasSent);
    return spec.actions.find((action) => action.claims.get(effect) === state && action.atMost !== 0 && isNext(action));
  }

  /** A request names a customer by the order, by a value that only this customer has kept, or by the id of a payment of theirs. */
  private customersNamedIn({ raw, text: body }: Request): readonly Customer[] {
    const text = `${raw.url} ${JSON.stringify(raw.headers)} ${body}`;
    const words = text.split(/[^\w-]+/);
    const owners = this.context.events
      .flatMap(changesIn)
      .flatMap(({ id, subject }) => (words.includes(id) ? subject : []));
    const otherThan = (customer: Customer) => this.customers.find((each) => each !== customer);
    return this.customers.filter((each) => owners.includes(each.name) || each.isNamedIn(text, otherThan(each)));
  }

  private attemptsOf(customer: Customer, action: Action): readonly Attempt[] {
    return this.attempts.filter((each) => each.customer === customer && each.effect === action);
  }

  /** Takes the steps of `given` for the start, or those that come just before an action. */
  private async takeSteps(customer: Customer, action?: Action): Promise<void> {
    this.acting = [customer];
    const isStaff = customer === this.staff;
    for (const step of this.context.spec.given)
      if ((step.once === true) === isStaff && step.before === action?.name)
        await take(this.session, { ...orderOf(customer, step), keyName: step.name });
  }

  /** The client waits, and then believes the books, as a person at a back office does. */
  private async retryUnlessBooked(attempt: Attempt): Promise<void> {
    const { context, session } = this;
    const isBooked = await context.faults.within(null, async () => {
      await session.process.ensureRunning();
      await awaitQuiet(context);
      return this.records.isBooked(attempt.effect, attempt.customer);
    });
    context.log.note(CLIENT, `${isBooked ? 'finds' : 'does not find'} ${attempt.effect.name} in the books`);
    if (isBooked) attempt.outcomes.do = 'ok';
    else delete attempt.outcomes.do;
    await session.sendUntilClear(attempt, 'do');
  }
}
