/**
 * Reads an application's records, which are its books and its invariants, for each of its customers. A *snapshot* is one reading of them all, and
 * goes into the history. A `Sighting` is a reading of a single record while a failure is replayed.
 *
 * An invariant with `terms` is a sum, which must end as it began. One with `unchangedAfter` must keep its first value. Any other must find nothing.
 * A `place` here is a path in the effects file. `lookups.miss(path, text, true)` keeps the test from passing, unless some run calls `lookups.find` for that
 * path of the file.
 */
import type { Action, EffectSpec, Invariant } from '../../../conformance/harness/effects-file/spec.ts';
import { isEmptyResult, oneLine, type Sighting } from '../../../conformance/harness/events/records.ts';
import { stateOf } from '../history/counts.ts';
import type { InvariantReading, RecordReading, RecordsSnapshot } from '../history/history.ts';
import { hasAllTermValues, termChangesOf } from '../history/sums.ts';
import { notSeenLine } from '../history/unseen.ts';
import { newClientOrder } from './client-order.ts';
import type { Customer } from './customer.ts';
import { invariantValue, readListForTracer, readRecord } from './queries.ts';
import type { RunContext } from './run-context.ts';
import type { ClientSession } from './session.ts';
import { readSum } from './sums.ts';

export class RecordReader {
  /** What the steps of `given` have left. It is undefined until they are taken. */
  start: RecordsSnapshot | undefined;
  private readonly context: RunContext;
  private readonly session: ClientSession;

  constructor(session: ClientSession) {
    this.context = session.context;
    this.session = session;
  }

  /** Without `given` the books are empty, and only a sum or an invariant with `unchangedAfter` needs its first value. */
  async readStart(customers: readonly Customer[]): Promise<void> {
    const { spec, events } = this.context;
    const eventCount = events.length;
    const records = spec.given.length === 0 ? [] : await this.readBooks(customers);
    const compared = spec.always.filter(({ unchangedAfter, terms }) => (unchangedAfter ?? terms) !== undefined);
    const invariants = await this.readInvariants(compared, customers);
    this.start = { moment: 'start', eventCount, records, invariants };
  }

  async snapshot(moment: RecordsSnapshot['moment'], customers: readonly Customer[]): Promise<RecordsSnapshot> {
    const { spec, events, lookups } = this.context;
    const eventCount = events.length;
    const records = await this.readBooks(customers);
    for (const { name, place = [], unchangedAfter } of spec.always) {
      const hasFirstValue = this.start?.invariants.some((each) => each.name === name);
      if (unchangedAfter !== undefined && !hasFirstValue)
        lookups.noteMissed([...place, 'unchangedAfter'], `${name} needs a value that no step has kept`, true);
    }
    /** A saga is rightly unbalanced until it has ended. */
    const due = spec.always.filter(({ eventually, terms }) => moment !== 'idle' || (!eventually && !terms));
    return { moment, eventCount, records, invariants: await this.readInvariants(due, customers) };
  }

  /** Checks the sums in the last reading of a run. A sum whose terms never change would hold whatever the program does. */
  reportUncheckedSums({ invariants }: RecordsSnapshot): void {
    const { lookups, isFaultless } = this.context;
    for (const last of invariants.filter(({ terms }) => terms !== undefined)) {
      const { name } = last;
      const first = this.start?.invariants.find((each) => each.name === name);
      if (first === undefined) continue;
      if (!hasAllTermValues(last)) this.context.unseen.push(notSeenLine('sum-unread', { sum: name }));
      if (!isFaultless) continue;
      const remedy = 'give it a term for each place that an action takes from, or adds to';
      if (termChangesOf(first, last).some(({ from, to }) => from !== to)) lookups.noteFound(['always', name, 'sum']);
      else
        lookups.noteMissed(
          ['always', name, 'sum'],
          `no term of ${name} moved in any run without faults: ${remedy}`,
          true,
        );
    }
  }

  /** Whether the books have what the action claims. */
  async isBooked({ claims }: Action, customer: Customer): Promise<boolean> {
    const books = await this.readBooks([customer]);
    return books.some(({ effect, changes }) => claims.get(effect) === stateOf(changes));
  }

  /** Returns what one book or invariant says at the moment, by order. An invariant belongs to no order, and has the key ''. */
  async readRecordForTracer(record: EffectSpec, customers: readonly Customer[]): Promise<Sighting['values']> {
    const invariant = this.context.spec.always.find((each) => each === record);
    if (invariant === undefined) {
      const orders = customers.map((customer) => newClientOrder(customer, record));
      return readListForTracer(this.session, orders);
    }
    const values = (await this.readInvariants([invariant], customers)).map(({ value }) => value);
    if (values.length === 0) return new Map();
    if ((invariant.unchangedAfter ?? invariant.terms) !== undefined)
      return new Map([['', { text: oneLine(values[0]) }]]);
    const isBroken = !values.every(isEmptyResult);
    return new Map([['', { text: isBroken ? 'broken' : 'true', isBroken }]]);
  }

  private async readBooks(customers: readonly Customer[]): Promise<readonly RecordReading[]> {
    const readings: RecordReading[] = [];
    for (const customer of customers)
      for (const book of this.context.spec.books) {
        const reading = this.canRead(book, customer)
          ? await readRecord(this.session, newClientOrder(customer, book))
          : undefined;
        if (reading !== undefined) readings.push(reading);
      }
    return readings;
  }

  /** An invariant that is compared with its first value is read only for the first customer. */
  private async readInvariants(invariants: readonly Invariant[], customers: readonly Customer[]) {
    const readings: InvariantReading[] = [];
    for (const sum of invariants.filter(({ terms }) => terms !== undefined))
      readings.push(await readSum(this.session, sum, customers));
    for (const invariant of invariants.filter(({ terms }) => terms === undefined))
      for (const customer of invariant.unchangedAfter === undefined ? customers : customers.slice(0, 1))
        if (this.canRead(invariant, customer))
          readings.push({
            name: invariant.name,
            value: await invariantValue(this.session, newClientOrder(customer, invariant)),
          });
    return readings;
  }

  /** Whether the customer has the values that the query needs. If that is so in no run, nothing was checked, and no case passes. */
  private canRead(query: EffectSpec, customer: Customer): boolean {
    const { lookups } = this.context;
    const { name, place = [] } = query;
    const canSend = this.session.requests.canSend(newClientOrder(customer, query));
    if (canSend) lookups.noteFound(place);
    else lookups.noteMissed(place, `${name} was never read: it needs a value that no answer had`, true);
    return canSend;
  }
}
