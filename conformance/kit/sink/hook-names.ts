/**
 * Adapts a vendor's hooks in JavaScript to the kit, so that they get the same values as hooks over HTTP and stdio: `key`, `reference`,
 * `seconds`, and as `parentKey` the `key` of the reversed post. `key` is a digest of `reservationId`, or of `idempotencyKey` if nothing is
 * reserved (`provider-key.ts`).
 */
import { isObject } from '../../io/values.ts';
import type { Answering, AnyAct, HookCall, Hooks } from './hooks.ts';
import { providerKeyOf } from './provider-key.ts';

/**
 * What every hook is given. docs/hooks.md explains the fields. `Act` is the type of your acts, which the kit does not check. The kit's
 * own names are there too: `reservationId`, `idempotencyKey`, `reservationReference` for `reference`, and `holdMs` for `seconds`.
 */
export interface HookFields<Act = AnyAct> extends HookCall<Act> {
  /** Names one reservation and its effect, and is the same in all hooks. */
  readonly key: string;
  /** The `reference` that `reserve` returned with `done`. It is empty if `reserve` gave none, or if its response never arrived. */
  readonly reference: string;
  /** For how many seconds, at least, the reservation must last. */
  readonly seconds: number;
}

/** The type of one hook: a function from `HookFields` to that hook's outcomes, or to a promise of them. */
type Hook<Name extends keyof Hooks, Act> = Answering<HookFields<Act>, Awaited<ReturnType<NonNullable<Hooks[Name]>>>>;

export type SinkHooks<Act = AnyAct> = {
  readonly reserve?: Hook<'reserve', Act>;
  readonly post: Hook<'post', Act>;
  readonly release?: Hook<'release', Act>;
  readonly lookup: Hook<'lookUp', Act>;
  readonly reverse?: Hook<'reverse', Act>;
};

export const vendorFieldsOfCall = (call: HookCall): Pick<HookFields, 'key' | 'reference' | 'seconds'> => ({
  key: providerKeyOf(call),
  reference: call.reservationReference,
  seconds: Math.ceil(call.holdMs / 1000),
});

/** The `key` under which the hooks have made the effect that is reversed. */
export const parentKeyOf = ({ parentKey = '', parentReservationId = '' }: HookCall): string =>
  providerKeyOf({ reservationId: parentReservationId, idempotencyKey: parentKey });

const withFields = (call: HookCall): HookFields => ({
  ...call,
  ...vendorFieldsOfCall(call),
  ...(call.parent !== undefined && { parentKey: parentKeyOf(call) }),
});

const MISSPELT =
  'the hook lookUp must be spelled lookup: rename it. If you have the hook reverse, note that its parentKey is the `key` of the reversed post, and not the idempotencyKey of that post';

/**
 * Wraps the vendor's hooks, so that the kit can call them. A field that is no function stays as it is, for the caller to refuse. It throws for a
 * misspelt `lookup`.
 */
export function adaptVendorHooks(vendorHooks: SinkHooks): Hooks {
  // A caller in JavaScript may pass any value, even undefined.
  const isContainer = typeof vendorHooks === 'function' || isObject(vendorHooks);
  const fieldAt = (name: string) => (isContainer ? Reflect.get(vendorHooks, name) : undefined);
  if (fieldAt('lookup') === undefined && fieldAt('lookUp') !== undefined) throw new Error(MISSPELT);
  const adapted = (name: string) =>
    typeof fieldAt(name) === 'function'
      ? (call: HookCall) => fieldAt(name).call(vendorHooks, withFields(call))
      : fieldAt(name);
  return {
    reserve: adapted('reserve'),
    post: adapted('post'),
    release: adapted('release'),
    lookUp: adapted('lookup'),
    reverse: adapted('reverse'),
  };
}
