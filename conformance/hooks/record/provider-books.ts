/**
 * What the suite can see of a simulated provider, and do with it. The test provider and the mocks implement `SimulatedProvider`, and inject no faults
 * themselves.
 */

import type { MockRequest, RawReply } from '../../harness/mocks/request.ts';
import type { ProviderFault } from '../../harness/search/faults.ts';

/** A hold, a payment or a refund. */
export interface ProviderEntry {
  /** `held` is a hold, `applied` a payment or refund, and `reverted` a hold that has ended. A `created` entry has moved no money. */
  readonly state: 'created' | 'held' | 'applied' | 'reverted';
  readonly fields: Readonly<Record<string, unknown>>;
  /** Absent if the provider never lets a hold expire. */
  readonly lastsMs?: number;
  /** The payment that this entry refunds. */
  readonly reverses?: ProviderEntry;
}

export interface SimulatedProvider {
  readonly entries: readonly ProviderEntry[];
  readonly hasHolds: boolean;
  /** The fields of an act that an entry has under the same name. */
  readonly compared: readonly string[];
  /** Carries out a request. With `declines`, the provider refuses any new hold or payment. Only some providers have a `providerFault`. */
  carryOut(request: MockRequest, declines: boolean, providerFault?: ProviderFault): Promise<RawReply>;
  /** Whether this request can meet one of the faults under `has` of an effects file. */
  canHave?(request: MockRequest, providerFault: ProviderFault): boolean;
  /** Decides the operations that are still pending. The driver calls this between two calls of the hooks. */
  decidePending?(): void;
  /** Lets a day pass: idempotency keys are forgotten, short holds expire, and the search catches up, as far as the provider has these. */
  passDay(): void;
}
