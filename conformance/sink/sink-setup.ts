/**
 * Remembers what the harness has set up at a sink: the staged acts, the revoked handles, and whether the consume store is up. The driver updates it
 * at each such request, and `expected-verification.ts` computes from it how a correct sink would verify a handle.
 */
import type { Act } from '../harness/simulated/acts.ts';
import type { IssuedChild } from '../harness/simulated/issuer.ts';
import { keyOfChildIds, type SinkKnowledge } from './expected-verification.ts';

export class SinkSetup {
  private readonly staged = new Map<string, Act>();
  private readonly revoked = new Set<string>();
  private store: 'up' | 'down' = 'up';

  stage(child: IssuedChild, act: Act): void {
    this.staged.set(keyOfChildIds(child), act);
  }

  revoke({ handle }: IssuedChild): void {
    this.revoked.add(handle.handleId);
  }

  setStore(state: 'up' | 'down'): void {
    this.store = state;
  }

  /** Returns what a correct sink knows at the time `at` of its own clock. */
  asKnownTo(sinkId: string, at: number): SinkKnowledge {
    return { sinkId, at, staged: this.staged, revoked: this.revoked, store: this.store };
  }
}
