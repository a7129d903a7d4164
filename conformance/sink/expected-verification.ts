/**
 * What verification of a presented handle must come to, given what was staged, revoked and switched off: the oracle of
 * a prepare.
 */

import { verifyHandle } from '../../model/composite/handle.ts';
import type { JsonValue } from '../../model/json/canonical-json.ts';
import type { Verification } from '../../model/names.ts';
import type { Act } from '../harness/played/acts.ts';
import type { IssuedChild } from '../harness/played/issuer.ts';
import { KEYS } from '../harness/played/keys.ts';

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
  /** As it was issued it is good: verifying that again is what would cost most of a schedule. */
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
      revoked: known.revoked.has(String(Object(handle).handleId)),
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
