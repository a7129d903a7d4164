/** The payment pages of a run, and the customers who pay on them. */
import { type Remark, remark } from '../../../properties/results/remarks/index.ts';
import type { Spec } from '../effects-file/spec.ts';
import { type CallEvent, type Change, CLIENT, callsIn, type Event, NO_REPLY } from '../events/events.ts';
import { isLive, type Resource } from './ledger.ts';

/** A call that has left its outcome for later. */
export interface Undecided {
  readonly event: CallEvent;
  readonly resource: Resource;
  readonly decide: () => readonly Change[];
}

interface Page extends Undecided {
  /** The client's requests that may have led to it. */
  readonly askers: readonly CallEvent[];
  /** Its customer pays only when told to. */
  isPutOff: boolean;
}

export interface PagesRun {
  readonly spec: Spec;
  readonly events: readonly Event[];
  record(event: Event): void;
}

const isClear = ({ outcome, shown }: CallEvent): boolean => outcome === 'ok' || shown !== undefined;

/** The secret and the address of a page contain its id. */
const isNamedBy = ({ resource: { id } }: Page, { shown = '' }: CallEvent): boolean =>
  shown
    .split(id)
    .slice(1)
    .some((rest) => !/^\d/.test(rest));

const isOpen = ({ resource }: Page): boolean => resource.substate === 'customer';

export class Pages {
  private readonly run: PagesRun;
  private readonly pages: Page[] = [];
  private isPuttingOff = false;
  /** The customer takes time, so all pages wait for `payLate`. */
  isSlow = false;

  constructor(run: PagesRun) {
    this.run = run;
  }

  add(page: Undecided): void {
    this.pages.push({ ...page, askers: this.askersOf(page.event), isPutOff: this.isPuttingOff || this.isSlow });
  }

  /** Nobody pays on the pages that the work makes, until `payLate`. False if it has made none. */
  async putOff(work: () => Promise<void>): Promise<boolean> {
    const before = this.pages.length;
    this.isPuttingOff = true;
    try {
      await work();
    } finally {
      this.isPuttingOff = false;
    }
    return this.pages.length > before;
  }

  get hasUnpaid(): boolean {
    return this.pages.some(({ isPutOff, resource }) => isPutOff && resource.substate === 'customer');
  }

  payLate(): void {
    this.isSlow = false;
    for (const page of this.pages) page.isPutOff = false;
    this.letCustomersPay();
  }

  letCustomersPay(): void {
    this.pay((page) => !page.isPutOff && this.isAnswered(page) && !this.isPassedOver(page));
  }

  /** The page of a step is paid by the time that an action which makes its effect asks for it. */
  payOnRead(resource: Resource | undefined): void {
    const isAwaited = ({ event }: Page) => this.askersOf(event).some((each) => this.isMaker(each, event));
    this.pay((page) => page.resource === resource && this.isOfStep(page) && isAwaited(page));
  }

  get isUnpaidAfterStep(): boolean {
    return this.pages.some((page) => this.isOfStep(page) && this.pagesLike(page).every(isOpen));
  }

  /** The payments that customers have made on a page, and that are still there. */
  get paid(): readonly Resource[] {
    return this.pages.map(({ resource }) => resource).filter(isLive);
  }

  get warnings(): readonly Remark[] {
    return this.pages.flatMap((page) => {
      const { effect } = page.resource;
      if (this.isOfStep(page) && isLive(page.resource))
        return remark(
          'path-not-reached',
          `the page for ${effect} is made by a step, so a buyer who never returns is not tried: write that step as an action`,
        );
      const isShown = isOpen(page) && this.isAnswered(page) && !this.isPassedOver(page);
      return isShown && this.pagesLike(page).some(({ resource }) => isLive(resource))
        ? remark(
            'second-payment-page',
            `a paid order has a second payment page open for ${effect}, on which its buyer can pay again`,
            { subject: effect },
          )
        : [];
    });
  }

  /** A program without a client shows its pages itself. */
  payWithoutClient(effect: string): void {
    this.pay(({ resource }) => resource.effect === effect);
  }

  /** A customer gets to a page only by an answer to the request that has made it, or to a repeat of that. */
  private isAnswered({ event, askers }: Page): boolean {
    const requests = this.requestsFor(event);
    const answers = askers.length === 0 ? [] : requests.slice(requests.findIndex((each) => askers.includes(each)));
    const isRepeat = ({ effect }: CallEvent) =>
      this.run.spec.actions.length === 0 || askers.some((each) => each.effect === effect);
    return answers.some((each) => isRepeat(each) && isClear(each));
  }

  /** The answers name another page of the order, and not this one. */
  private isPassedOver(page: Page): boolean {
    const answers = this.requestsFor(page.event);
    const named = this.pagesLike(page).filter((each) => answers.some((answer) => isNamedBy(each, answer)));
    return named.length > 0 && !named.includes(page);
  }

  private isOfStep({ askers }: Page): boolean {
    return askers.length === 0 && this.run.spec.actions.length > 0;
  }

  private isMaker(request: CallEvent, call: CallEvent): boolean {
    const state = this.run.spec.actions.find(({ name }) => name === request.effect)?.claims.get(call.effect ?? '');
    return state === 'stands' || state === 'held';
  }

  private pagesLike({ resource: { effect, subject } }: Page): readonly Page[] {
    return this.pages.filter(({ resource }) => resource.effect === effect && resource.subject === subject);
  }

  private requestsFor({ subject }: CallEvent): readonly CallEvent[] {
    return callsIn(this.run.events).filter((each) => each.from === CLIENT && each.subject === subject);
  }

  /** Of two requests that are open, one that has the call's effect is the likelier. */
  private askersOf(call: CallEvent): readonly CallEvent[] {
    const requests = this.requestsFor(call);
    const open = requests.filter(({ reply }) => reply === NO_REPLY);
    const makers = open.filter((each) => this.isMaker(each, call));
    return [makers, open].find(({ length }) => length > 0) ?? requests.slice(-1);
  }

  /** The customer pays once for an order, on the latest page that is still open. */
  private pay(isShown: (page: Page) => boolean): void {
    for (const page of this.pages.toReversed()) {
      if (page.resource.substate !== 'customer' || !isShown(page)) continue;
      if (!this.pagesLike(page).some(({ resource }) => isLive(resource) || resource.wasApplied))
        this.run.record({ type: 'late', call: page.event, changes: page.decide() });
    }
  }
}
