/** The customers of one run: the steps and actions that they take, and whose order a call of the program is for. */
import { preciseTime } from '../../../../io/clock.ts';
import { actionsBefore } from '../file/flows.ts';
import { type Action, allowed, isFirst } from '../file/spec.ts';
import type { Call, Request } from '../provider/request.ts';
import { isOpen } from '../verdict/claims.ts';
import { CLIENT, callsIn, changesIn } from '../verdict/events.ts';
import type { Attempt } from '../verdict/runs.ts';
import { type Bookkeeper, orderOf } from './books.ts';
import { Customer } from './customer.ts';
import { take, Unprepared } from './queries.ts';
import type { Order, Session } from './session.ts';
import type { Stage } from './stage.ts';

export type Tried = Order & Attempt & { readonly customer: Customer };

export class Clientele {
  readonly first: Customer;
  readonly customers: Customer[] = [];
  readonly attempts: Tried[] = [];
  /** Those whose requests may be making calls at the moment. */
  acting: readonly Customer[] = [];
  /** A call to a provider named no customer while two were active. */
  isAmbiguous = false;
  private readonly stage: Stage;
  private readonly session: Session;
  private readonly bookkeeper: Bookkeeper;
  private readonly staff: Customer;
  private readonly subjects = new WeakMap<Request, string>();

  constructor(session: Session, bookkeeper: Bookkeeper) {
    this.stage = session.stage;
    this.session = session;
    this.bookkeeper = bookkeeper;
    this.staff = new Customer(this.stage.order);
    this.first = new Customer(`${this.stage.order}a`, this.staff);
  }

  subjectOf({ request, route }: Call): string {
    const { raw } = request;
    const text = `${raw.url} ${JSON.stringify(raw.headers)} ${request.text}`;
    const [one, other] = this.customers;
    /** A refund names its payment, whose owner is known. */
    const words = text.split(/[^\w-]+/);
    const owners = this.stage.events
      .flatMap(changesIn)
      .flatMap(({ id, subject }) => (words.includes(id) ? subject : []));
    const named = this.customers.filter(
      (each) => owners.includes(each.name) || each.isNamedIn(text, each === one ? other : one),
    );
    const candidates = named.length === 1 ? named : this.acting;
    const subject = this.subjects.get(request) ?? (candidates[0] ?? this.first).name;
    if (!this.subjects.has(request) && isFirst(route.verb)) this.isAmbiguous ||= new Set(candidates).size > 1;
    this.subjects.set(request, subject);
    return subject;
  }

  /** Takes the steps of `given`. Returns the other customer, if one is wanted and is not turned away. */
  async admit(isOtherWanted: boolean): Promise<Customer | undefined> {
    const other = new Customer(`${this.stage.order}b`, this.staff);
    await this.takeSteps(this.staff);
    this.customers.push(this.first);
    await this.takeSteps(this.first);
    if (isOtherWanted) {
      this.customers.push(other);
      /** What the first customer has taken may be sold out for the second. */
      if (!(await isPossible(this.takeSteps(other)))) this.customers.pop();
    }
    await this.session.deliveries.flush();
    await this.bookkeeper.open(this.customers);
    return this.customers[1];
  }

  attempt(customer: Customer, action: Action): Tried {
    const isAgain = this.hasAttempt(customer, action);
    const keyName = isAgain ? `${action.name}-again` : action.name;
    const attempt: Tried = { effect: action, name: customer.name, customer, keyName, isAgain, ids: [], heard: {} };
    this.attempts.push(attempt);
    return attempt;
  }

  /** Takes the actions and the steps that must come before this action. The webhooks of `late` are withheld. */
  async reach(customer: Customer, action: Action, late?: Action): Promise<boolean> {
    const { spec, lookups, provider } = this.stage;
    const way = actionsBefore(action, spec);
    for (const before of way) {
      if (this.hasAttempt(customer, before)) continue;
      await this.takeSteps(customer, before);
      const isEarly = (each: Action) => each.unpaid === true && actionsBefore(each, spec).includes(before);
      const timing = before === late ? 'late' : [...way, action].some(isEarly) ? 'unpaid' : 'in time';
      if (!(await this.takeAhead(customer, before, timing))) return false;
    }
    if (action.unpaid === true) {
      const path = [...(action.place ?? []), 'unpaid'];
      if (provider.pages.hasUnpaid) lookups.find(path);
      else lookups.miss(path, `no action before ${action.name} has left a payment page open`, true);
    }
    await this.takeSteps(customer, action);
    return true;
  }

  /** Carries an action out without faults. If its webhooks are late, its outcome may be left pending. */
  async takeAhead(customer: Customer, action: Action, timing: 'in time' | 'late' | 'unpaid'): Promise<boolean> {
    const isLate = timing === 'late';
    const attempt = Object.assign(this.attempt(customer, action), { isLate, isLeft: isLate });
    const work = () => this.carryOut(attempt);
    if (timing === 'unpaid') attempt.isUnpaid = await this.stage.provider.pages.putOff(work);
    else await (isLate ? this.session.deliveries.withhold(work) : work());
    return attempt.heard.do === 'ok' || (isLate && attempt.isPending === true);
  }

  /** Sends an action that undoes the attempt, while that is on its way. Undefined if none can name the order by itself. */
  overtaking(attempt: Tried): (() => Promise<void>) | undefined {
    const { effect: action, customer } = attempt;
    const { spec } = this.stage;
    const undo = spec.actions.find(
      (each) =>
        [...action.claims].some(([name, state]) => state !== 'gone' && each.claims.get(name) === 'gone') &&
        each.sum === undefined &&
        each.after.length === 0 &&
        /\{order(\.uuid)?\}|:order\b/.test(JSON.stringify(each.routes)) &&
        this.session.canSend(orderOf(customer, each)),
    );
    if (undo === undefined || action.after.length > 0) return undefined;
    return async () => {
      const [sent, early] = [preciseTime(), this.attempt(customer, undo)];
      this.begin(early);
      if ((await this.session.once(early, 'do')) === 'ok') attempt.ended = sent;
      early.ended = preciseTime();
    };
  }

  /** After a jump a hold may have expired, and a page too. */
  age(): void {
    const pages = callsIn(this.stage.events).filter(({ isPage }) => isPage);
    for (const each of this.attempts) {
      each.mayLapse = true;
      each.isUnpaid ||= pages.some(
        ({ subject, effect }) => subject === each.name && (each.effect.claims.get(effect ?? '') ?? 'gone') !== 'gone',
      );
    }
  }

  /** False if the request lacks a value. */
  begin(attempt: Tried): boolean {
    if (!this.session.canSend(attempt)) {
      const path = attempt.effect.place ?? [];
      const [name] = this.session.lacksIn(attempt.effect.routes, attempt);
      this.stage.lookups.miss(path, `no step or action before ${attempt.effect.name} has kept {${name}}`, true);
      return false;
    }
    this.stage.lookups.find(attempt.effect.place ?? []);
    attempt.began ??= preciseTime();
    this.acting = [attempt.customer];
    return true;
  }

  async carryOut(attempt: Tried): Promise<void> {
    if (!this.begin(attempt)) return;
    await this.session.clarify(attempt, 'do');
    if (attempt.effect.retry !== undefined && isOpen(attempt) && attempt.isPending !== true)
      await this.retryUnlessBooked(attempt);
    attempt.ended ??= preciseTime();
  }

  /** Without a webhook, a shop learns of a payment by a later action that makes the same effect: its return page. */
  async letBuyersReturn(): Promise<void> {
    const { stage } = this;
    const { spec } = stage;
    stage.provider.pages.letCustomersPay();
    for (const { effect, subject, state, call } of stage.provider.pages.paid) {
      const buyer = this.customers.find(({ name }) => name === subject);
      const isTold = spec.services.some(({ name, webhook }) => name === call.effect.at && webhook !== undefined);
      if (buyer === undefined || isTold) continue;
      const back = spec.actions.find(
        (each) =>
          each.claims.get(effect) === state &&
          each.atMost !== 0 &&
          each.after.length > 0 &&
          !this.hasSent(buyer, each) &&
          actionsBefore(each, spec).every((before) => this.hasSent(buyer, before)),
      );
      if (back === undefined) continue;
      if (stage.faultAt(back.name, allowed(['never-returns'], spec, back)) !== undefined)
        stage.note('other', `injects never-returns: the buyer has paid, and never sends ${back.name}`, CLIENT);
      else
        await stage.under(null, async () => {
          if (await isPossible(this.takeSteps(buyer, back))) await this.takeAhead(buyer, back, 'in time');
        });
    }
  }

  private hasSent(customer: Customer, action: Action): boolean {
    return this.attempts.some(
      (each) => each.customer === customer && each.effect === action && each.began !== undefined,
    );
  }

  private hasAttempt(customer: Customer, action: Action): boolean {
    return this.attempts.some((each) => each.customer === customer && each.effect === action);
  }

  /** Those for the start, or those that come just before an action. */
  private async takeSteps(customer: Customer, action?: Action): Promise<void> {
    this.acting = [customer];
    for (const step of this.stage.spec.given)
      if ((step.once === true) === (customer === this.staff) && step.before === action?.name)
        await take(this.session, { ...orderOf(customer, step), keyName: step.name });
  }

  /** The client waits, and then believes the books, as a person at a back office does. */
  private async retryUnlessBooked(attempt: Tried): Promise<void> {
    const { stage, session } = this;
    const isBooked = await stage.under(null, async () => {
      await session.up();
      await stage.quiet();
      return this.bookkeeper.show(attempt.effect, attempt.customer);
    });
    stage.note('other', `${isBooked ? 'finds' : 'does not find'} ${attempt.effect.name} in the books`, CLIENT);
    if (isBooked) attempt.heard.do = 'ok';
    else delete attempt.heard.do;
    await session.clarify(attempt, 'do');
  }
}

/** False if the work says so, or if one of its steps fails. */
export async function isPossible(work: Promise<unknown>): Promise<boolean> {
  try {
    return (await work) !== false;
  } catch (error) {
    if (error instanceof Unprepared) return false;
    throw error;
  }
}
