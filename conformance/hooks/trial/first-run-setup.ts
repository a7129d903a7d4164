/**
 * Chooses the set-up of the first run of a case, from what the case demands and what the earlier cases have found out (`learnt`). For example, a case
 * with `skipsTime` gets `clock: 'all'`, so that the hooks, their service and their stores start on a clock that it can move.
 * `../fixture/case-run-setup.ts` explains each field of the result. There, `if it works` means that an experiment must first show that the service can
 * take it.
 */
import type { TrialOptions } from '../../harness/trial.ts';
import type { CaseRunSetup } from '../fixture/case-run-setup.ts';
import type { Learnt } from '../record/learnt.ts';
import type { HooksSetup, HooksTarget } from '../setup/setup.ts';
import { whyNoClockIn } from './may-skip.ts';

/** What a case asks for that must be arranged before the hooks start. */
export interface StartDemands {
  /** It is absent for `finality doctor`, whose checkup is never rerun. */
  readonly id?: string;
  /** The id of the whole case, and the name of the one attempt that the user has selected of it. */
  readonly partOf?: string;
  readonly namedAttempt?: string;
  /** The case moves the clocks ahead. */
  readonly skipsTime?: boolean;
  /** The case moves the clock of the hooks while they wait for replies that never come. */
  readonly skipsSilences?: boolean;
  /** The case only waits. If that would keep the other cases waiting too, it gets the clock of `clockForJobs`, and skips the wait. */
  readonly skipsWait?: boolean;
  /** The case also pauses calls at the SQL statements of the vendor's service. */
  readonly holdsService?: boolean;
  /** The case kills the vendor's service between two calls. */
  readonly killsService?: boolean;
  /** If the hooks have jobs, the case gets a clock for their retries: from its start, or only when it is rerun for that. */
  readonly clockForJobs?: 'from the start' | 'on demand';
}

/** True if the case could have a clock for the retries of jobs. */
export const mayHaveClockForJobs = (
  options: TrialOptions<HooksTarget>,
  learnt: Learnt,
  { clockForJobs }: StartDemands,
): boolean => clockForJobs !== undefined && whyNoClockIn(options) === undefined && !learnt.isClockUnusable;

/**
 * True if the clocks must begin where an earlier case has left them, since a store may hold a job that is due only then. A sweep lets no balance lag, so
 * that can be so after any skip that has moved all clocks, although no job is known. (A sweep is a job that releases expired holds. Skew means that only
 * some clocks have moved.)
 */
export const resumesTimeAfter = ({ hasJobs, hasMovedAllClocks, hasSeenSkew }: Learnt): boolean =>
  hasJobs || (hasMovedAllClocks && !hasSeenSkew);

/**
 * True if the suite may pause calls inside the vendor's service: it starts the service, knows its store, and has a ledger. Without a ledger, the further orders
 * would use up the limited funds of the vendor's test data.
 */
export const mayPauseInService = ({ backends, books }: HooksSetup): boolean =>
  backends.vendorService?.isStarted === true && backends.stores.size > 0 && books.hasLedger;

/** True if the cases take turns at stores that the test has started, and the books are in the service before those stores. */
const wouldKeepOthersWaiting = (setup: HooksSetup): boolean =>
  mayPauseInService(setup) &&
  [...setup.backends.stores.values()].every(({ isOfThisProcess }) => isOfThisProcess === true);

function relaysServiceIn(setup: HooksSetup, learnt: Learnt, demands: StartDemands): CaseRunSetup['relaysService'] {
  if (demands.holdsService !== true || !mayPauseInService(setup) || learnt.whyServiceIsDirect !== null) return 'no';
  return learnt.holdsService ? 'yes' : 'if it works';
}

function killsServiceIn(setup: HooksSetup, learnt: Learnt, demands: StartDemands): CaseRunSetup['killsService'] {
  const service = setup.backends.vendorService;
  const hasUseForKills = demands.killsService === true || (demands.holdsService === true && mayPauseInService(setup));
  if (!hasUseForKills || service?.isStarted !== true || service.kills === false) return 'no';
  if (service.kills === true || learnt.serviceSurvivesRestart) return 'yes';
  return learnt.whyServiceIsNotKilled === null ? 'if it works' : 'no';
}

export function firstRunSetupOf(
  options: TrialOptions<HooksTarget>,
  learnt: Learnt,
  demands: StartDemands,
): CaseRunSetup {
  const { setup } = options.target;
  const mayHaveClock = whyNoClockIn(options) === undefined;
  const wantsClockForJobs = demands.clockForJobs === 'from the start' && (learnt.hasJobs || learnt.hasWaitingWorker);
  const wantsClockForWait = demands.skipsWait === true && wouldKeepOthersWaiting(setup);
  /** Without a clock, a case could not see what such a job books for the payees. */
  const wantsClockForReceipts = learnt.hasLateReceipts;
  const isClockForJobs =
    demands.skipsTime !== true &&
    (wantsClockForJobs || wantsClockForWait || wantsClockForReceipts) &&
    mayHaveClockForJobs(options, learnt, demands);
  const skipsTime = isClockForJobs || (demands.skipsTime === true && mayHaveClock);
  const skipsSilences = demands.skipsSilences === true && mayHaveClock && !learnt.isClockUnusable;
  const clockWithoutSkips = skipsSilences ? 'hooks' : 'real';
  /**
   * By default, two processes (*replicas*) run, and a case that fails is rerun on one. The checkup of `doctor` is never rerun, and a case with the default
   * power cut would blame such a failure on lost data.
   */
  const cannotFallBackToOneProcess = demands.id === undefined || options.powerLoss?.isDefault === true;
  return {
    clock: skipsTime ? 'all' : clockWithoutSkips,
    isClockForJobs,
    resumesTime: skipsTime && resumesTimeAfter(learnt),
    relaysService: relaysServiceIn(setup, learnt, demands),
    killsService: killsServiceIn(setup, learnt, demands),
    ownHost: setup.backends.vendorService?.host.needsOwnHost === true,
    isOneProcess: learnt.needsOneProcess || cannotFallBackToOneProcess,
    /** A case with a clock for known jobs begins with the jobs of its calls, for which the service starts with one replica. */
    startsAlone: wantsClockForJobs && isClockForJobs,
    /** The first case reports the connections that bypass the relays. */
    watchesSockets: learnt.records === null,
    namedAttempt: demands.namedAttempt,
    onlyAttempt: demands.namedAttempt,
  };
}
