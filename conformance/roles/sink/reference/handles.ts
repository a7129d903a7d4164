/** Verifies an Execution Handle against what the sink itself knows. */
import { type ExpectedBinding, verifyHandle } from '../../../../model/composite/handle.ts';
import type { JsonValue } from '../../../../model/json/canonical-json.ts';
import { signatureProblem, type VerificationKey } from '../../../../model/json/signature.ts';
import type { Verification } from '../../../../model/names.ts';
import { SINK_ID } from './answers.ts';
import type { Clock } from './clock.ts';
import type { Child, Journal } from './journal.ts';

/** What prepare, commit and abort have in common. The handle may be anything. */
export interface Presented extends Child {
  readonly compositeDigest: string;
  readonly handle: unknown;
  readonly hint?: unknown;
}

export const handleIdOf = ({ handle }: Presented): string => String(Object(handle).handleId);

export class Handles {
  keys: readonly VerificationKey[] = [];
  consumeStore: 'up' | 'down' = 'up';
  private readonly journal: Journal;
  private readonly clock: Clock;

  constructor(journal: Journal, clock: Clock) {
    this.journal = journal;
    this.clock = clock;
  }

  verify(presented: Presented): Verification {
    return verifyHandle(presented.handle, this.expected(presented), this.keys).verification;
  }

  expected(presented: Presented): ExpectedBinding {
    return {
      act: this.liveAct(presented) as JsonValue | undefined,
      sinkId: SINK_ID,
      compositeId: presented.compositeId,
      compositeDigest: presented.compositeDigest,
      childId: presented.childId,
      at: this.clock.now(),
      generation: this.journal.generation,
      revoked: this.isRevoked(handleIdOf(presented)),
      consumeStore: this.consumeStore,
    };
  }

  /** The act that is pending here, whatever the coordinator's hint says (CEF-PRE-01, CEF-PRE-02). */
  liveAct(presented: Presented): object | undefined {
    return this.journal.staged.get(this.journal.keyOf(presented));
  }

  isRevoked(handleId: string): boolean {
    return this.journal.revoked.has(handleId);
  }

  /** Whether the handle is signed and bound to the child of the message, whatever is staged and whatever the time. */
  isGenuine(presented: Presented): boolean {
    const handle = Object(presented.handle);
    return (
      handle.signature !== undefined &&
      signatureProblem(handle, handle.signature, this.keys, 'ped') === undefined &&
      (['compositeId', 'compositeDigest', 'childId'] as const).every((name) => handle[name] === presented[name])
    );
  }
}
