/**
 * The parts of a state before packing: a whole (heads, operator, budgets, and per composite its log register and the
 * observer's memory) and one tuple per child. Both are interned, so equal ones have the same number.
 */

import type { LogAccess, LogReply } from '../../../model/outputs.ts';
import { IntLists } from '../../../properties/int-tables.ts';

/**
 * A log access under way. `request`: it has not taken effect. `write`: a log that reads first has read and will write.
 * `reply`: the answer is on its way.
 */
export interface Pending {
  readonly access: LogAccess;
  readonly stage: 'request' | 'write' | 'reply';
  readonly reply?: LogReply;
  /** The composite whose register it accesses. */
  readonly composite: number;
  /** A COMMIT from a child, which the log may refuse for this reason (AMB-21). */
  readonly participant?: true;
}

export interface HeadState {
  readonly state: number;
  /** One bit per armed timer. */
  readonly timers: number;
  /** Number of the pending access, or 0. */
  readonly pending: number;
  /** It has crashed, and not restarted yet. */
  readonly down: boolean;
  /** It has had the event that starts it, which comes only once. */
  readonly started: boolean;
}

/** The part of a whole that belongs to one composite. */
export interface CompositePart {
  /** State of the log in its register. If two composites share one, the first has it. */
  readonly log: number;
  /** EH_C was revoked. */
  readonly revoked: boolean;
  /** The observer's memory. */
  readonly memory: number;
}

export interface GlobalState {
  readonly heads: readonly HeadState[];
  readonly composites: readonly CompositePart[];
  readonly operator: number;
  /** Accesses whose callers have stopped waiting, by number, sorted. */
  readonly strays: readonly number[];
  readonly used: readonly number[];
  /** No party reaches the log. */
  readonly logDown: boolean;
}

export interface LocalState {
  readonly kind: number;
  /** One leg per head. */
  readonly legs: readonly number[];
  readonly child: number;
  /** One bit per kind of message that was ever sent. */
  readonly toChild: number;
  readonly toLeg: number;
  /** One bit per armed timer of the child. */
  readonly timers: number;
  readonly pending: number;
  readonly down: boolean;
  readonly revoked: boolean;
  readonly memory: number;
}

/** A text, or the integers that it adds to `ints`, which is faster. */
type KeyOf<Value> = (value: Value, ints: IntLists) => string | IntLists;

/** Numbers for values; values with equal keys get the same number. All keys of one instance are of one kind. */
export class Interner<Value> {
  readonly all: Value[] = [];
  private readonly numbers = new Map<string, number>();
  private readonly ints = new IntLists();
  private readonly keyOf: KeyOf<Value>;
  private readonly noted: ((value: Value, number: number) => void) | undefined;

  constructor(keyOf: KeyOf<Value>, noted?: (value: Value, number: number) => void) {
    this.keyOf = keyOf;
    this.noted = noted;
  }

  number(value: Value): number {
    const key = this.keyOf(value, this.ints);
    const number = typeof key === 'string' ? (this.numbers.get(key) ?? this.all.length) : key.number();
    if (number < this.all.length) return number;
    this.all.push(value);
    if (typeof key === 'string') this.numbers.set(key, number);
    this.noted?.(value, number);
    return number;
  }

  value(number: number): Value {
    const value = this.all[number];
    if (value === undefined) throw new RangeError(`nothing has the number ${number}`);
    return value;
  }
}

export function keyOfHeads(heads: readonly HeadState[], ints: IntLists): IntLists {
  for (const { state, timers, pending, down, started } of heads)
    ints
      .add(state * 4 + Number(down) * 2 + Number(started))
      .add(timers)
      .add(pending);
  return ints;
}

export const keyOfGlobalState: KeyOf<GlobalState> = ({ heads, composites, operator, strays, used, logDown }, ints) => {
  keyOfHeads(heads, ints);
  for (const { log, revoked, memory } of composites) ints.add(log).add(Number(revoked)).add(memory);
  return ints.add(operator).addAll(strays).addAll(used).add(Number(logDown));
};

export const keyOfLocalState: KeyOf<LocalState> = (tuple, ints) => {
  const { kind, legs, child, toChild, toLeg, timers, pending, down, revoked, memory } = tuple;
  ints.add(kind).addAll(legs).add(child).add(toChild).add(toLeg);
  return ints.add(timers).add(pending).add(Number(down)).add(Number(revoked)).add(memory);
};

export const keyOfPending = ({ access, stage, reply, composite, participant }: Pending): string =>
  `${JSON.stringify(access)} ${stage} ${reply ?? ''} ${composite} ${participant ?? false}`;

export function remembered<Key, Value>(known: Map<Key, Value>, key: Key, make: () => Value): Value {
  const found = known.get(key);
  if (found !== undefined) return found;
  const made = make();
  known.set(key, made);
  return made;
}
