/** The things that exist at the services in one run, such as payments and seats, and the money in each. */
import { isDeepStrictEqual } from 'node:util';
import { wallTime } from '../../io/clock.ts';
import { asText, fieldOf, leavesOf } from '../../io/values.ts';
import { type Effect, isFirst } from '../effects-file/spec.ts';
import type { Change, State } from '../events/events.ts';
import { type Money, sumOf } from '../events/money.ts';
import type { Call } from './request.ts';

/** An undo or an abort that was accepted. */
export interface Refund extends Money {
  readonly id: string;
  readonly call: Call;
  state: 'pending' | 'succeeded' | 'failed';
}

export interface Thing {
  readonly effect: string;
  readonly id: string;
  readonly subject: string;
  /** The first request for it. */
  readonly call: Call;
  /** Of the requests that made it. */
  fields: Readonly<Record<string, unknown>>;
  /** `draft`: it has an id and no effect yet. */
  state: State | 'draft';
  /** Why it is not in the state that its last request asked for. `customer`: it waits on a page of the provider. */
  detail?: 'pending' | 'action' | 'customer' | 'failed' | 'expired' | undefined;
  hasStood: boolean;
  /** When its payment page closes, in seconds since 1970. */
  pageEnd?: number;
  /** At an agent: the work that has made it. */
  task?: { state: 'working' | 'completed' | 'canceled'; looks: number; isStalled: boolean };
  /** What was asked for. */
  money: Money;
  /** What is held or was taken, which may be less. */
  taken?: number | undefined;
  readonly refunds: Refund[];
  /** The ids of what a sandbox has made for it, such as its charge. */
  readonly aliases: string[];
  /** What a partial capture of it has left on hold. */
  rest?: Thing | undefined;
  /** Only of such a rest: the whole hold, and the capture that has left the rest. */
  readonly restOf?: { readonly whole: Thing; readonly capture: Call };
  /** Only of such a rest: that very capture has come again, and has taken of the rest. So it counts as a second effect. */
  isDuplicate?: boolean;
  /** A search that lags does not show it. */
  isUnlisted?: boolean;
  /** In seconds since 1970. */
  readonly created: number;
}

export const NEWS = ['held', 'done', 'committed', 'aborted', 'undone', 'failed', 'undo-failed'] as const;

/** What a provider tells by a webhook. */
export interface News {
  /** `rejected`: a request has failed, although its answer did not say so. `approved`: a draft may be carried out. */
  readonly what: (typeof NEWS)[number] | 'rejected' | 'approved';
  readonly thing: Thing;
  /** Of what is rejected, aborted or undone: the request. */
  readonly call?: Call;
  /** In seconds since 1970. */
  readonly at?: number;
}

export const refundedOf = ({ refunds }: Thing): number =>
  sumOf(refunds.filter(({ state }) => state !== 'failed').map(({ amount }) => amount));

/** What can still be captured or given back; undefined if its amount is not known. */
export const leftOf = (thing: Thing): number | undefined =>
  thing.taken === undefined ? undefined : sumOf([thing.taken, -refundedOf(thing)]);

/** The id of another object of the same payment, such as its charge. A sandbox has told its own ids. */
export const aliasOf = ({ id, aliases }: Thing, prefix: string): string =>
  [id, ...aliases].find((each) => each.startsWith(`${prefix}_`)) ?? id.replace(/^[a-z]+/, prefix);

export const isLive = ({ state }: Thing): boolean => state === 'held' || state === 'stands';

/** A credit may be written with a minus. */
export function amountFrom(value: unknown): number | undefined {
  const amount = Math.abs(Number(asText(value) || Number.NaN));
  return Number.isFinite(amount) ? amount : undefined;
}

export const moneyIn = (fields: unknown, { amount, currency }: Pick<Effect, 'amount' | 'currency'>): Money => ({
  amount: amount === undefined ? undefined : amountFrom(fieldOf(fields, amount)),
  currency: currency === undefined ? undefined : asText(fieldOf(fields, currency)),
});

export class Ledger {
  /** On the program's clock, in ms since 1970. */
  now = wallTime;
  readonly things: Thing[] = [];
  private ids = 0;
  private readonly nonce: string;
  /** What a request is for; undefined if it does not say. */
  readonly subjectOf: (call: Call) => string | undefined;
  readonly tell: (news: News) => void;

  constructor(nonce: string, subjectOf: Ledger['subjectOf'], tell: Ledger['tell'] = () => {}) {
    this.tell = tell;
    this.nonce = nonce;
    this.subjectOf = subjectOf;
  }

  /** New in every run, because a program's own database may outlive the run. */
  newId(prefix: string): string {
    return `${prefix}_${this.nonce}_${++this.ids}`;
  }

  /** Without the rests of holds. */
  of({ effect }: Pick<Call, 'effect'>): readonly Thing[] {
    return this.things.filter((thing) => thing.effect === effect.name && !isRest(thing));
  }

  add(call: Call, id: string): Thing {
    const thing: Thing = {
      effect: call.effect.name,
      id,
      subject: this.subjectOf(call) ?? '',
      call,
      fields: call.fields,
      state: 'draft',
      hasStood: false,
      money: {},
      refunds: [],
      aliases: [],
      created: Math.floor(this.now() / 1000),
    };
    this.things.push(thing);
    return thing;
  }

  /** A hold or a capture is for `amount`, by default all that there is. What is not captured is released. */
  move(thing: Thing, to: Thing['state'], amount = leftOf(thing) ?? thing.money.amount): readonly Change[] {
    const isEffect = to !== 'draft' && (isCounted(thing, to) || (to === 'gone' && isCounted(thing, thing.state)));
    const what = to === 'held' ? to : to === 'gone' ? 'aborted' : thing.state === 'held' ? 'committed' : 'done';
    thing.state = to;
    thing.hasStood ||= to === 'stands';
    if (isLive(thing)) {
      thing.taken = amount;
      thing.refunds.length = 0;
    }
    this.tell({ what: to === 'draft' ? 'approved' : what, thing });
    return isEffect ? [changeOf(thing, { amount })] : [];
  }

  /** Like `move` to `stands`. If the provider `keepsRest`, what is not captured stays on hold, as a thing of its own. */
  capture(thing: Thing, call: Call, amount: number | undefined, keepsRest: boolean): readonly Change[] {
    const restAmount = amount === undefined ? 0 : sumOf([leftOf(thing) ?? amount, -amount]);
    thing.isDuplicate = isDeepStrictEqual(thing.restOf?.capture.fields, call.fields);
    const changes = this.move(thing, 'stands', amount);
    if (!keepsRest || restAmount <= 0) return changes;
    const rest: Thing = {
      ...thing,
      id: `${thing.id}R`,
      state: 'held',
      hasStood: false,
      taken: restAmount,
      refunds: [],
      aliases: [],
      restOf: { whole: thing.restOf?.whole ?? thing, capture: call },
      isDuplicate: false,
    };
    thing.rest = rest;
    this.things.push(rest);
    return isCounted(rest, 'held') ? [...changes, changeOf(rest, { amount: restAmount })] : changes;
  }

  /** Accepts an undo or an abort, by default for all that is left. It has no effect until it is paid out. */
  accept(thing: Thing, id: string, call: Call, money: Money): Refund {
    const amount = money.amount ?? (isLive(thing) ? leftOf(thing) : thing.taken);
    const refund: Refund = { id, call, amount, currency: money.currency, state: 'pending' };
    thing.refunds.push(refund);
    return refund;
  }

  payOut(thing: Thing, refund: Refund): readonly Change[] {
    const isEffect = thing.state === 'gone' || isCounted(thing, thing.state);
    const isPart = isLive(thing) && (leftOf(thing) ?? 0) > 0;
    refund.state = 'succeeded';
    if (!isPart) thing.state = 'gone';
    this.tell({ what: thing.hasStood ? 'undone' : 'aborted', thing, call: refund.call });
    return isEffect ? [{ ...changeOf(thing, refund), ...(isPart ? { isPart } : {}) }] : [];
  }

  /** An undo that the service carries out although there is nothing to undo. */
  phantom(call: Call): readonly Change[] {
    return [{ effect: call.effect.name, subject: this.subjectOf(call) ?? '', id: this.newId('nothing'), to: 'gone' }];
  }

  /** The thing that a request is about: by the id in its path or in any field, else the latest of its order. */
  target(call: Call): Thing | undefined {
    const all = this.of(call);
    if (call.id !== undefined) return all.find(({ id }) => id === call.id);
    const values = valuesIn(call.fields);
    const named = all.find(({ id }) => values.includes(id));
    if (named !== undefined) return named;
    const same = sameOf(call);
    const fitting = all
      .filter(
        (thing) =>
          call.effect.same === undefined || (same === undefined ? values : [same]).includes(sameIn(call, thing) ?? ''),
      )
      .filter((thing) => isFirst(call.route.verb) || !namesAnother(call, thing));
    return fitting.findLast(isLive) ?? fitting.findLast(({ state }) => state !== 'gone') ?? fitting.at(-1);
  }

  /** What a list can show. */
  listable(call: Call): readonly Thing[] {
    return this.of(call).filter(({ isUnlisted }) => isUnlisted !== true || call.route.lags !== true);
  }

  /** The things whose fields agree with all fields of the request that they have too. */
  matching(call: Call): readonly Thing[] {
    const same = sameOf(call);
    return this.listable(call).filter(
      (thing) =>
        (same === undefined || sameIn(call, thing) === same) &&
        leavesOf(call.fields).every(
          ([name, value]) => (asText(fieldOf(thing.fields, name)) ?? String(value)) === String(value),
        ),
    );
  }

  /** What is left of the effect's `balance` for the order that one of the fields names. */
  balance(effect: Effect, fields: unknown): number {
    const values = valuesIn(fields);
    const drawn = this.of({ effect })
      .filter(
        (thing) => isLive(thing) && (effect.same === undefined || values.includes(sameIn(thing.call, thing) ?? '')),
      )
      .map((thing) => -(leftOf(thing) ?? 0));
    return sumOf([effect.balance?.start, ...drawn]);
  }
}

const valuesIn = (fields: unknown): readonly string[] => leavesOf(fields).map(([, value]) => String(value));

const isCounted = ({ call }: Thing, state: Thing['state']): boolean =>
  state === 'stands' || (state === 'held' && call.effect.harmlessHold !== true);

const isRest = ({ restOf, isDuplicate }: Thing): boolean => restOf !== undefined && isDuplicate !== true;

function changeOf(thing: Thing, { amount, currency = thing.money.currency }: Money): Change {
  const { effect, subject, id, state } = thing;
  const money = amount === undefined ? {} : { amount, currency };
  return { effect, subject, id, to: state as State, ...money, ...(isRest(thing) && { isRest: true }) };
}

/**
 * Whether a field such as `payment_id`, named after the effect or its path, has a value that the thing does not know. A
 * field that the first request had too is the caller's own, and may be new in each request.
 */
function namesAnother({ effect, fields }: Call, thing: Thing): boolean {
  const plain = (name: string) => name.toLowerCase().replace(/[^a-z\d]/g, '');
  const nouns = [effect.name, thing.call.route.path.replace(/.*\/|s$/g, '')].map((noun) => `${plain(noun)}id`);
  const known = [...valuesIn([thing.fields, effect.answer]), ...valuesIn(thing.call.request.raw.headers)];
  const isKnown = (value: string) => known.includes(value) || value.includes(thing.id);
  const isFilled = valuesIn(effect.answer).some((value) => /\{(order|request\.)/.test(value));
  return (
    !isFilled &&
    leavesOf(fields).some(
      ([name, value]) =>
        nouns.includes(plain(name)) &&
        fieldOf(thing.fields, name) === undefined &&
        value !== '' &&
        !isKnown(String(value)),
    )
  );
}

/** A query may have the field `metadata.order` as `order`. */
export function sameOf({ effect: { same }, fields }: Call): string | undefined {
  return same === undefined ? undefined : asText(fieldOf(fields, same) ?? fieldOf(fields, same.replace(/.*\./, '')));
}

export const sameIn = (call: Call, { fields }: Thing): string | undefined => sameOf({ ...call, fields });
