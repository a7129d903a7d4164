/**
 * Lists the children of a trial (one attempt at a case). The sink calls the log and the provider with bare ids, and `trace-writer.ts` uses this class
 * to find the children that such a call is about.
 */

import type { ObservationOf } from '../../model/observation.ts';
import type { IssuedChild } from '../harness/simulated/issuer.ts';

/** What a compensation reverses. `through` says whether its handle is good (`fresh`), wrong (`unverified`) or the original's (`consumed`). */
export interface Reversal {
  readonly original: IssuedChild;
  readonly through: ObservationOf<'compensation.posted'>['through'];
}

/** A child is first issued, and then presented to the sink in a prepare or in a decision. */
export class Children {
  readonly issued: IssuedChild[] = [];
  /** The children about which the sink has got a request, in the order of their first requests. */
  readonly presented = new Set<IssuedChild>();
  /** Maps the id of each handle to the child for which the handle was last presented. */
  readonly byHandleId = new Map<string, IssuedChild>();
  /** Maps the child of each compensation to what its post would reverse, with the handle that was presented last. */
  readonly reversals = new Map<IssuedChild, Reversal>();

  /** Finds a child by `handleId` if that is given, and otherwise by the ids of its composite and of the child. */
  find(compositeId: string, childId?: string, handleId?: string): IssuedChild | undefined {
    if (handleId !== undefined) return this.byHandleId.get(handleId);
    return this.issued.find((child) => child.compositeId === compositeId && child.childId === childId);
  }

  /** A child with a new handle is a new object with the same ids. Returns the other such objects that were presented. */
  earlierVersionsOf(child: IssuedChild): readonly IssuedChild[] {
    const hasSameIds = (other: IssuedChild): boolean =>
      other.compositeId === child.compositeId && other.childId === child.childId;
    return [...this.presented].filter((other) => other !== child && hasSameIds(other));
  }

  /** Returns the presented children of a composite. A call of the log names no child, so it counts for all of them. */
  sharingRegister(compositeId: string, digest: string): readonly IssuedChild[] {
    return [...this.presented].filter((child) => child.compositeId === compositeId && child.compositeDigest === digest);
  }

  firstPresentedOf(compositeId: string | undefined): IssuedChild | undefined {
    return [...this.presented].find((child) => child.compositeId === compositeId);
  }
}
