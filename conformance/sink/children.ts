/** The children of a trial. The log and the provider are called with ids, and this finds the children that a call is about. */

import type { ObservationOf } from '../../model/observation.ts';
import type { IssuedChild } from '../harness/simulated/issuer.ts';

/** What an effect of a compensation would be. */
export interface Reversal {
  readonly original: IssuedChild;
  readonly through: ObservationOf<'compensation.posted'>['through'];
}

/** A child is first issued, and then presented to the sink in a prepare or in a decision. */
export class Children {
  readonly issued: IssuedChild[] = [];
  /** In the order in which the sink first heard of them. */
  readonly presented = new Set<IssuedChild>();
  /** For the id of each handle, the child that it was last presented for. */
  readonly byHandleId = new Map<string, IssuedChild>();
  /** For each compensation, what it would reverse with the handle that it was last presented with. */
  readonly reversals = new Map<IssuedChild, Reversal>();

  /** The id of a handle takes precedence over the other two. */
  find(compositeId: string, childId?: string, handleId?: string): IssuedChild | undefined {
    if (handleId !== undefined) return this.byHandleId.get(handleId);
    return this.issued.find((child) => child.compositeId === compositeId && child.childId === childId);
  }

  /** The same child as it was presented with other handles. */
  earlierVersionsOf(child: IssuedChild): readonly IssuedChild[] {
    const hasSameIds = (other: IssuedChild): boolean =>
      other.compositeId === child.compositeId && other.childId === child.childId;
    return [...this.presented].filter((other) => other !== child && hasSameIds(other));
  }

  /** The log is not told for which child a sink asks, so a call counts for all children of the composite at this sink. */
  sharingRegister(compositeId: string, digest: string): readonly IssuedChild[] {
    return [...this.presented].filter((child) => child.compositeId === compositeId && child.compositeDigest === digest);
  }

  firstPresentedOf(compositeId: string | undefined): IssuedChild | undefined {
    return [...this.presented].find((child) => child.compositeId === compositeId);
  }
}
