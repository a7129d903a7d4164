/** The resources that exist at the services in one run, such as payments and seats, and the money in each. */
import { isDeepStrictEqual } from 'node:util';
import { wallTime } from '../../io/clock.ts';
import { asText, fieldOf, leavesOf } from '../../io/values.ts';
import { type Effect, isCreating } from '../effects-file/spec.ts';
import type { Change, State } from '../events/events.ts';
import { type Money, sumOf } from '../events/money.ts';
import type { Call } from './request.ts';

/** An undo or an abort that was accepted. */
export interface Refund extends Money {
  readonly id: string;
  readonly call: Call;
  state: 'pending' | 'succeeded' | 'failed';
}

export type ResourceState = 'created' | 'held' | 'applied' | 'reverted';

const WORD_OF_STATE = { held: 'held', applied: 'stands', reverted: 'gone' } as const;

/** Translates a state into the word that effects files and recorded events have for it. */
export const wordOf = (state: Exclude<ResourceState, 'created'>): State => WORD_OF_STATE[state];

export interface Resource {
  readonly effect: string;
  readonly id: string;
  readonly subject: string;
  /** The first request for it. */
  readonly call: Call;
  /** Of the requests that made it. */
  fields: Readonly<Record<string, unknown>>;
  /** `created`: it has an id and no effect yet. */
  state: ResourceState;
  /** Why it is not in the state that its last request asked for. `customer`: it waits on a page of the provider. */
  substate?: 'pending' | 'action' | 'customer' | 'failed' | 'expired' | undefined;
  wasApplied: boolean;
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
  rest?: Resource | undefined;
  /** Only of such a rest: the whole hold, and the capture that has left the rest. */
  readonly restOf?: { readonly whole: Resource; readonly capture: Call };
  /** Only of such a rest: that very capture has come again, and has taken of the rest. So it counts as a second effect. */
  isDuplicate?: boolean;
  /** A search that lags does not show it. */
  isUnlisted?: boolean;
  /** In seconds since 1970. */
  readonly created: number;
}

export const PLAIN_EVENT_KINDS = ['held', 'done', 'committed', 'aborted', 'undone', 'failed', 'undo-failed'] as const;

/** What a provider tells by a webhook. */
export interface LedgerEvent {
  /** `rejected`: a request has failed, although its answer did not say so. `approved`: a draft may be carried out. */
  readonly kind: (typeof PLAIN_EVENT_KINDS)[number] | 'rejected' | 'approved';
  readonly resource: Resource;
  /** Of what is rejected, aborted or undone: the request. */
  readonly call?: Call;
  /** In seconds since 1970. */
  readonly at?: number;
}

export const refundedOf = ({ refunds }: Resource): number =>
  sumOf(refunds.filter(({ state }) => state !== 'failed').map(({ amount }) => amount));

/** What can still be captured or given back; undefined if its amount is not known. */
export const leftOf = (resource: Resource): number | undefined =>
  resource.taken === undefined ? undefined : sumOf([resource.taken, -refundedOf(resource)]);

/** The id of another object of the same payment, such as its charge. A sandbox has told its own ids. */
export const aliasOf = ({ id, aliases }: Resource, prefix: string): string =>
  [id, ...aliases].find((each) => each.startsWith(`${prefix}_`)) ?? id.replace(/^[a-z]+/, prefix);

export const isLive = ({ state }: Resource): boolean => state === 'held' || state === 'applied';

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
  readonly resources: Resource[] = [];
  private ids = 0;
  private readonly nonce: string;
  /** What a request is for; undefined if it does not say. */
  readonly subjectOf: (call: Call) => string | undefined;
  readonly emit: (event: LedgerEvent) => void;

  constructor(nonce: string, subjectOf: Ledger['subjectOf'], tell: Ledger['emit'] = () => {}) {
    this.emit = tell;
    this.nonce = nonce;
    this.subjectOf = subjectOf;
  }

  /** New in every run, because a program's own database may outlive the run. */
  newId(prefix: string): string {
    return `${prefix}_${this.nonce}_${++this.ids}`;
  }

  /** Without the rests of holds. */
  of({ effect }: Pick<Call, 'effect'>): readonly Resource[] {
    return this.resources.filter((resource) => resource.effect === effect.name && !isRest(resource));
  }

  add(call: Call, id: string): Resource {
    const resource: Resource = {
      effect: call.effect.name,
      id,
      subject: this.subjectOf(call) ?? '',
      call,
      fields: call.fields,
      state: 'created',
      wasApplied: false,
      money: {},
      refunds: [],
      aliases: [],
      created: Math.floor(this.now() / 1000),
    };
    this.resources.push(resource);
    return resource;
  }

  /** A hold or a capture is for `amount`, by default all that there is. What is not captured is released. */
  move(
    resource: Resource,
    to: Resource['state'],
    amount = leftOf(resource) ?? resource.money.amount,
  ): readonly Change[] {
    const isEffect =
      to !== 'created' && (isCounted(resource, to) || (to === 'reverted' && isCounted(resource, resource.state)));
    const what = to === 'held' ? to : to === 'reverted' ? 'aborted' : resource.state === 'held' ? 'committed' : 'done';
    resource.state = to;
    resource.wasApplied ||= to === 'applied';
    if (isLive(resource)) {
      resource.taken = amount;
      resource.refunds.length = 0;
    }
    this.emit({ kind: to === 'created' ? 'approved' : what, resource });
    return isEffect ? [changeOf(resource, { amount })] : [];
  }

  /** Like `move` to `applied`. If the provider `keepsRest`, what is not captured stays on hold, as a resource of its own. */
  capture(resource: Resource, call: Call, amount: number | undefined, keepsRest: boolean): readonly Change[] {
    const restAmount = amount === undefined ? 0 : sumOf([leftOf(resource) ?? amount, -amount]);
    resource.isDuplicate = isDeepStrictEqual(resource.restOf?.capture.fields, call.fields);
    const changes = this.move(resource, 'applied', amount);
    if (!keepsRest || restAmount <= 0) return changes;
    const rest: Resource = {
      ...resource,
      id: `${resource.id}R`,
      state: 'held',
      wasApplied: false,
      taken: restAmount,
      refunds: [],
      aliases: [],
      restOf: { whole: resource.restOf?.whole ?? resource, capture: call },
      isDuplicate: false,
    };
    resource.rest = rest;
    this.resources.push(rest);
    return isCounted(rest, 'held') ? [...changes, changeOf(rest, { amount: restAmount })] : changes;
  }

  /** Accepts an undo or an abort, by default for all that is left. It has no effect until it is paid out. */
  acceptRefund(resource: Resource, id: string, call: Call, money: Money): Refund {
    const amount = money.amount ?? (isLive(resource) ? leftOf(resource) : resource.taken);
    const refund: Refund = { id, call, amount, currency: money.currency, state: 'pending' };
    resource.refunds.push(refund);
    return refund;
  }

  payOut(resource: Resource, refund: Refund): readonly Change[] {
    const isEffect = resource.state === 'reverted' || isCounted(resource, resource.state);
    const isPart = isLive(resource) && (leftOf(resource) ?? 0) > 0;
    refund.state = 'succeeded';
    if (!isPart) resource.state = 'reverted';
    this.emit({ kind: resource.wasApplied ? 'undone' : 'aborted', resource, call: refund.call });
    return isEffect ? [{ ...changeOf(resource, refund), ...(isPart ? { isPart } : {}) }] : [];
  }

  /** An undo that the service carries out although there is nothing to undo. */
  phantom(call: Call): readonly Change[] {
    return [{ effect: call.effect.name, subject: this.subjectOf(call) ?? '', id: this.newId('nothing'), to: 'gone' }];
  }

  /** The resource that a request is about: by the id in its path or in any field, else the latest of its order. */
  target(call: Call): Resource | undefined {
    const all = this.of(call);
    if (call.id !== undefined) return all.find(({ id }) => id === call.id);
    const values = valuesIn(call.fields);
    const named = all.find(({ id }) => values.includes(id));
    if (named !== undefined) return named;
    const same = sameOf(call);
    const fitting = all
      .filter(
        (resource) =>
          call.effect.same === undefined ||
          (same === undefined ? values : [same]).includes(sameIn(call, resource) ?? ''),
      )
      .filter((resource) => isCreating(call.route.verb) || !namesAnother(call, resource));
    return fitting.findLast(isLive) ?? fitting.findLast(({ state }) => state !== 'reverted') ?? fitting.at(-1);
  }

  /** What a list can show. */
  listable(call: Call): readonly Resource[] {
    return this.of(call).filter(({ isUnlisted }) => isUnlisted !== true || call.route.lags !== true);
  }

  /** The resources whose fields agree with all fields of the request that they have too. */
  matching(call: Call): readonly Resource[] {
    const same = sameOf(call);
    return this.listable(call).filter(
      (resource) =>
        (same === undefined || sameIn(call, resource) === same) &&
        leavesOf(call.fields).every(
          ([name, value]) => (asText(fieldOf(resource.fields, name)) ?? String(value)) === String(value),
        ),
    );
  }

  /** What is left of the effect's `balance` for the order that one of the fields names. */
  balance(effect: Effect, fields: unknown): number {
    const values = valuesIn(fields);
    const drawn = this.of({ effect })
      .filter(
        (resource) =>
          isLive(resource) && (effect.same === undefined || values.includes(sameIn(resource.call, resource) ?? '')),
      )
      .map((resource) => -(leftOf(resource) ?? 0));
    return sumOf([effect.balance?.start, ...drawn]);
  }
}

const valuesIn = (fields: unknown): readonly string[] => leavesOf(fields).map(([, value]) => String(value));

const isCounted = ({ call }: Resource, state: Resource['state']): boolean =>
  state === 'applied' || (state === 'held' && call.effect.harmlessHold !== true);

const isRest = ({ restOf, isDuplicate }: Resource): boolean => restOf !== undefined && isDuplicate !== true;

function changeOf(resource: Resource, { amount, currency = resource.money.currency }: Money): Change {
  const { effect, subject, id, state } = resource;
  const money = amount === undefined ? {} : { amount, currency };
  return {
    effect,
    subject,
    id,
    to: wordOf(state as Exclude<ResourceState, 'created'>),
    ...money,
    ...(isRest(resource) && { isRest: true }),
  };
}

/**
 * Whether a field such as `payment_id`, named after the effect or its path, has a value that the resource does not know. A
 * field that the first request had too is the caller's own, and may be new in each request.
 */
function namesAnother({ effect, fields }: Call, resource: Resource): boolean {
  const plain = (name: string) => name.toLowerCase().replace(/[^a-z\d]/g, '');
  const nouns = [effect.name, resource.call.route.path.replace(/.*\/|s$/g, '')].map((noun) => `${plain(noun)}id`);
  const known = [...valuesIn([resource.fields, effect.answer]), ...valuesIn(resource.call.request.raw.headers)];
  const isKnown = (value: string) => known.includes(value) || value.includes(resource.id);
  const isFilled = valuesIn(effect.answer).some((value) => /\{(order|request\.)/.test(value));
  return (
    !isFilled &&
    leavesOf(fields).some(
      ([name, value]) =>
        nouns.includes(plain(name)) &&
        fieldOf(resource.fields, name) === undefined &&
        value !== '' &&
        !isKnown(String(value)),
    )
  );
}

/** A query may have the field `metadata.order` as `order`. */
export function sameOf({ effect: { same }, fields }: Call): string | undefined {
  return same === undefined ? undefined : asText(fieldOf(fields, same) ?? fieldOf(fields, same.replace(/.*\./, '')));
}

export const sameIn = (call: Call, { fields }: Resource): string | undefined => sameOf({ ...call, fields });
