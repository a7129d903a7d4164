/**
 * The simulated servers behind `mocks.ts`, before and after a day has passed. A `Backend` of `conformance/harness/mocks/` serves the routes
 * of one provider, and remembers its idempotency keys. The holds and payments of all backends are in one `Ledger` of that folder, which is
 * not the vendor's option `ledger`.
 *
 * | | A preset, such as Stripe | A provider that the file describes by its routes |
 * | --- | --- | --- |
 * | on the first day | Its search finds nothing, since the real search lags. | Its search finds everything. |
 * | after a day | It has forgotten all idempotency keys. Its search finds everything. | Nothing has changed. |
 */
import type { Spec } from '../../harness/effects-file/spec.ts';
import { Backend } from '../../harness/mocks/backend.ts';
import { Ledger } from '../../harness/mocks/ledger.ts';

/** Each list has one backend for each service of the effects file. */
export interface MockBackends {
  readonly main: readonly Backend[];
  /** These serve the paths that end in `/search`. */
  readonly search: readonly Backend[];
}

export interface MockedProviders {
  readonly spec: Spec;
  readonly isPreset: boolean;
  readonly ledger: Ledger;
}

/** A backend needs the signal only to stop its requests to a real upstream, and these have none. */
const newBackends = (spec: Spec, ledger: Ledger): readonly Backend[] =>
  spec.services.map((service) => new Backend(service, ledger, AbortSignal.abort()));

/** `nonce` makes the ids unique to the run. `onChange` is called with each change for which a provider sends a webhook. */
export const emptyLedger = (nonce: string, onChange?: ConstructorParameters<typeof Ledger>[2]): Ledger =>
  new Ledger(nonce, () => undefined, onChange);

export function backendsOfFirstDay({ spec, isPreset, ledger }: MockedProviders, nonce: string): MockBackends {
  const main = newBackends(spec, ledger);
  return { main, search: isPreset ? newBackends(spec, emptyLedger(nonce)) : main };
}

export function backendsAfterDay({ spec, isPreset, ledger }: MockedProviders, before: MockBackends): MockBackends {
  if (!isPreset) return before;
  const withoutKeys = newBackends(spec, ledger);
  return { main: withoutKeys, search: withoutKeys };
}
