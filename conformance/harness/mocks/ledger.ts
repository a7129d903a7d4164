/**
 * The ledger has all resources that exist at the providers in one run. A method that moves a resource has two outputs:
 * - it emits a `LedgerEvent`, from which `webhooks.ts` makes the provider's webhooks;
 * - it returns an `EffectChange` if the move counts as an effect. The harness checks the program by these changes.
 * The ledger does not ask whether a move is allowed. `obstacles.ts` does that.
 *
 * A resource has three amounts: `money` was asked for, `taken` is held or was captured, and `remainingAmountOf` is `taken` less the refunds.
 */
import { isDeepStrictEqual } from 'node:util';
import { wallTime } from '../../io/clock.ts';
import type { EffectSpec } from '../effects-file/spec.ts';
import type { EffectChange } from '../events/events.ts';
import { type Money, sumOfAmounts } from '../events/money.ts';
import { leafValuesIn, matchesQuery, orderFieldOfResource, targetAmong } from './matching.ts';
import type { MockCall } from './request.ts';
import {
  fileWordOfState,
  isHeldOrApplied,
  type Refund,
  type Resource,
  type ResourceState,
  remainingAmountOf,
} from './resource.ts';

/** A provider without a preset has a webhook for each of these, such as `pay.held`. `done` is applied without a hold. */
export const PLAIN_EVENT_KINDS = ['held', 'done', 'committed', 'aborted', 'undone', 'failed', 'undo-failed'] as const;

/** Something that has happened to a resource, and that a provider may report by a webhook. */
export interface LedgerEvent {
  /** `rejected`: a request has failed, although its response did not say so. `approved`: a created resource may now be captured. */
  readonly kind: (typeof PLAIN_EVENT_KINDS)[number] | 'rejected' | 'approved';
  readonly resource: Resource;
  /** The request that was rejected, or that has aborted or undone the resource. */
  readonly call?: MockCall;
  /** When the event has happened, in seconds since 1970. */
  readonly at?: number;
}

export class Ledger {
  /** Returns the time on the program's clock, in ms since 1970. A run with a virtual clock replaces this function. */
  now = wallTime;
  readonly resources: Resource[] = [];
  private idCount = 0;
  /** A part of every id that is new in every run, because the program's own database may outlive the run. */
  private readonly nonce: string;
  /** Returns the order that a request is for, or undefined if the request does not say. */
  readonly subjectOf: (call: MockCall) => string | undefined;
  readonly emit: (event: LedgerEvent) => void;

  constructor(nonce: string, subjectOf: Ledger['subjectOf'], emit: Ledger['emit'] = () => {}) {
    this.emit = emit;
    this.nonce = nonce;
    this.subjectOf = subjectOf;
  }

  newId(prefix: string): string {
    return `${prefix}_${this.nonce}_${++this.idCount}`;
  }

  /** Returns the resources of one effect. The rest of a partial capture is among them only if it has become a duplicate. */
  of({ effect }: Pick<MockCall, 'effect'>): readonly Resource[] {
    return this.resources.filter((resource) => resource.effect === effect.name && !isRest(resource));
  }

  add(call: MockCall, id: string): Resource {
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

  /** Puts the resource into a state. A hold or a capture is for `amount`, by default all that there is. What is not captured is released. */
  move(
    resource: Resource,
    to: ResourceState,
    amount = remainingAmountOf(resource) ?? resource.money.amount,
  ): readonly EffectChange[] {
    const from = resource.state;
    resource.state = to;
    resource.wasApplied ||= to === 'applied';
    if (isHeldOrApplied(resource)) {
      // `amount` is the new basis, so refunds of an earlier amount must not be deducted from it.
      resource.taken = amount;
      resource.refunds.length = 0;
    }
    this.emit({ kind: eventKindOf(from, to), resource });
    const isEffect = countsAsEffect(resource, to === 'reverted' ? from : to);
    return to !== 'created' && isEffect ? [changeOf(resource, to, { amount })] : [];
  }

  /**
   * Applies a hold. With `keepsRest`, what is not captured stays on hold, as a resource of its own. After a hold of 9, a
   * capture of 4 leaves a *rest* of 5. A further capture takes from that rest:
   * - With other fields, such as the amount 5, it is another part of the same payment.
   * - With the same fields, it is the first capture sent again. The customer has paid 4 twice, so the rest `isDuplicate`: a second effect.
   */
  capture(resource: Resource, call: MockCall, amount: number | undefined, keepsRest: boolean): readonly EffectChange[] {
    const restAmount = amount === undefined ? 0 : sumOfAmounts([remainingAmountOf(resource) ?? amount, -amount]);
    // This is set before the move, whose change must say whether the resource is a mere rest or a second effect.
    const previousCapture = resource.restOf?.capture;
    resource.isDuplicate = isDeepStrictEqual(previousCapture?.fields, call.fields);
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
    return countsAsEffect(rest, 'held') ? [...changes, changeOf(rest, 'held', { amount: restAmount })] : changes;
  }

  /**
   * Accepts an undo or an abort, by default for all that is left. `remainingAmountOf` deducts the refund at once, but it is no effect until `completeRefund`.
   */
  acceptRefund(resource: Resource, id: string, call: MockCall, money: Money): Refund {
    const amount = money.amount ?? (isHeldOrApplied(resource) ? remainingAmountOf(resource) : resource.taken);
    const refund: Refund = { id, call, amount, currency: money.currency, state: 'pending' };
    resource.refunds.push(refund);
    return refund;
  }

  /** Completes an accepted refund. The resource is reverted, unless a part of its amount is left. */
  completeRefund(resource: Resource, refund: Refund): readonly EffectChange[] {
    const from = resource.state;
    const isPart = (from === 'held' || from === 'applied') && (remainingAmountOf(resource) ?? 0) > 0;
    const to = isPart ? from : 'reverted';
    refund.state = 'succeeded';
    resource.state = to;
    this.emit({ kind: resource.wasApplied ? 'undone' : 'aborted', resource, call: refund.call });
    // To refund what is already reverted pays the money out a second time.
    const isEffect = from === 'reverted' || countsAsEffect(resource, from);
    return isEffect ? [{ ...changeOf(resource, to, refund), ...(isPart ? { isPart } : {}) }] : [];
  }

  /** Returns the change for an undo that the provider pays out although there is no resource to undo. */
  undoWithoutResource(call: MockCall): readonly EffectChange[] {
    const subject = this.subjectOf(call) ?? '';
    return [{ effect: call.effect.name, subject, id: this.newId('nothing'), to: fileWordOfState('reverted') }];
  }

  /** Returns the resource that a request is about. */
  target(call: MockCall): Resource | undefined {
    return targetAmong(this.of(call), call);
  }

  /** Returns the resources that this list can show. A list with `lags` in the effects file may be behind. */
  listable(call: MockCall): readonly Resource[] {
    return this.of(call).filter(
      ({ isHiddenFromSearch: isUnlisted }) => isUnlisted !== true || call.route.lags !== true,
    );
  }

  /** Returns the resources that this list shows for the fields of its query. */
  matching(call: MockCall): readonly Resource[] {
    return this.listable(call).filter((resource) => matchesQuery(call, resource));
  }

  /** Returns what is left of the effect's `balance`, for the order that one of the fields names. */
  balance(effect: EffectSpec, fields: unknown): number {
    const values = leafValuesIn(fields);
    const isOfOrder = (resource: Resource) =>
      effect.same === undefined || values.includes(orderFieldOfResource(resource.call, resource) ?? '');
    const drawn = this.of({ effect }).filter((resource) => isHeldOrApplied(resource) && isOfOrder(resource));
    return sumOfAmounts([effect.balance?.start, ...drawn.map((resource) => -(remainingAmountOf(resource) ?? 0))]);
  }
}

function eventKindOf(from: ResourceState, to: ResourceState): LedgerEvent['kind'] {
  // A resource that stays `created` is an order of PayPal, whose buyer is taken to approve it at once.
  if (to === 'created') return 'approved';
  if (to === 'held') return 'held';
  if (to === 'reverted') return 'aborted';
  return from === 'held' ? 'committed' : 'done';
}

/** Whether a resource in this state is an effect. A hold is one, unless the effects file says by `harmlessHold` that it reserves nothing. */
const countsAsEffect = ({ call }: Resource, state: ResourceState): boolean =>
  state === 'applied' || (state === 'held' && call.effect.harmlessHold !== true);

/** Whether the resource is only a further part of a hold, and so no effect of its own. */
const isRest = ({ restOf, isDuplicate }: Resource): boolean => restOf !== undefined && isDuplicate !== true;

function changeOf(resource: Resource, to: Exclude<ResourceState, 'created'>, money: Money): EffectChange {
  const { effect, subject, id } = resource;
  const { amount, currency = resource.money.currency } = money;
  const knownMoney = amount === undefined ? {} : { amount, currency };
  return { effect, subject, id, to: fileWordOfState(to), ...knownMoney, ...(isRest(resource) && { isRest: true }) };
}
