/**
 * Simulates the customers who pay on a provider's payment page, such as Stripe Checkout. The usual sequence is:
 *
 *     1. The harness's client sends the program a request, such as `POST /checkout`. That request is the page's *trigger*.
 *     2. The program asks the provider for a page, and `add` records the page.
 *     3. The program responds to the client with the page's address.
 *     4. The customer pays, which holds or applies the resource.
 *
 * An *action* is a request of the client that is tested under faults. A *step* (`given` in the effects file) only prepares the test.
 *
 * | The customer pays in | which is called                                  | on a page                                                 |
 * | -------------------- | ------------------------------------------------ | --------------------------------------------------------- |
 * | `letCustomersPay`    | whenever the run moves on                        | that a response has led to, and that is not put off       |
 * | `payDelayedPages`    | when a test ends the delay that it has asked for | that was put off by `delayPaymentsOf` or `isCustomerSlow` |
 * | `payOnRead`          | before the program reads a resource              | that a step has made                                      |
 * | `payWithoutClient`   | after a script has read a resource               | of that effect                                            |
 */
import { type Remark, remark } from '../../../properties/results/remarks/index.ts';
import type { Spec } from '../effects-file/spec.ts';
import { type CallEvent, type EffectChange, type Event, NO_REPLY, requestsFor } from '../events/events.ts';
import { isHeldOrApplied, type Resource } from './resource.ts';

/** A call to a provider that has left its outcome for later. */
export interface PendingCall {
  readonly event: CallEvent;
  readonly resource: Resource;
  /** Lets the outcome happen, and returns its effects. */
  readonly decide: () => readonly EffectChange[];
}

interface Page extends PendingCall {
  /** The client's requests that may have triggered the page, as far as that could be told when the page was made. */
  readonly triggers: readonly CallEvent[];
  /** If true, the customer waits for `payDelayedPages`. */
  isPutOff: boolean;
  /** Set once the provider has closed the unpaid page because its time was over. It keeps the warning that the open page had. */
  expiry?: { readonly warning: Remark | undefined };
}

/** What the pages need of the run. */
export interface PaymentPagesRun {
  readonly spec: Spec;
  readonly events: readonly Event[];
  record(event: Event): void;
}

const isUnpaid = ({ resource }: Page): boolean => resource.substate === 'customer';

/** Whether the program has responded with "done" or "pending". Only then does `shown` have the body of the response. */
const hasUsableResponse = ({ outcome, shown }: CallEvent): boolean => outcome === 'ok' || shown !== undefined;

/** Whether the response to the request has the page's id, as its address and its secret do. `cs_12` does not mention `cs_1`. */
function mentions({ shown: body = '' }: CallEvent, { resource }: Page): boolean {
  const textsAfterId = body.split(resource.id).slice(1);
  return textsAfterId.some((text) => !/^\d/.test(text));
}

export class PaymentPages {
  private readonly run: PaymentPagesRun;
  private readonly pages: Page[] = [];
  /** True while `delayPaymentsOf` runs. */
  private isPuttingOff = false;
  /** Set this to simulate a slow customer: all pages from now on are put off until `payDelayedPages`. */
  isCustomerSlow = false;

  constructor(run: PaymentPagesRun) {
    this.run = run;
  }

  add(page: PendingCall): void {
    const triggers = this.likelyTriggersNow(page.event);
    this.pages.push({ ...page, triggers, isPutOff: this.isPuttingOff || this.isCustomerSlow });
  }

  /** Runs the work, and puts off the pages that it makes until `payDelayedPages`. Returns whether it has made any. */
  async delayPaymentsOf(work: () => Promise<void>): Promise<boolean> {
    const countBefore = this.pages.length;
    this.isPuttingOff = true;
    try {
      await work();
    } finally {
      this.isPuttingOff = false;
    }
    return this.pages.length > countBefore;
  }

  letCustomersPay(): void {
    this.payWhere((page) => !page.isPutOff && this.hasReachedCustomer(page));
  }

  payDelayedPages(): void {
    this.isCustomerSlow = false;
    for (const page of this.pages) page.isPutOff = false;
    this.letCustomersPay();
  }

  /**
   * The responses to steps are not recorded, so nothing shows that their page has reached the customer. Such a page is paid when the
   * program reads its resource while it handles an action that must make this payment, such as the customer's return to the shop.
   */
  payOnRead(resource: Resource | undefined): void {
    const isNeededNow = ({ event }: Page) =>
      this.likelyTriggersNow(event).some((request) => this.mustMakeEffect(request, event));
    this.payWhere((page) => page.resource === resource && this.isOfStep(page) && isNeededNow(page));
  }

  /** A script gets no requests, and shows its pages to the customer itself. */
  payWithoutClient(effect: string): void {
    this.payWhere(({ resource }) => resource.effect === effect);
  }

  /** Call this before the provider lets the resource expire. */
  noteExpiry(resource: Resource): void {
    const page = this.pages.find((each) => each.resource === resource && isUnpaid(each));
    if (page !== undefined) page.expiry = { warning: this.warningAbout(page) };
  }

  /** Whether a page that was put off still waits for its customer. */
  get hasUnpaid(): boolean {
    return this.pages.some((page) => page.isPutOff && isUnpaid(page));
  }

  /** Whether a step has made a page for an order whose pages all still wait for the customer, or have expired unpaid. */
  get isUnpaidAfterStep(): boolean {
    const wasNeverPaid = (page: Page): boolean => isUnpaid(page) || page.expiry !== undefined;
    return this.pages.some((page) => this.isOfStep(page) && this.pagesOfSameOrder(page).every(wasNeverPaid));
  }

  /** The payments that customers have made on a page, and that are not reverted. */
  get paid(): readonly Resource[] {
    return this.pages.map(({ resource }) => resource).filter(isHeldOrApplied);
  }

  get warnings(): readonly Remark[] {
    return this.pages.flatMap((page) => page.expiry?.warning ?? this.warningAbout(page) ?? []);
  }

  private warningAbout(page: Page): Remark | undefined {
    const { effect } = page.resource;
    if (this.isOfStep(page) && isHeldOrApplied(page.resource))
      return remark(
        'path-not-reached',
        `the page for ${effect} is made by a step, so a buyer who never returns is not tried: write that step as an action`,
      );
    const canBePaid = isUnpaid(page) && this.hasReachedCustomer(page);
    if (!canBePaid || !this.pagesOfSameOrder(page).some(({ resource }) => isHeldOrApplied(resource))) return undefined;
    return remark(
      'second-payment-page',
      `a paid order has a second payment page open for ${effect}, on which its buyer can pay again`,
      { subject: effect },
    );
  }

  /** A customer pays once for an order, on the latest unpaid page that fits. A `late` event records that an earlier call takes effect now. */
  private payWhere(fits: (page: Page) => boolean): void {
    for (const page of this.pages.toReversed()) {
      if (!isUnpaid(page) || !fits(page)) continue;
      const hasPaid = this.pagesOfSameOrder(page).some(
        ({ resource }) => isHeldOrApplied(resource) || resource.wasApplied,
      );
      if (!hasPaid) this.run.record({ type: 'late', call: page.event, changes: page.decide() });
    }
  }

  private hasReachedCustomer(page: Page): boolean {
    return this.hasTriggerGotResponse(page) && !this.isSuperseded(page);
  }

  /** Whether the program has responded to the page's trigger, or to a later retry of the same action. */
  private hasTriggerGotResponse({ event, triggers }: Page): boolean {
    if (triggers.length === 0) return false;
    const requests = requestsFor(event.subject, this.run.events);
    const sinceTrigger = requests.slice(requests.findIndex((request) => triggers.includes(request)));
    const isSameAction = ({ effect }: CallEvent) =>
      this.run.spec.actions.length === 0 || triggers.some((trigger) => trigger.effect === effect);
    return sinceTrigger.some((request) => isSameAction(request) && hasUsableResponse(request));
  }

  /** Whether the responses mention another page of the order, and not this one. That happens if a retry makes a second page. */
  private isSuperseded(page: Page): boolean {
    const requests = requestsFor(page.event.subject, this.run.events);
    const mentioned = this.pagesOfSameOrder(page).filter((each) => requests.some((request) => mentions(request, each)));
    return mentioned.length > 0 && !mentioned.includes(page);
  }

  /** In a file with actions, a page that no recorded request has triggered comes from a step. */
  private isOfStep({ triggers }: Page): boolean {
    return triggers.length === 0 && this.run.spec.actions.length > 0;
  }

  /** Whether the request is an action that, by the effects file, must hold or apply the effect of this call to the provider. */
  private mustMakeEffect(request: CallEvent, call: CallEvent): boolean {
    const claimed = this.run.spec.actions.find(({ name }) => name === request.effect)?.claims.get(call.effect ?? '');
    // `stands` is the effects file's word for applied.
    return claimed === 'stands' || claimed === 'held';
  }

  private pagesOfSameOrder({ resource: { effect, subject } }: Page): readonly Page[] {
    return this.pages.filter(({ resource }) => resource.effect === effect && resource.subject === subject);
  }

  /**
   * Guesses for which requests the program is working at this moment: those in flight that must make the call's effect, or else
   * all in flight, or else the order's last request. The result changes as responses arrive.
   */
  private likelyTriggersNow(call: CallEvent): readonly CallEvent[] {
    const requests = requestsFor(call.subject, this.run.events);
    const inFlight = requests.filter(({ reply }) => reply === NO_REPLY);
    const makers = inFlight.filter((request) => this.mustMakeEffect(request, call));
    if (makers.length > 0) return makers;
    return inFlight.length > 0 ? inFlight : requests.slice(-1);
  }
}
