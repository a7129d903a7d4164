/**
 * The types of the vendor's part of a sink: four functions on its provider, and optionally `reverse`. If a hook throws, takes too long, or returns an
 * outcome that is not one of its own, the outcome is `unknown`. Any hook may be called again with the same key, also at the same time. The comments
 * on the fields of `HookCall` are copied into docs/extras/production/sidecar.md.
 */

export type AnyAct = Readonly<Record<string, unknown>>;

/**
 * What every hook is given. All fields but `act` are strings or numbers, so that they fit form fields. The kit passes the `idempotencyKey`
 * of a reversed post as `parentKey`, which `parentKeyOf` turns into the `key` on the way to the hooks.
 */
export interface HookCall<Act = AnyAct> {
  /**
   * The name of one operation, the same in all its attempts. `reserve`, `post` and `release` each have their own, and that of
   * `reserve` equals `reservationId`. `lookup` gets the key of the `post` that it asks about.
   */
  readonly idempotencyKey: string;
  /**
   * The name of the reservation, the same in all four hooks. Use it to find what `reserve` has held. No two reservations have the
   * same, and it is empty if nothing can be reserved.
   */
  readonly reservationId: string;
  /** The provider's id that `reserve` gave as its `reference`. It is empty if it gave none, or if that answer was lost. */
  readonly reservationReference: string;
  /** For how many milliseconds after `reserve`, at least, the provider must keep the reservation. */
  readonly holdMs: number;
  /** The id of the transaction. */
  readonly compositeId: string;
  /** The id of the child. */
  readonly childId: string;
  /** The id of the child's handle. */
  readonly handleId: string;
  /** Only for `reverse` and its `lookup`: the `compositeId` of the effect that is reversed. */
  readonly parent?: string;
  /** With `parent`: the `key` of that effect's post. */
  readonly parentKey?: string;
  /** With `parent`: the `reference` that this post gave. */
  readonly parentReference?: string;
  /** With `parent`: the `reservationId` of this post. */
  readonly parentReservationId?: string;
  /**
   * What an earlier `post` or `lookup` with this key gave in `{ outcome: 'unknown', acceptedAs }`: the id of a post that the
   * provider has accepted and does not show yet.
   */
  readonly acceptedAs?: string | undefined;
  /** What is to be done, as it was staged and approved. */
  readonly act: Act;
}

export type Outcome = 'done' | 'refused' | 'absent' | 'not now' | 'unknown';

const MAX_REFERENCE_LENGTH = 512;

/** Throws if the provider's reference is too long for the journal and the wire. */
export function refuseLongReference(reference: unknown): void {
  if (String(reference).length > MAX_REFERENCE_LENGTH)
    throw new Error(`its reference has more than ${MAX_REFERENCE_LENGTH} characters`);
}

/**
 * A hook returns its outcome alone, or in an object. `reference` is the provider's own name for the reservation or the effect, of at most 512
 * characters. `why` says what made the outcome `unknown` or `refused`, for the sink's own log. `acceptedAs` may come with `unknown` from `post` or
 * `lookup`: the provider has accepted the post under this id, and does not show it yet. The journal keeps that id for later calls.
 */
export type HookAnswer<Own extends Outcome = Outcome> =
  Own | { readonly outcome: Own; readonly reference?: string; readonly why?: string; readonly acceptedAs?: string };

/**
 * This type means `(call: Call) => Answer | Promise<Answer>`. Under that plain type, TypeScript would widen the result of `async () => 'done'` to a
 * string. The first alternative gives a function its contextual type: all its results are promises, and have the literals. The second one accepts the
 * function, and gives no contextual type, since its signatures differ in their type parameters.
 */
export type Answering<Call, Answer> =
  | ((call: Call) => Promise<Answer> | (Answer & Promise<Answer>))
  | { (call: Call): Answer | Promise<Answer>; <_>(call: Call): Answer | Promise<Answer> };

type Hook<Own extends Outcome> = Answering<HookCall, HookAnswer<Own>>;

/** The hooks as the kit calls them. Users write `lookUp` as `lookup`. With `post` and `lookup` alone, the sink is post-only. */
export interface Hooks {
  /**
   * - `done`: the provider holds what the act needs for `holdMs`, so that a post will not be refused.
   * - `refused`: it never will, and holds nothing. The handle is used up.
   * - `not now`: it holds nothing, and this call will not make it hold anything later.
   * - `unknown`: it may hold something, now or later. The kit calls `release`.
   */
  readonly reserve?: Hook<'done' | 'refused' | 'not now' | 'unknown'>;
  /**
   * - `done`: the effect exists, once, however often this key was posted.
   * - `refused`: no attempt with this key has had an effect, and none ever will. An operator is alerted.
   * - `not now`, `unknown`: the kit calls `lookup`, and posts again if that says `absent`.
   */
  readonly post: Hook<'done' | 'refused' | 'not now' | 'unknown'>;
  /**
   * - `done`, `absent`: nothing is held under `reservationId`, and nothing will be, even if its `reserve` is still on
   *   its way.
   * - `not now`, `unknown`: the kit calls it again, for ever. A release cannot be refused.
   */
  readonly release?: Hook<'done' | 'absent' | 'not now' | 'unknown'>;
  /**
   * - `done`: a post with this key has had its effect.
   * - `absent`: none has, so far. It must not lag behind the provider's memory of the key, because the kit posts again.
   * - `not now`, `unknown`: the kit asks again, and does not post meanwhile.
   */
  readonly lookUp: Hook<'done' | 'absent' | 'not now' | 'unknown'>;
  /** Makes a compensation, such as a refund. It answers, and is looked up, like `post`. Without it the sink makes none. */
  readonly reverse?: Hooks['post'];
}

export type HookName = Exclude<keyof Hooks, 'reverse'>;

/** Returns the hook that serves a call. The post of a compensation, which has a `parent`, goes to `reverse`. */
export const hookFor = (name: HookName, { parent }: Pick<HookCall, 'parent'>): keyof Hooks =>
  name === 'post' && parent !== undefined ? 'reverse' : name;

/** The outcomes that each hook may give. */
export const OUTCOMES = {
  reserve: ['done', 'refused', 'not now', 'unknown'],
  post: ['done', 'refused', 'not now', 'unknown'],
  release: ['done', 'absent', 'not now', 'unknown'],
  lookUp: ['done', 'absent', 'not now', 'unknown'],
} as const satisfies Record<HookName, readonly Outcome[]>;
