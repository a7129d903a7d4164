/**
 * What the cases of a run have found out about the hooks so far. The harness calls this `learnt`: it merges the value after each case, and
 * stores it with the result. So the names of the fields are released, and stay.
 *
 * Later cases use it to skip work. For example, once `records` is known, no case has to look for the books again. `../not-tested.ts` writes
 * the lines under `Not tested` from it.
 */
import * as z from 'zod';
import { RECORDS, type Records } from './count.ts';
import { migratedLearnt } from './migration.ts';

export interface Learnt {
  /** What shows the holds and effects of each key. It is null until the hooks have started once. */
  readonly records: Records | null;
  readonly canReserve: boolean;
  readonly canReverse: boolean;
  readonly hasLedger: boolean;
  /** The option `database`, or the effects file, names a store. */
  readonly hasStore: boolean;
  /** The hooks have a `provider`, or call the test provider or a mock. */
  readonly sendsRequests: boolean;
  /** The balances of the ledger have no `free`. */
  readonly lacksFree: boolean;
  /** Balances lag behind the responses, so a background job probably finishes the calls. */
  readonly hasJobs: boolean;
  /** A worker waits for jobs at a queue, and may do them so fast that no balance lags. */
  readonly hasWaitingWorker: boolean;
  /** The writes of such a job have met faults. */
  readonly interruptsJobs: boolean;
  /** The hooks do not start on the harness's clock. */
  readonly isClockUnusable: boolean;
  /** A case could move the clocks of the hooks, their service and their stores together, and a case could move only some of them. */
  readonly hasMovedAllClocks: boolean;
  readonly hasSeenSkew: boolean;
  /** The free funds of an account were measured, for lack of a ledger. */
  readonly hasMeasuredFunds: boolean;
  /** The vendor's service has survived the experiment of a restart, or else this says what it has lost. */
  readonly serviceSurvivesRestart: boolean;
  readonly whyServiceIsNotKilled: string | null;
  /** A case has failed on the default replicas, and passed on one process. */
  readonly needsOneProcess: boolean;
  /** The vendor's service refuses the relay's address in the HTTP header `Host`, so the relay sends the service's own. */
  readonly needsOwnHost: boolean;
  /** The vendor's service has worked through relays to its stores, so calls can be held at its SQL statements. */
  readonly holdsService: boolean;
  /** Why the service has got the direct URLs of its stores after all, if the relays have failed. */
  readonly whyServiceIsDirect: string | null;
  /** The line under `Not tested` for a service that was never tried behind relays. */
  readonly gapOfService: string | null;
  /** The service could have had replicas, and has had only one. */
  readonly hasOneReplica: boolean;
  /** That one replica was seen to have several processes of its own. */
  readonly serviceHasWorkers: boolean;
  /** The hooks were seen to connect to another machine. */
  readonly callsOtherMachine: boolean;
  /** The hooks are JavaScript, so the suite has seen to which addresses they connect. */
  readonly areConnectionsSeen: boolean;
  /** The hooks have written to their data folder. */
  readonly hasFiles: boolean;
  /** The kinds of pause points at which a relay can inject faults, such as `request` and `statement`. */
  readonly relayed: readonly string[];
  /** What the user can do to send the traffic of these hooks through a relay. */
  readonly wayToRelay: string | null;
  /** The remaining fields are lines under `Not tested`. This one has a line if a response of the service has linked past the relay. */
  readonly ownLinks: readonly string[];
  /** A line for each address that the hooks were seen to call without a relay. */
  readonly bypasses: readonly string[];
  /** A line for the settings of an effects file that this suite does not obey. */
  readonly ofFile: readonly string[];
  /** A line for each other thing that a case could not look for. */
  readonly unseen: readonly string[];
  /** A line for each clock that could not be moved. */
  readonly unmovedClocks: readonly string[];
}

const lines = z.array(z.string()).readonly().default([]);

export const learntSchema: z.ZodType<Learnt> = z.preprocess(
  migratedLearnt,
  z.strictObject({
    records: z.enum(RECORDS).nullable().default(null),
    canReserve: z.boolean().default(false),
    canReverse: z.boolean().default(false),
    needsOwnHost: z.boolean().default(false),
    hasLedger: z.boolean().default(false),
    hasStore: z.boolean().default(false),
    sendsRequests: z.boolean().default(false),
    lacksFree: z.boolean().default(false),
    hasJobs: z.boolean().default(false),
    hasWaitingWorker: z.boolean().default(false),
    interruptsJobs: z.boolean().default(false),
    isClockUnusable: z.boolean().default(false),
    hasMovedAllClocks: z.boolean().default(false),
    hasSeenSkew: z.boolean().default(false),
    hasMeasuredFunds: z.boolean().default(false),
    serviceSurvivesRestart: z.boolean().default(false),
    whyServiceIsNotKilled: z.string().nullable().default(null),
    needsOneProcess: z.boolean().default(false),
    holdsService: z.boolean().default(false),
    whyServiceIsDirect: z.string().nullable().default(null),
    gapOfService: z.string().nullable().default(null),
    hasOneReplica: z.boolean().default(false),
    serviceHasWorkers: z.boolean().default(false),
    callsOtherMachine: z.boolean().default(false),
    areConnectionsSeen: z.boolean().default(false),
    hasFiles: z.boolean().default(false),
    relayed: lines,
    wayToRelay: z.string().nullable().default(null),
    ownLinks: lines,
    bypasses: lines,
    ofFile: lines,
    unmovedClocks: lines,
    unseen: lines,
  }),
);
