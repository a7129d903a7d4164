/** Issues composites for one sink, as a coordinator and the issuer of handles (the PED) would: acts, digests, handles and evidence. */
import { actDigest, compositeDigest } from '../../../model/composite/digest.ts';
import { type HandleClaims, signHandle } from '../../../model/composite/handle.ts';
import type { ExecutionHandle } from '../../../model/composite/handle-format.ts';
import { type SigningKey, signatureOf } from '../../../model/json/signature.ts';
import type { Decision } from '../../../model/names.ts';
import { type Act, falseHintOf, payment, paymentWithEdgeCase } from './acts.ts';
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

export interface CompositeOptions {
  /** How many children the composite has at this sink. It always has one more at another sink. */
  readonly children?: number;
  readonly ttlMs?: number;
  /** One child is issued for each of these acts. By default the issuer makes up payments. */
  readonly acts?: readonly Act[];
  /** The id of the only child at this sink. */
  readonly childId?: string;
  /** The ids of the children at this sink, in their order. */
  readonly childIds?: readonly string[];
  /** The end of the composite's id. By default that is a running number. */
  readonly called?: string;
  /** The ends of the ids of the children's handles. What does not fit into an id is cut from the left. */
  readonly handleIds?: readonly string[];
}

export const MAX_ID_LENGTH = 128;

/** A handle is valid for at least this long, so that it never expires by accident. */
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
  /**
   * The index of the JSON edge case (`acts.ts`) from which the payments count on. It is null for a target that is
   * known to fail at edge cases or at false hints. The payments then have no edge cases, and the hints are true.
   */
  private readonly firstEdgeCase: number | null;
  private composites = 0;
  private handles = 0;

  /** The ids of all composites and handles begin with `name`. */
  constructor(
    sinkId: string,
    name: string,
    algorithm: Algorithm = 'HS256',
    known: KnownComposites = new Map(),
    firstEdgeCase: number | null = null,
  ) {
    this.cache = known;
    this.firstEdgeCase = firstEdgeCase;
    this.keys = keyRing(algorithm);
    this.sinkId = sinkId;
    this.name = name;
  }

  composite(now: number, options: CompositeOptions = {}): IssuedComposite {
    const { sinkId, name, keys, firstEdgeCase, composites, handles } = this;
    const key = JSON.stringify([sinkId, name, keys.ped.kid, firstEdgeCase, composites, handles, now, options]);
    const known = this.cache.get(key);
    if (known !== undefined) {
      // The counters must advance exactly as `issue` would advance them, because later ids and cache keys depend on them.
      this.composites++;
      this.handles += known.children.length;
      return known;
    }
    const issued = this.issue(now, options);
    this.cache.set(key, issued);
    return issued;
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
        const roomForEnd = MAX_ID_LENGTH - `${this.name}.`.length;
        const end = handleIds?.[index]?.slice(-roomForEnd);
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
      : paymentWithEdgeCase(composite, index, firstEdgeCase + composite + index);
  }

  /** Returns a hint that differs from the act, so that a sink which believes hints is found out. See `firstEdgeCase`. */
  hintFor({ act }: IssuedChild): Act {
    return this.firstEdgeCase === null ? act : falseHintOf(act);
  }

  /** Signs a handle. Claims that are not given get valid defaults. */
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

  /** The handle of a whole composite (EH_C), correctly signed. It never lets a sink post (CEF-DIG-21). */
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

  /** A signed statement that the log holds `value` for the composite. */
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
