/**
 * Adapts a vendor's hooks in JavaScript to the kit. Two conventions are published, and the spelling of one hook tells
 * them apart:
 *
 * | | current, as over HTTP and stdio | legacy, as in `hooks.ts` |
 * | --- | --- | --- |
 * | the hook that looks up | `lookup` | `lookUp` |
 * | `key`, `reference`, `seconds` | ordinary fields | not enumerable |
 * | `parentKey` | the `key` of the reversed post | its `idempotencyKey` |
 *
 * `key` is a digest of `reservationId`, or of `idempotencyKey` if nothing is reserved (`provider-key.ts`).
 */
import { isObject } from '../../io/values.ts';
import type { Answering, AnyAct, HookCall, Hooks } from './hooks.ts';
import { keyOf } from './provider-key.ts';

/**
 * What every hook is given. docs/hooks.md explains the fields. `Act` is the type of your acts, which the kit does not check. The kit's
 * older names are there too: `reservationId`, `idempotencyKey`, `reservationReference` for `reference`, and `holdMs` for `seconds`.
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

/**
 * `lookup` may be spelled `lookUp`, as in the kit. With that spelling, `parentKey` is the `idempotencyKey` of the post that is reversed,
 * and not the `key` of that post.
 */
export type SinkHooks<Act = AnyAct> = {
  readonly reserve?: Hook<'reserve', Act>;
  readonly post: Hook<'post', Act>;
  readonly release?: Hook<'release', Act>;
  readonly reverse?: Hook<'reverse', Act>;
} & ({ readonly lookup: Hook<'lookUp', Act> } | { readonly lookUp: Hook<'lookUp', Act> });

export const fieldsOf = (call: HookCall): Pick<HookFields, 'key' | 'reference' | 'seconds'> => ({
  key: keyOf(call),
  reference: call.reservationReference,
  seconds: Math.ceil(call.holdMs / 1000),
});

/** The `key` under which the hooks have made the effect that is reversed. */
export const parentKeyOf = ({ parentKey = '', parentReservationId = '' }: HookCall): string =>
  keyOf({ reservationId: parentReservationId, idempotencyKey: parentKey });

const currentCall = (call: HookCall): HookFields => ({
  ...call,
  ...fieldsOf(call),
  ...(call.parent !== undefined && { parentKey: parentKeyOf(call) }),
});

/**
 * Legacy hooks may send the whole call to their provider under an idempotency key, so the JSON of a call must never
 * change. The newer fields are therefore not enumerable.
 */
function legacyCall(call: HookCall): HookFields {
  const newerFields = Object.entries(fieldsOf(call)).map(([name, value]) => [name, { value, writable: true }]);
  return Object.defineProperties({ ...call }, Object.fromEntries(newerFields)) as HookFields;
}

/** The hooks as the kit calls them. What is no function stays as it is, for the caller to refuse. */
export function kitHooks(given: SinkHooks): Hooks {
  /** JavaScript may give anything, even nothing. */
  const isContainer = typeof given === 'function' || isObject(given);
  const fieldAt = (name: string) => (isContainer ? Reflect.get(given, name) : undefined);
  const usesLegacyNames = fieldAt('lookUp') !== undefined;
  const callFor = usesLegacyNames ? legacyCall : currentCall;
  const named = (name: string) =>
    typeof fieldAt(name) === 'function' ? (call: HookCall) => fieldAt(name).call(given, callFor(call)) : fieldAt(name);
  return {
    reserve: named('reserve'),
    post: named('post'),
    release: named('release'),
    lookUp: named(usesLegacyNames ? 'lookUp' : 'lookup'),
    reverse: named('reverse'),
  };
}
