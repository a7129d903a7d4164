/** The oracle for a prepare: the result that a correct sink gets when it verifies the presented handle. */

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
  /** The sink's own time. */
  readonly at: number;
  readonly staged: ReadonlyMap<string, Act>;
  readonly revoked: ReadonlySet<string>;
  readonly store: 'up' | 'down';
}

export interface PresentedHandle {
  readonly compositeId: string;
  readonly compositeDigest: string;
  readonly childId: string;
  readonly handle: unknown;
}

export const keyOf = ({ compositeId, childId }: Pick<IssuedChild, 'compositeId' | 'childId'>): string =>
  `${compositeId}\n${childId}`;

export function expectedVerification(
  child: IssuedChild,
  presented: PresentedHandle,
  known: SinkKnowledge,
): Verification {
  /** This is a fast path. Checking the signature of every unchanged handle would take most of the time of a schedule. */
  if (isAsIssued(child, presented, known)) return 'ok';
  const { compositeId, compositeDigest, childId, handle } = presented;
  return verifyHandle(
    handle,
    {
      act: known.staged.get(keyOf(child)) as JsonValue | undefined,
      sinkId: known.sinkId,
      compositeId,
      compositeDigest,
      childId,
      at: known.at,
      generation: 1,
      revoked: known.revoked.has(handleIdOf(handle)),
      consumeStore: known.store,
    },
    KEYS,
  ).verification;
}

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
    staged.get(keyOf(child)) === child.act &&
    store === 'up' &&
    !revoked.has(child.handle.handleId) &&
    at < child.handle.expiresAt
  );
}
