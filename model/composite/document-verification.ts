/**
 * Verifies a composite document: it recomputes the composite's digest, and checks each handle as its sink or the
 * coordinator would (CEF-DIG-06, CEF-DIG-10 to CEF-DIG-16, CEF-DIG-19, AMB-15, AMB-30). A child's field `cad` is its
 * act.
 */
import { type CompositeChild, type CompositeDocument, signatureKeys } from './composite-document.ts';
import { type CompositeHandleVerdict, verifyCompositeHandle } from './composite-handle.ts';
import { actDigest, compositeDigest } from './digest.ts';
import { type HandleVerdict, verifyHandle } from './handle.ts';

export interface ChildVerdict extends HandleVerdict {
  readonly childId: string;
}

/** The composite's digest over all children, optional ones included. The digest that the document states is ignored. */
export function computedDigest(document: CompositeDocument): string {
  const tuples = document.children.map((child) => ({
    childId: child.child_id,
    actDigest: actDigest(child.cad),
    sinkId: child.sink.sink_id,
    required: child.required,
  }));
  return compositeDigest(document.join_rule, tuples);
}

/**
 * One verdict for each child, in the order of the document, at the time `at` (ms since the epoch). A document cannot
 * say that a handle is revoked or that a sink's store of used handles is down, so neither is assumed. A missing handle
 * gets EF-040, the code for an invalid one.
 */
export function verificationOfChildren(document: CompositeDocument, at: number): readonly ChildVerdict[] {
  const digest = computedDigest(document);
  return document.children.map((child) => {
    if (child.handle === undefined) {
      return { childId: child.child_id, verification: 'EF-040', reason: 'The child has no handle.' };
    }
    const expected = {
      act: child.cad,
      sinkId: child.sink.sink_id,
      compositeId: document.candidate_act_id,
      compositeDigest: digest,
      childId: child.child_id,
      at,
      generation: generationOf(document, child),
      revoked: false,
      consumeStore: 'up',
    } as const;
    return { childId: child.child_id, ...verifyHandle(child.handle, expected, signatureKeys(document)) };
  });
}

/**
 * The verdict on the coordinator's composite handle at the time `at` (ms since the epoch), or undefined if the document
 * has none. A document states no current generation for that handle, so the handle's own is taken as current.
 */
export function verificationOfCoordinator(document: CompositeDocument, at: number): CompositeHandleVerdict | undefined {
  const handle = document.composite_handle;
  if (handle === undefined) return undefined;
  const expected = {
    coordinatorId: document.coordinator.coordinator_id,
    compositeId: document.candidate_act_id,
    compositeDigest: computedDigest(document),
    at,
    generation: handle.generation,
    revoked: false,
  };
  return verifyCompositeHandle(handle, expected, signatureKeys(document));
}

/** The generation that the child's handle must have. */
function generationOf(document: CompositeDocument, child: CompositeChild): number {
  // hasOwn, because a child may be called "toString".
  return Object.hasOwn(document.generations, child.child_id) ? (document.generations[child.child_id] ?? 0) : 0;
}
