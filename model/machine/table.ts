/**
 * A machine compiled to a transition table, in which the engines look up each step. States and events are small
 * integers, and a *row* is the number `state * events.length + event`. `chart-states.ts` computes a row when it is
 * first used, so XState defines the behaviour, but costs time only once for each row. The table also records which rows
 * the runs have used.
 *
 * A row is *ignored* if the state cannot take the event. A row that takes the event but changes nothing and has no
 * output is not ignored.
 *
 * `next` and `ignored` are replaced by larger arrays when states are added, so read them again after `row` or
 * `receive`.
 */
import type { Output } from '../outputs.ts';
import { type ChartState, type ChartStates, chartStatesOf } from './chart-states.ts';
import { type ChartOrTable, type CompleteTable, isCompleteTable } from './complete-table.ts';
import { MachineRefused } from './machine-refused.ts';
import { type EventObject, eventKey } from './setup.ts';

export { MachineRefused };

export interface TableLimits {
  readonly states: number;
}

const NO_OUTPUT: readonly Output[] = [];
/** The arrays begin with room for so many states, and grow on demand. */
const INITIAL_CAPACITY = 64;

export class MachineTable {
  readonly role: string;
  readonly events: readonly EventObject[];
  /** `next[state * events.length + event]`: the next state, or -1 if the row is not computed yet. */
  next: Int32Array;
  /** The outputs of each row, in order. A row always has the same array object. */
  readonly outputs: (readonly Output[])[] = [];
  /** This has a 1 for each row whose state ignores the event. */
  ignored: Uint8Array;
  /** This has a 1 for each row whose event the machine has received in that state, in some run. */
  private isReceived = new Uint8Array(0);
  /** The rows of messages that the model checker has removed from the network, because they can change nothing. */
  private readonly dropped = new Set<number>();
  /** The tags and the key of each state, by its number. */
  readonly tags: ReadonlySet<string>[] = [];
  readonly keys: string[] = [];
  private readonly states: ChartState[] = [];
  private readonly numbers = new Map<ChartState, number>();
  private readonly eventByKey = new Map<string, number>();
  /** This is undefined if the table was made from a `CompleteTable`, whose rows are all computed. */
  private readonly chart: ChartStates | undefined;
  private readonly limits: TableLimits;

  constructor(source: ChartOrTable, limits: TableLimits = { states: 4096 }) {
    this.role = source.role;
    this.limits = limits;
    this.events = source.alphabet;
    for (const [index, event] of source.alphabet.entries()) this.eventByKey.set(eventKey(event), index);
    if (isCompleteTable(source)) {
      this.next = new Int32Array(source.states.length * this.events.length);
      this.ignored = new Uint8Array(this.next.length).fill(1);
      this.copyFrom(source);
      return;
    }
    this.chart = chartStatesOf(source);
    this.next = new Int32Array(INITIAL_CAPACITY * this.events.length).fill(-1);
    this.ignored = new Uint8Array(INITIAL_CAPACITY * this.events.length);
    this.intern(this.chart.initial);
  }

  readonly initial = 0;

  /** Returns the number of an event, and throws if the alphabet lacks it. */
  event(event: EventObject): number {
    const index = this.eventByKey.get(eventKey(event));
    if (index === undefined) throw new MachineRefused(`${this.role}: event ${eventKey(event)} is not in its alphabet`);
    return index;
  }

  rowNumber(state: number, event: number): number {
    return state * this.events.length + event;
  }

  /** Returns the row of a state and an event, and computes it if necessary. */
  row(state: number, event: number): number {
    const row = this.rowNumber(state, event);
    if (this.next[row] === -1) this.fill(state, event, row);
    return row;
  }

  /** Like `row`, but also records that the event was received in a run, even if the machine ignores it. */
  receive(state: number, event: number): number {
    const row = this.row(state, event);
    if (row >= this.isReceived.length) {
      const grown = new Uint8Array(Math.max(row + 1, this.isReceived.length * 2));
      grown.set(this.isReceived);
      this.isReceived = grown;
    }
    this.isReceived[row] = 1;
    return row;
  }

  /** Records that the model checker has dropped a message which the machine could have received in this state. */
  noteDropped(state: number, event: number): void {
    this.dropped.add(state * this.events.length + event);
  }

  /** A dropped event counts as received if the machine has been in the state, as any received row there shows. */
  private wasReceived(state: number, event: number): boolean {
    const first = state * this.events.length;
    if (this.isReceived[first + event] === 1) return true;
    return this.dropped.has(first + event) && this.isReceived.subarray(first, first + this.events.length).includes(1);
  }

  /** Whether the machine has received an event in a state. Both are given by their keys. */
  hasReceived(state: string, event: string): boolean {
    const index = this.eventByKey.get(event);
    const at = this.keys.indexOf(state);
    return index !== undefined && at >= 0 && this.wasReceived(at, index);
  }

  /** Lists the keys of each state and event that the machine has received there. */
  receivedRows(): readonly { readonly state: string; readonly event: string }[] {
    const events = this.events.map(eventKey);
    return this.keys.flatMap((state, number) =>
      events.filter((_, index) => this.wasReceived(number, index)).map((event) => ({ state, event })),
    );
  }

  /** A row as text: its state and event. Rows of other tables with the same state and event have the same name. */
  rowName(row: number): string {
    const event = this.events[row % this.events.length];
    return `${this.keys[Math.floor(row / this.events.length)]} on ${event === undefined ? '' : eventKey(event)}`;
  }

  /** Computes every reachable row for all events. Returns the number of states. */
  computeAllRows(): number {
    for (let state = 0; state < this.keys.length; state++) {
      for (let event = 0; event < this.events.length; event++) this.row(state, event);
    }
    return this.keys.length;
  }

  /** The whole table as plain data, with every row computed. */
  toCompleteTable(): CompleteTable {
    const states = this.computeAllRows();
    const rows = Array.from({ length: states * this.events.length }, (_, row) => row).filter(
      (row) => this.ignored[row] === 0,
    );
    return {
      role: this.role,
      alphabet: this.events,
      states: this.keys.map((key, state) => ({ key, tags: [...(this.tags[state] ?? [])] })),
      rows: rows.map((row) => [row, this.next[row] as number, this.outputs[row] ?? NO_OUTPUT]),
    };
  }

  /**
   * Returns a small table with only the rows of these states. It also lists the states that those rows lead to. The
   * states get new numbers, beginning with the given ones.
   */
  subTableOfStates(states: readonly number[]): CompleteTable {
    const newNumbers = new Map(states.map((state, newNumber) => [state, newNumber]));
    const newNumberOf = (state: number): number => {
      return newNumbers.getOrInsertComputed(state, () => newNumbers.size);
    };
    const rows = [...newNumbers].flatMap(([state, newNumber]) =>
      this.events.flatMap((_, event): CompleteTable['rows'] => {
        const row = this.row(state, event);
        if (this.ignored[row] === 1) return [];
        return [
          [
            newNumber * this.events.length + event,
            newNumberOf(this.next[row] as number),
            this.outputs[row] ?? NO_OUTPUT,
          ],
        ];
      }),
    );
    return {
      role: this.role,
      alphabet: this.events,
      states: [...newNumbers.keys()].map((state) => ({
        key: this.keys[state] as string,
        tags: [...(this.tags[state] ?? [])],
      })),
      rows,
    };
  }

  /** Copies a complete table. A row that it lacks is ignored, and leads back to its own state. */
  private copyFrom({ states, rows }: CompleteTable): void {
    for (const [state, { key, tags }] of states.entries()) {
      this.keys.push(key);
      this.tags.push(new Set(tags));
      this.next.fill(state, state * this.events.length, (state + 1) * this.events.length);
    }
    for (let row = 0; row < this.next.length; row++) this.outputs.push(NO_OUTPUT);
    for (const [row, next, outputs] of rows) {
      this.next[row] = next;
      this.ignored[row] = 0;
      this.outputs[row] = outputs;
    }
  }

  private fill(state: number, event: number, row: number): void {
    const [from, eventObject] = [this.states[state], this.events[event]];
    if (this.chart === undefined || from === undefined || eventObject === undefined)
      throw new RangeError(`no state ${state} or event ${event}`);
    const reaction = this.chart.reaction(from, event);
    const target = reaction === null ? state : this.intern(reaction.target, { state, event: eventObject });
    this.ignored[row] = Number(reaction === null);
    this.outputs[row] = reaction === null || reaction.outputs.length === 0 ? NO_OUTPUT : reaction.outputs;
    this.next[row] = target;
  }

  /** The number of a state, which is added if it is new. `by` is the step that led here, for the error message. */
  private intern(state: ChartState, by?: { readonly state: number; readonly event: EventObject }): number {
    const known = this.numbers.get(state);
    if (known !== undefined) return known;
    const index = this.keys.length;
    if (index >= this.limits.states) {
      const grows = by === undefined ? '' : `; it still grows where ${this.keys[by.state]} hears ${eventKey(by.event)}`;
      throw new MachineRefused(
        `${this.role}: more than ${this.limits.states} states; its context does not close${grows}`,
      );
    }
    this.numbers.set(state, index);
    this.states.push(state);
    this.keys.push(state.key);
    this.tags.push(state.tags);
    this.makeRoomForRows((index + 1) * this.events.length);
    return index;
  }

  protected makeRoomForRows(rows: number): void {
    if (rows <= this.next.length) return;
    const grown = new Int32Array(rows * 2).fill(-1);
    grown.set(this.next);
    this.next = grown;
    const ignored = new Uint8Array(rows * 2);
    ignored.set(this.ignored);
    this.ignored = ignored;
  }
}
