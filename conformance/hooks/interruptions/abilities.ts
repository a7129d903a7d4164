/** What the hooks and their set-up allow, as far as that decides which calls meet which interruptions. The functions that read it need no running hooks. */
import { hasInvariant, type Replicas, type RunLimits } from '../setup/setup.ts';
import type { HooksTrial } from '../trial/trial.ts';

export interface Abilities extends Pick<RunLimits, 'allowsFault' | 'providerHas'> {
  /** False for post-only hooks. */
  readonly canReserve: boolean;
  readonly canReverse: boolean;
  /** The suite has started the hooks. */
  readonly canKill: boolean;
  readonly mayKillService: boolean;
  /** Each kill is a power cut. */
  readonly cutsPower: boolean;
  readonly replicas: Replicas;
  /** The HTTP requests of the hooks pass the harness. */
  readonly sendsRequests: boolean;
  /** Those requests go to a simulated provider, which shows each hold and payment. */
  readonly hasProviderRecords: boolean;
  /** The hooks reach their service by another protocol than HTTP/1.1, such as gRPC. */
  readonly hasServiceWithoutHttp: boolean;
  readonly hasStore: boolean;
  readonly hasLedger: boolean;
  /** The balances of the ledger have `free`. */
  readonly showsFreeFunds: boolean;
  readonly hasTopUps: boolean;
  readonly hasInvariant: boolean;
  /** A ledger, an invariant or a measurement of the free funds shows balances. */
  readonly seesBalances: boolean;
  /** The test has started all servers, so that their clocks can move. */
  readonly couldMoveAllClocks: boolean;
  /** This trial has such clocks. */
  readonly movesAllClocks: boolean;
}

/** Some abilities show only in the first calls of a trial, so ask anew whenever you need them. */
export function abilitiesOf(trial: HooksTrial): Abilities {
  const { driver, jobs, setup, options, canReserve, canKill, mayKillService, seesBalances } = trial;
  const { fixture, accounts, canReverse, sendsRequests, hasProviderRecords } = driver;
  return {
    allowsFault: setup.limits.allowsFault,
    providerHas: setup.limits.providerHas,
    canReserve,
    canReverse,
    canKill,
    mayKillService,
    cutsPower: options.power !== undefined,
    replicas: fixture.replicas,
    sendsRequests,
    hasProviderRecords,
    hasServiceWithoutHttp: fixture.relay?.nonHttpAsStore !== undefined,
    hasStore: fixture.stores.length > 0,
    hasLedger: accounts !== undefined,
    showsFreeFunds: accounts?.showsFreeFunds === true,
    hasTopUps: driver.topUps !== undefined,
    hasInvariant: hasInvariant(setup.books),
    seesBalances,
    couldMoveAllClocks: jobs.couldMoveAllClocks,
    movesAllClocks: jobs.movesAllClocks,
  };
}
