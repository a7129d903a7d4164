/** Reads the program's own record and its invariants: before the first action, and at the end. */

import { CouldNotRun } from '../../../../io/could-not-run.ts';
import { pointedAt } from '../../../../io/values.ts';
import { placeOf } from '../file/lookups.ts';
import { type Action, type Effect, type Invariant, routeOf } from '../file/spec.ts';
import { isNothing, oneLine } from '../rules/books.ts';
import { stateOf } from '../verdict/claims.ts';
import { changesIn } from '../verdict/events.ts';
import type { ActionsRun, CustomerRun } from '../verdict/runs.ts';
import type { Customer } from './customer.ts';
import type { Listed } from './items.ts';
import { look, read, sightOf } from './queries.ts';
import type { Order, Session } from './session.ts';
import type { Stage } from './stage.ts';

export const orderOf = (customer: Customer, effect: Effect): Order => ({
  effect,
  name: customer.name,
  customer,
  ids: [],
  heard: {},
});

export class Bookkeeper {
  private readonly stage: Stage;
  private readonly session: Session;
  private readonly opening = new Map<Customer, CustomerRun['opening']>();
  private readonly before = new Map<Invariant, unknown>();

  constructor(stage: Stage, session: Session) {
    this.stage = stage;
    this.session = session;
  }

  /** Notes what the steps of `given` have left. */
  async open(customers: readonly Customer[]): Promise<void> {
    const { spec, events } = this.stage;
    for (const customer of customers) {
      const provided = events.flatMap(changesIn).filter(({ subject }) => subject === customer.name);
      const books = spec.given.length === 0 ? [] : [...(await this.booksOf(customer)).values()];
      this.opening.set(customer, { provided, booked: books.flatMap(({ changes }) => changes) });
    }
    for (const invariant of spec.always.filter(({ unchangedAfter }) => unchangedAfter !== undefined))
      for (const first of customers.slice(0, 1)) this.before.set(invariant, await this.reading(invariant, first));
  }

  async read(customers: readonly Customer[]): Promise<Pick<ActionsRun, 'customers' | 'readings'>> {
    const runs: CustomerRun[] = [];
    for (const customer of customers) {
      const opening = this.opening.get(customer) ?? { provided: [], booked: [] };
      runs.push({ name: customer.name, opening, books: await this.booksOf(customer) });
    }
    const readings: ActionsRun['readings'][number][] = [];
    for (const invariant of this.stage.spec.always) {
      const { place = [], name, unchangedAfter } = invariant;
      const before = this.before.get(invariant);
      if (unchangedAfter !== undefined && before === undefined)
        this.stage.lookups.miss([...place, 'unchangedAfter'], `${name} needs a value that no step has kept`, true);
      for (const customer of unchangedAfter === undefined ? customers : customers.slice(0, 1)) {
        const now = await this.reading(invariant, customer);
        if (now !== undefined) readings.push({ invariant, now, before });
      }
    }
    return { customers: runs, readings };
  }

  async sight(record: Effect, customers: readonly Customer[]): Promise<ReadonlyMap<string, string>> {
    const invariant = this.stage.spec.always.find((each) => each === record);
    const orders = customers.map((each) => orderOf(each, record));
    if (invariant === undefined) return sightOf(this.session, orders);
    const found: unknown[] = [];
    for (const customer of customers) found.push(await this.reading(invariant, customer));
    if (found[0] === undefined) return new Map();
    const holds = found.every((each) => each === undefined || isNothing(each));
    return new Map([['', invariant.unchangedAfter ? oneLine(found[0]) : holds ? 'true' : 'broken']]);
  }

  /** Whether the books have what the action does. */
  async show({ claims }: Action, customer: Customer): Promise<boolean> {
    const books = [...(await this.booksOf(customer))];
    return books.some(([name, { changes }]) => claims.get(name) === stateOf(changes));
  }

  private async booksOf(customer: Customer): Promise<ReadonlyMap<string, Listed>> {
    const books = new Map<string, Listed>();
    for (const book of this.stage.spec.books) {
      const listed = this.isReadable(book, customer) ? await look(this.session, orderOf(customer, book)) : undefined;
      if (listed !== undefined) books.set(book.name, listed);
    }
    return books;
  }

  /** A query that no run can send checks nothing, so nothing passes. */
  private isReadable(query: Effect, customer: Customer): boolean {
    const { name, place = [] } = query;
    const isSo = this.session.canSend(orderOf(customer, query));
    if (isSo) this.stage.lookups.find(place);
    else this.stage.lookups.miss(place, `${name} was never read: it needs a value that no answer had`, true);
    return isSo;
  }

  private async reading(invariant: Invariant, customer: Customer): Promise<unknown> {
    if (!this.isReadable(invariant, customer)) return undefined;
    const { text, json } = await read(this.session, orderOf(customer, invariant));
    const each = routeOf(invariant, 'list')?.each;
    if (each === undefined) return json === undefined ? text.trim() : json;
    const part = pointedAt(json, each);
    if (part !== undefined) return part;
    const place = placeOf(this.stage.spec, invariant.place ?? []);
    throw new CouldNotRun('adapter', `${place}: the answer for ${invariant.name} has nothing at "${each}"`);
  }
}
