/**
 * Hooks in JavaScript have the same names as those over HTTP and stdio. The kit's own names, in `hooks.ts`, were released first, and
 * keep working.
 */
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

const asDocumented = (call: HookCall): HookFields => ({
  ...call,
  ...fieldsOf(call),
  ...(call.parent !== undefined && { parentKey: parentKeyOf(call) }),
});

/** Such hooks may send the whole call under an idempotency key, so its JSON must not change: the further fields are not enumerable. */
function asReleased(call: HookCall): HookFields {
  const further = Object.entries(fieldsOf(call)).map(([name, value]) => [name, { value, writable: true }]);
  return Object.defineProperties({ ...call }, Object.fromEntries(further)) as HookFields;
}

/** The hooks as the kit calls them. What is no function stays as it is, for the caller to refuse. */
export function kitHooks(given: SinkHooks): Hooks {
  const hooks = Object(given);
  const [lookUp, fieldsFor] = hooks.lookUp === undefined ? ['lookup', asDocumented] : ['lookUp', asReleased];
  const named = (name: string) =>
    typeof hooks[name] === 'function' ? (call: HookCall) => hooks[name](fieldsFor(call)) : hooks[name];
  return {
    reserve: named('reserve'),
    post: named('post'),
    release: named('release'),
    lookUp: named(lookUp),
    reverse: named('reverse'),
  };
}
