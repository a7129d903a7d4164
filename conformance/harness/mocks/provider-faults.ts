/**
 * Says at which calls each *provider-specific fault* can be injected. Such a fault is one that only some providers have, such as a capture that stays pending.
 * `../search/faults.ts` describes what each does. Most are carried out by `mock.ts`, `backend.ts` and `lasting-faults.ts`, and those of an agent also by
 * `presets/a2a.ts`. `falls-silent` drops calls before they reach the mock.
 */
import { type FaultName, PROVIDER_FAULTS, type ProviderFault } from '../../harness/search/faults.ts';
import { faultsNotExcluded, isCreating, type Service, type Spec } from '../effects-file/spec.ts';
import type { Backend } from './backend.ts';
import { asksForImmediateResponse } from './presets/a2a.ts';
import { PRESETS } from './presets/index.ts';
import type { MockCall } from './request.ts';

interface FaultRule {
  /** The ordinary fault of which this one is a harder form. */
  readonly harderFormOf?: FaultName;
  /** The harness can inject the fault in front of a sandbox too, because it need not change the sandbox's state or memory. */
  readonly worksWithUpstream?: true;
  fits(call: MockCall, backend: Backend): boolean;
}

const hasKey = (call: MockCall, backend: Backend): boolean => backend.keyOf(call) !== null;

/** Whether the request holds or takes money. One that only creates a payment for later confirmation does not, nor does a `harmlessHold`. */
function makesHoldOrPayment(call: MockCall, backend: Backend): boolean {
  const { route, effect } = call;
  if (!isCreating(route.verb)) return false;
  const earlierFields = call.id === undefined ? {} : backend.target(call)?.fields;
  const state = backend.dialect.initialState(call, { ...earlierFields, ...call.fields });
  const isHarmlessHold = route.verb === 'prepare' && effect.harmlessHold === true;
  return state !== 'created' && !isHarmlessHold;
}

/** A request that waits for the customer is undecided anyway. */
const canBePending = (call: MockCall, backend: Backend): boolean =>
  call.route.verb === 'commit' || (makesHoldOrPayment(call, backend) && !backend.dialect.awaitsCustomer(call));

const RULES: Readonly<Record<ProviderFault, FaultRule>> = {
  // The request takes effect and gets 500, and so does every retry under its idempotency key.
  'error-stored': { harderFormOf: 'error-after', worksWithUpstream: true, fits: hasKey },
  // The request takes effect and its response is lost. Retries under its key get 409 for a while.
  'key-busy': { harderFormOf: 'reply-lost', worksWithUpstream: true, fits: hasKey },
  // The request takes effect and the program is killed. For a while, a list with `lags` does not show the resource.
  'search-lags': {
    harderFormOf: 'kill-after',
    fits: ({ route, effect }) => isCreating(route.verb) && effect.routes.some(({ lags }) => lags),
  },
  // The request takes effect and the program is killed. The provider forgets all keys.
  'key-forgotten': { fits: hasKey },
  // The response says "pending", and the request succeeds later.
  pending: { fits: canBePending },
  // The response says "pending", and the request fails later.
  'pending-fails': { fits: canBePending },
  // The response asks for an action of the customer, who never acts.
  'needs-action': { fits: makesHoldOrPayment },
  // An agent's task keeps working for a while, and a cancel of that task leaves the effect.
  'task-stalls': { fits: asksForImmediateResponse },
  // After its first response, an agent drops all calls for a while.
  'falls-silent': { fits: asksForImmediateResponse },
  // An agent responds "canceled", and leaves the effect.
  'cancel-leaves': { fits: ({ route }) => route.verb === 'undo' },
  // The response to an undo says "pending", and the undo fails later.
  'refund-fails': { fits: ({ route }) => route.verb === 'undo' && route.unchecked !== true },
  // The hold has expired when its commit arrives.
  'hold-expired': { fits: ({ route }) => route.verb === 'commit' },
};

export const isProviderFault = (fault: FaultName | null): fault is ProviderFault =>
  fault !== null && Object.hasOwn(RULES, fault);

const faultsOfPreset = ({ preset }: Service): readonly ProviderFault[] =>
  preset === undefined ? [] : PRESETS[preset].providerFaults;

/** Whether the file or the preset gives the provider this fault. `providerFaultsAt` says where it is injected. */
export const mayHaveProviderFault = (service: Service, providerFault: ProviderFault): boolean =>
  [...(service.has ?? []), ...faultsOfPreset(service)].includes(providerFault);

/**
 * Returns the provider-specific faults that can be injected at this call. A fault that the file lists under `without` never is. Of the others, a provider has
 * those that the file lists under `has`, and by default those of its preset, `search-lags`, and the `further` ones.
 */
export function providerFaultsAt(
  call: MockCall,
  backend: Backend,
  spec: Spec,
  further: readonly ProviderFault[] = [],
): readonly ProviderFault[] {
  const { service } = backend;
  const defaults = [...faultsOfPreset(service), 'search-lags', ...further];
  // A file that leaves out an ordinary fault also leaves out its harder form, unless the user has selected the faults by name.
  const isOnByDefault = (providerFault: ProviderFault) => {
    const ordinaryFault = RULES[providerFault].harderFormOf ?? providerFault;
    const isWanted = spec.isSelected === true || faultsNotExcluded([ordinaryFault], spec, call.effect).length > 0;
    return defaults.includes(providerFault) && isWanted;
  };
  return faultsNotExcluded(PROVIDER_FAULTS, spec, call.effect)
    .filter((providerFault) => service.has?.includes(providerFault) === true || isOnByDefault(providerFault))
    .filter((providerFault) => service.upstream === undefined || RULES[providerFault].worksWithUpstream === true)
    .filter((providerFault) => RULES[providerFault].fits(call, backend) && backend.wouldChangeState(call));
}
