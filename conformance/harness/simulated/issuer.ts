/**
 * Composites as a coordinator and a PED would issue them to one sink: acts, digests, handles, evidence of decisions.
 */
import { actDigest, compositeDigest } from '../../../model/composite/digest.ts';
import { type HandleClaims, signHandle } from '../../../model/composite/handle.ts';
import type { ExecutionHandle } from '../../../model/composite/handle-format.ts';
import { type SigningKey, signatureOf } from '../../../model/json/signature.ts';
import type { Decision } from '../../../model/names.ts';
import { type Act, difficultPayment, falseHintOf, payment } from './acts.ts';
import { type Algorithm, type KeyRing, keyRing } from './keys.ts';

export interface IssuedChild {
  readonly compositeId: string;
  readonly compositeDigest: string;
  readonly childId: string;
  readonly act: Act;
  readonly handle: ExecutionHandle;
  readonly ttlMs: number;
}

export interface IssuedComposite {
  readonly compositeId: string;
  readonly compositeDigest: string;
  readonly children: readonly IssuedChild[];
}

/**
 * `children`: how many at this sink; a further one stands at another. `acts`: instead of the payments that it makes up.
 */
export interface CompositeOptions {
  readonly children?: number;
  readonly ttlMs?: number;
  readonly acts?: readonly Act[];
  /** Of the only child at this sink. */
  readonly childId?: string;
  /** Of the children at this sink, in their order. */
  readonly childIds?: readonly string[];
  /** Ends the name of the composite, instead of its number. */
  readonly called?: string;
  /** End the ids of the children's handles, instead of their numbers. What does not fit into an id is cut from the left. */
  readonly handleIds?: readonly string[];
}

export const MAX_ID_LENGTH = 128;

/** Longer than anything that an implementation may take time for. */
const A_WEEK_MS = 7 * 24 * 3_600_000;

/**
 * Composites that were issued before under the same name. Trials that are alike share them, because signing costs most
 * of the time.
 */
export type KnownComposites = Map<string, IssuedComposite>;

export class Issuer {
  private readonly cache: KnownComposites;
  readonly keys: KeyRing;
  private readonly sinkId: string;
  private readonly name: string;
  /** Of the first of its payments; null: payments without a difficulty. */
  private readonly firstEdgeCase: number | null;
  private composites = 0;
  private handles = 0;

  /** `name`: begins every id. */
  constructor(
    sinkId: string,
    name: string,
    algorithm: Algorithm = 'HS256',
    known: KnownComposites = new Map(),
    firstTurn: number | null = null,
  ) {
    this.cache = known;
    this.firstEdgeCase = firstTurn;
    this.keys = keyRing(algorithm);
    this.sinkId = sinkId;
    this.name = name;
  }

  composite(now: number, wanted: CompositeOptions = {}): IssuedComposite {
    const { sinkId, name, keys, firstEdgeCase, composites, handles } = this;
    const key = JSON.stringify([sinkId, name, keys.ped.kid, firstEdgeCase, composites, handles, now, wanted]);
    const known = this.cache.get(key);
    if (known !== undefined) {
      this.composites++;
      this.handles += known.children.length;
      return known;
    }
    const made = this.issue(now, wanted);
    this.cache.set(key, made);
    return made;
  }

  private issue(
    now: number,
    { children = 1, ttlMs = 10_000, acts, childId, childIds, called, handleIds }: CompositeOptions,
  ): IssuedComposite {
    const number = ++this.composites;
    const compositeId = `${this.name}.composite-${called ?? number}`;
    const here = (acts ?? Array.from({ length: children }, (_, index) => this.payment(number, index))).map(
      (act, index) => ({
        childId: childIds?.[index] ?? childId ?? `child-${number}-${index + 1}`,
        act,
      }),
    );
    const digest = compositeDigest('ALL_REQUIRED', [
      ...here.map(({ childId, act }) => ({ childId, actDigest: actDigest(act), sinkId: this.sinkId, required: true })),
      {
        childId: `elsewhere-${number}`,
        actDigest: actDigest({ note: number }),
        sinkId: 'another sink',
        required: true,
      },
    ]);
    return {
      compositeId,
      compositeDigest: digest,
      children: here.map(({ childId, act }, index) => {
        const about = { compositeId, compositeDigest: digest, childId };
        const end = handleIds?.[index]?.slice(this.name.length + 1 - MAX_ID_LENGTH);
        return {
          ...about,
          act,
          ttlMs,
          handle: this.handle({
            ...about,
            ...(end !== undefined && { handleId: `${this.name}.${end}` }),
            actDigest: actDigest(act),
            expiresAt: now + Math.max(A_WEEK_MS, 100 * ttlMs),
          }),
        };
      }),
    };
  }

  private payment(composite: number, index: number): Act {
    const { firstEdgeCase } = this;
    return firstEdgeCase === null
      ? payment(composite, index)
      : difficultPayment(composite, index, firstEdgeCase + composite + index);
  }

  /** A false hint, unless the implementation is known to believe hints. */
  hintFor({ act }: IssuedChild): Act {
    return this.firstEdgeCase === null ? act : falseHintOf(act);
  }

  /** A handle that is right but for what is named. */
  handle(
    claims: Partial<HandleClaims> &
      Pick<HandleClaims, 'compositeId' | 'compositeDigest' | 'childId' | 'actDigest' | 'expiresAt'>,
    key: SigningKey = this.keys.ped,
  ): ExecutionHandle {
    const handleId = `${this.name}.handle-${++this.handles}`;
    return signHandle(
      {
        handleId,
        issuer: 'ped',
        sinkId: this.sinkId,
        reusePolicy: 'SINGLE_USE',
        generation: 1,
        ...claims,
      } as HandleClaims,
      key,
    );
  }

  /** EH_C, correctly signed: it never lets a sink post (CEF-DIG-21). */
  compositeHandle({ compositeId, compositeDigest: digest }: IssuedComposite, now: number): object {
    const claims = {
      handleType: 'COMPOSITE',
      handleId: `${this.name}.handle-${++this.handles}`,
      issuer: 'ped',
      coordinatorId: 'coordinator',
      compositeId,
      compositeDigest: digest,
      generation: 1,
      expiresAt: now + 1_000_000,
    };
    return { ...claims, signature: signatureOf(claims, this.keys.ped) };
  }

  evidence(
    { compositeId, compositeDigest: digest }: Pick<IssuedComposite, 'compositeId' | 'compositeDigest'>,
    value: Decision,
    registerId: string,
    key: SigningKey = this.keys.log,
  ): object {
    const claims = { compositeId, compositeDigest: digest, value, registerId, writer: 'coordinator' };
    return { ...claims, signature: signatureOf(claims, key) };
  }
}
