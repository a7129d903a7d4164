/**
 * Verifies a handle, the issuer's signed permission for one act, against what the sink itself knows: its id, the staged act, its clock and the
 * revocations. `verifyHandle` in `model/` has the rules. `verify` returns `ok`, or the code of the refusal.
 */
import { type ExpectedBinding, verifyHandle } from '../../../model/composite/handle.ts';
import type { JsonValue } from '../../../model/json/canonical-json.ts';
import { signatureProblem, type VerificationKey } from '../../../model/json/signature.ts';
import type { Verification } from '../../../model/names.ts';
import { isObject } from '../../io/values.ts';
import type { KitClock } from './clock.ts';
import type { Child, KitJournal } from './journal.ts';
import type { KitDependencies } from './options.ts';
import { KitPart } from './part.ts';

/** The params that prepare, commit and abort have in common. The handle is not verified yet, and may be any value. */
export interface RequestWithHandle extends Child {
  readonly compositeDigest: string;
  readonly handle: unknown;
  /** The coordinator's copy of the act, which the sink must not trust. */
  readonly hint?: unknown;
  /** Is false if the coordinator has asked this child for no promise, so that the journal cannot have lost one. */
  readonly prepare?: unknown;
}

/** The fields of a handle that has not been verified. A value that is no object has none. */
export const fieldsOfHandle = (handle: unknown): Readonly<Record<string, unknown>> => (isObject(handle) ? handle : {});

type Signed = Parameters<typeof signatureProblem>[0] & { readonly signature: Parameters<typeof signatureProblem>[1] };

/** Whether there is a signature to verify. `signatureProblem` checks the signature's other fields. */
const hasSignature = (handle: unknown): handle is Signed =>
  isObject(handle) && isObject(handle.signature) && typeof handle.signature.value === 'string';

/** Returns the id of the handle, or an empty string if it has none. */
export const handleIdOf = ({ handle }: RequestWithHandle): string => {
  const { handleId } = fieldsOfHandle(handle);
  return typeof handleId === 'string' ? handleId : '';
};

export class Handles extends KitPart<{
  readonly outside: KitDependencies;
  readonly journal: KitJournal;
  readonly clock: KitClock;
}> {
  keys: readonly VerificationKey[] = [];
  /** Only a test sets it to `down`, to simulate an outage of the store of consumed handles. */
  consumeStore: 'up' | 'down' = 'up';

  /** The current generation. A handle of any other generation counts as revoked. `sink.revoke` raises the number. */
  get generation(): number {
    return this.sink.journal.counters.get('generation') ?? 1;
  }

  verify(presented: RequestWithHandle): Verification {
    return verifyHandle(presented.handle, this.expected(presented), this.keys).verification;
  }

  expected(presented: RequestWithHandle): ExpectedBinding {
    const { compositeId, compositeDigest, childId } = presented;
    const act = this.liveAct(presented) as JsonValue | undefined;
    const bound = { act, sinkId: this.sink.outside.sinkId, compositeId, compositeDigest, childId };
    const current = { at: this.sink.clock.now(), generation: this.generation };
    return { ...bound, ...current, revoked: this.isRevoked(handleIdOf(presented)), consumeStore: this.consumeStore };
  }

  /** Returns the act that is staged for the child, whatever the coordinator's hint says (CEF-PRE-01, CEF-PRE-02). */
  liveAct(presented: RequestWithHandle): object | undefined {
    return this.sink.journal.staged.get(this.sink.journal.keyOf(presented));
  }

  isRevoked(handleId: string): boolean {
    return this.sink.journal.revoked.has(handleId);
  }

  /** Whether the handle is signed by the issuer (the key use `ped`) and bound to the message's child, whatever is staged and whatever the time. */
  isSignedForChild(presented: RequestWithHandle): boolean {
    const { handle } = presented;
    const fields = fieldsOfHandle(handle);
    return (
      hasSignature(handle) &&
      signatureProblem(handle, handle.signature, this.keys, 'ped') === undefined &&
      (['compositeId', 'compositeDigest', 'childId'] as const).every((name) => fields[name] === presented[name])
    );
  }
}
