/**
 * Computes the result that a correct sink gets when it verifies the handle of a prepare: `ok`, or an error code such as EF-040. The driver writes
 * this result into the trace at each prepare, and the monitors compare the sink's response with it.
 */

import { verifyHandle } from '../../model/composite/handle.ts';
import type { JsonValue } from '../../model/json/canonical-json.ts';
import type { Verification } from '../../model/names.ts';
import type { Act } from '../harness/simulated/acts.ts';
import type { IssuedChild } from '../harness/simulated/issuer.ts';
import { KEYS } from '../harness/simulated/keys.ts';
import { handleIdOf } from './presented-handle.ts';

/** What a correct sink knows when it verifies a handle. */
export interface SinkKnowledge {
  readonly sinkId: string;
  /** The time on the sink's clock, in ms. */
  readonly at: number;
  /** The act that is staged for each child, by `keyOfChildIds`. */
  readonly staged: ReadonlyMap<string, Act>;
  /** The ids of the revoked handles. */
  readonly revoked: ReadonlySet<string>;
  /** The state of the sink's consume store. */
  readonly store: 'up' | 'down';
}

/** The fields of a request that name a child and carry its handle. A case may have replaced any of them. */
export interface PresentedHandle {
  readonly compositeId: string;
  readonly compositeDigest: string;
  readonly childId: string;
  readonly handle: unknown;
}

export const keyOfChildIds = ({ compositeId, childId }: Pick<IssuedChild, 'compositeId' | 'childId'>): string =>
  `${compositeId}\n${childId}`;

export function expectedVerification(
  child: IssuedChild,
  presented: PresentedHandle,
  known: SinkKnowledge,
): Verification {
  // This is a fast path. Checking the signature of every unchanged handle would take most of the time of a generated test.
  if (isAsIssued(child, presented, known)) return 'ok';
  const { compositeId, compositeDigest, childId, handle } = presented;
  return verifyHandle(
    handle,
    {
      act: known.staged.get(keyOfChildIds(child)) as JsonValue | undefined,
      sinkId: known.sinkId,
      compositeId,
      compositeDigest,
      childId,
      at: known.at,
      // The suite revokes handles only by their id, so the sink's generation (the counter that revokes all older handles) stays 1.
      generation: 1,
      revoked: known.revoked.has(handleIdOf(handle)),
      consumeStore: known.store,
    },
    KEYS,
  ).verification;
}

/** Whether the request is exactly as issued, and nothing at the sink makes the handle invalid. Objects are compared by identity. */
function isAsIssued(
  child: IssuedChild,
  presented: PresentedHandle,
  { at, staged, revoked, store }: SinkKnowledge,
): boolean {
  return (
    presented.handle === child.handle &&
    presented.compositeId === child.compositeId &&
    presented.compositeDigest === child.compositeDigest &&
    presented.childId === child.childId &&
    staged.get(keyOfChildIds(child)) === child.act &&
    store === 'up' &&
    !revoked.has(child.handle.handleId) &&
    at < child.handle.expiresAt
  );
}
