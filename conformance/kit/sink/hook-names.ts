/**
 * Adapts a vendor's hooks in JavaScript to the kit, so that they get the same values as hooks over HTTP and stdio: `key`, `reference`,
 * `seconds`, and as `parentKey` the `key` of the reversed post. `key` is a digest of `reservationId`, or of `idempotencyKey` if nothing is
 * reserved (`provider-key.ts`).
 */
import { isObject } from '../../io/values.ts';
import type { Answering, AnyAct, HookCall, Hooks } from './hooks.ts';
import { keyOf } from './provider-key.ts';

/**
 * What every hook is given. docs/hooks.md explains the fields. `Act` is the type of your acts, which the kit does not check. The kit's
 * own names are there too: `reservationId`, `idempotencyKey`, `reservationReference` for `reference`, and `holdMs` for `seconds`.
 */
export interface HookFields<Act = AnyAct> extends HookCall<Act> {
  /** It names one hold and its effect in all hooks. */
  readonly key: string;
  /** What `reserve` gave with done. It is empty if it gave none, or if its response never arrived. */
  readonly reference: string;
  /** How long the hold must last at least. */
  readonly seconds: number;
}

type Hook<Name extends keyof Hooks, Act> = Answering<HookFields<Act>, Awaited<ReturnType<NonNullable<Hooks[Name]>>>>;

export type SinkHooks<Act = AnyAct> = {
  readonly reserve?: Hook<'reserve', Act>;
  readonly post: Hook<'post', Act>;
  readonly release?: Hook<'release', Act>;
  readonly lookup: Hook<'lookUp', Act>;
  readonly reverse?: Hook<'reverse', Act>;
};

export const fieldsOf = (call: HookCall): Pick<HookFields, 'key' | 'reference' | 'seconds'> => ({
  key: keyOf(call),
  reference: call.reservationReference,
  seconds: Math.ceil(call.holdMs / 1000),
});

/** The `key` under which the hooks have made the effect that is reversed. */
export const parentKeyOf = ({ parentKey = '', parentReservationId = '' }: HookCall): string =>
  keyOf({ reservationId: parentReservationId, idempotencyKey: parentKey });

const withFields = (call: HookCall): HookFields => ({
  ...call,
  ...fieldsOf(call),
  ...(call.parent !== undefined && { parentKey: parentKeyOf(call) }),
});

const MISSPELT =
  'the hook lookUp must be spelled lookup: rename it. If you have the hook reverse, note that its parentKey is the `key` of the reversed post, and not the idempotencyKey of that post';

/** The hooks as the kit calls them. What is no function stays as it is, for the caller to refuse. It throws for a misspelt `lookup`. */
export function kitHooks(given: SinkHooks): Hooks {
  /** JavaScript may give anything, even nothing. */
  const isContainer = typeof given === 'function' || isObject(given);
  const fieldAt = (name: string) => (isContainer ? Reflect.get(given, name) : undefined);
  if (fieldAt('lookup') === undefined && fieldAt('lookUp') !== undefined) throw new Error(MISSPELT);
  const named = (name: string) =>
    typeof fieldAt(name) === 'function'
      ? (call: HookCall) => fieldAt(name).call(given, withFields(call))
      : fieldAt(name);
  return {
    reserve: named('reserve'),
    post: named('post'),
    release: named('release'),
    lookUp: named('lookup'),
    reverse: named('reverse'),
  };
}
