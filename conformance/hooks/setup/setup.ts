/**
 * The *set-up* answers all that a case asks about the hooks under test, such as "can they be killed?" or "is there a ledger?". It is the
 * user's description (`description.ts`) with all defaults, and with functions that start its parts. For example,
 * `database: { kind: 'postgres' }` becomes an entry of `backends.stores`, which each case opens.
 *
 * `resolve.ts` builds the value once for each run, and nothing changes it afterwards.
 */

import type { Parsed } from '../../../model/input.ts';
import type { HooksOptions, Ledger } from '../../harness/hooks-options.ts';
import type { TargetBase } from '../../harness/process/targets/target.ts';
import type { CallFaultName, ProviderFault } from '../../harness/search/faults.ts';
import type { Binding } from '../../kit/hooks/binding.ts';
import type { LaunchContext } from '../../kit/hooks/environment.ts';
import type { CreateHooks } from '../../kit/hooks/instance.ts';
import type { Connection } from '../../kit/hooks/open.ts';
import type { HooksSource } from '../../kit/hooks/source.ts';
import type { ServiceSource } from '../provider/vendor-service.ts';
import type { Webhooks } from '../provider/webhooks.ts';
import type { RecordsKind } from '../record/count.ts';
import type { SimulatedProvider } from '../record/provider-books.ts';
import type { StoreDescription, StoreSource } from '../stores/store.ts';
import type { LedgerOfQueries, ListQuery, SlowInvariant } from './queries.ts';

/** The hooks under test, as the runner hands them to each trial. */
export interface HooksTarget extends TargetBase {
  readonly setup: HooksSetup;
  /** Returns the same hooks with the service and the stores of this lane. It is absent if the set-up allows only one lane. */
  inLane?(lane: SuiteLane): Parsed<HooksTarget>;
}

/** One of `count` copies of the service and the stores (`lanes.ts`). */
export interface SuiteLane {
  readonly index: number;
  readonly count: number;
}

export interface HooksSetup {
  readonly program: ProgramSetup;
  readonly backends: BackendsSetup;
  /** `usual` has the defaults, and `asked` has 1 wherever the user has given no number. */
  readonly replicas: { readonly usual: Replicas; readonly asked: Replicas };
  readonly books: BooksSetup;
  readonly limits: RunLimits;
  readonly advice: SetupAdvice;
}

/** How many processes run at once. */
export interface Replicas {
  readonly ofHooks: number;
  /** It is 1 unless the test starts a service. */
  readonly ofService: number;
}

/** How the hooks themselves are started and called. */
export interface ProgramSetup extends HooksSource {
  /** The function `createHooks`, if the test has passed one. Otherwise `where` names a module, a command, a URL or a file. */
  readonly create?: CreateHooks;
  /** The command that prepares the data folder before the hooks start. */
  readonly setup?: string | undefined;
  /** Returns a connection to the hooks, which starts their process at the first call. */
  connect(setting: LaunchContext): Connection;
  /** Returns the variables with the secrets by which the hooks check the signature of a webhook. */
  webhookSecrets(): Readonly<Record<string, string>>;
  /** False for post-only hooks. A function may still turn out to lack `reserve` when it starts. */
  readonly mayReserve: boolean;
  /** The hooks are a command that takes its calls on stdin. */
  readonly speaksStdio: boolean;
  /** The hooks run already at a URL, so the suite can neither kill them nor give them the URL of a relay. */
  readonly runsAlready: boolean;
  /** The routes of the vendor's existing API, if those routes are the hooks. */
  readonly ownRoutes: Binding | undefined;
  /** How long the routes keep a hold, by their file or preset. It is infinite if neither says so. */
  readonly statedHoldMs: number;
}

/** What the hooks talk to: stores, and either a simulated provider or a service of the vendor. */
export interface BackendsSetup {
  /** The index of the lane to which the stores and the service belong. */
  readonly lane: number;
  /** The stores by their names, in the order in which they start. */
  readonly stores: ReadonlyMap<string, DescribedStore>;
  /** The vendor's own service, if the hooks call one. */
  readonly vendorService: ServiceSource | undefined;
  /** The URL of that service, if it runs already. The `setup` command of the hooks gets this URL as its provider. */
  readonly upstreamUrl: string | undefined;
  /** Creates the simulated provider of one fixture. `nonce` makes its ids unique to the run. */
  createProvider(nonce: string): { readonly books: SimulatedProvider; readonly webhooks: Webhooks | undefined };
}

export type DescribedStore = StoreSource & Pick<StoreDescription, 'setup' | 'variables'>;

/** How the suite sees the reservations, payments and balances of the hooks. */
export interface BooksSetup extends Pick<HooksOptions, 'always'> {
  /** What shows the holds and effects of each key. It is undefined if only a first order can tell (`trial/find-records.ts`). */
  readonly records: RecordsKind | undefined;
  readonly ledger: Ledger | LedgerOfQueries | undefined;
  readonly hasLedger: boolean;
  /** The invariants that are commands or queries. Those are too slow to follow every call. */
  readonly slowInvariants: readonly SlowInvariant[];
  readonly list: ListQuery | undefined;
  /** The act that every order uses, if the routes of the hooks have an example of one. */
  readonly sampleAct: Readonly<Record<string, unknown>> | undefined;
  /** The hooks are the routes of a service, whose `lookup` is not blamed for what the service's own provider has not told it yet. */
  readonly mayLookUpLag: boolean;
}

/** What a run may and may not do. */
export interface RunLimits {
  /** False for a fault that the user has left out. */
  allowsFault(name: CallFaultName): boolean;
  /** True if the user has said that the provider can behave in this unusual way, such as leaving a capture pending. */
  providerHas(fault: ProviderFault): boolean;
  /** Why the hooks cannot get a clock that the suite moves. It is undefined if they can. */
  readonly whyNoClock: string | undefined;
  /** The hooks are the routes of a provider's preset, so no timer of the vendor could end a hold. */
  readonly hasNoProgram: boolean;
  /** The user has allowed a skip of weeks on books that do not belong to the test. */
  readonly allowsLongSkips: boolean;
  /** The user has said that the hooks reach another machine, or may do so. The suite then makes few payments. */
  readonly mayBeRemote: boolean;
}

/** The parts of reports that depend on how the user has written the set-up. */
export interface SetupAdvice {
  /** For `doctor`: each route by its verb, with the source of each value in its request. */
  readonly bindings: readonly (readonly [verb: string, text: string])[];
  /** Lines under `Not tested` for settings that this suite does not obey. */
  readonly ignoredSettings: readonly string[];
  /** Each of these three is the remedy in a line under `Not tested`. */
  readonly howToUseRelay: string;
  readonly howToStartService: string;
  readonly howToAddStore: string;
  /** Says how to ask for this number of replicas, where the user has given none. */
  howToSetReplicas(count: number): string;
}

export const hasInvariant = ({ always, slowInvariants }: BooksSetup): boolean =>
  always !== undefined || slowInvariants.length > 0;
