/** A provider without faults, as the suite looks into it. */
import { type Effect, routeOf, type Spec } from '../../../effects/file/spec.ts';
import { Backend } from '../../../effects/provider/backend.ts';
import { Ledger } from '../../../effects/provider/ledger.ts';
import type { Request } from '../../../effects/provider/request.ts';
import { callOf, httpReply, jsonReply, type RawReply } from '../../../effects/provider/request.ts';

/** A hold, a payment or a refund. */
export interface Entry {
  state: 'draft' | 'held' | 'stands' | 'gone';
  readonly fields: Readonly<Record<string, unknown>>;
  /** Absent if the provider never lets a hold expire. */
  readonly lastsMs?: number;
  /** The payment that it refunds. */
  readonly reverses?: Entry;
}

export interface Books {
  readonly entries: readonly Entry[];
  readonly hasHolds: boolean;
  /** The members of an act that an entry has under the same name. */
  readonly compared: readonly string[];
  /** `declines`: it refuses what would be a new hold or payment. */
  carryOut(request: Request, declines: boolean): Promise<RawReply>;
  /** What a report may show of the request's URL, if not all of it. Only the vendor's own service has this. */
  shownUrl?(request: Request): string;
  /** Keys are forgotten, short holds expire, and the search catches up, as far as the provider has these. */
  passDay(): void;
}

/** The services of an effects file, by the mock of `test effects`. `effect` is the one that is counted. */
export function mockedBooks({ services, effects }: Spec, effect: Effect, nonce: string): Books {
  const newLedger = () => new Ledger(nonce, () => undefined);
  const backendsOf = (ledger: Ledger) => services.map((each) => new Backend(each, ledger, AbortSignal.abort()));
  const ledger = newLedger();
  const isPreset = services.some(({ name, preset }) => name === effect.at && preset !== undefined);
  let backends = backendsOf(ledger);
  /** A preset's search lags, as the real one does. */
  let searched = isPreset ? backendsOf(newLedger()) : backends;
  return {
    get entries() {
      return ledger.of({ effect });
    },
    hasHolds: routeOf(effect, 'prepare') !== undefined,
    compared: isPreset && effects.every(({ at }) => at !== undefined) ? ['amount', 'currency'] : [],
    async carryOut(request, declines) {
      for (const backend of request.path.endsWith('/search') ? searched : backends) {
        const call = callOf(backend.service, request);
        if (call !== undefined) {
          const { reply } = await backend.carryOut(call, declines && backend.canDecline(call) ? 'refused' : undefined);
          return httpReply(reply);
        }
        const fixed = backend.fixedReply(request);
        if (fixed !== undefined) return httpReply(fixed.reply());
      }
      return jsonReply(501, { error: { message: 'the effects file does not name this route' } });
    },
    passDay() {
      if (isPreset) backends = backendsOf(ledger);
      searched = backends;
    },
  };
}
