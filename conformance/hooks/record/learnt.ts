/**
 * What the cases of a run have found out about the hooks so far. The harness calls this `learnt`: it merges the value after each case, and
 * stores it with the result. So the names of the fields are released, and stay.
 *
 * Later cases use it to skip work. For example, once `records` is known, no case has to look for the books again. `../not-tested.ts` writes
 * the lines under `Not tested` from it.
 */
import * as z from 'zod';
import { RECORDS } from './count.ts';
import { migratedLearnt } from './migration.ts';

const flag = z.boolean().default(false);
const reason = z.string().nullable().default(null);
const lines = z.array(z.string()).readonly().default([]);

const fields = z.strictObject({
  /** What shows the holds and effects of each key. It is null until the hooks have started once. */
  records: z.enum(RECORDS).nullable().default(null),
  canReserve: flag,
  canReverse: flag,
  hasLedger: flag,
  /** The option `database`, or the effects file, names a store. */
  hasStore: flag,
  /** The hooks have a `provider`, or call the test provider or a mock. */
  sendsRequests: flag,
  /** The balances of the ledger have no `free`. */
  lacksFree: flag,
  /** Balances lag behind the responses, so a background job probably finishes the calls. */
  hasJobs: flag,
  /** The ledger has `received`. With `hasLateReceipts`, a job brings that sum up to date only after minutes or hours. */
  hasReceived: flag,
  hasLateReceipts: flag,
  /** A worker waits for jobs at a queue, and may do them so fast that no balance lags. */
  hasWaitingWorker: flag,
  /** The writes of a background job have met faults. */
  interruptsJobs: flag,
  /** The hooks do not start on the harness's clock. */
  isClockUnusable: flag,
  /**
   * Some case could move the clocks of the hooks, their service and their stores together. `hasSeenSkew` says that some case could move only a part of
   * them.
   */
  hasMovedAllClocks: flag,
  hasSeenSkew: flag,
  /** The free funds of an account were measured, for lack of a ledger. */
  hasMeasuredFunds: flag,
  /** The vendor's service has survived a restart that the suite has tried. If it has not, `whyServiceIsNotKilled` says what it has lost. */
  serviceSurvivesRestart: flag,
  whyServiceIsNotKilled: reason,
  /** A case has failed on the replicas (processes) that the suite starts by default, and passed on one process. */
  needsOneProcess: flag,
  /** The vendor's service refuses the relay's address in the HTTP header `Host`, so the relay sends the service's own. */
  needsOwnHost: flag,
  /** The vendor's service has worked through relays to its stores, so calls can be paused at its SQL statements. */
  holdsService: flag,
  /** Why the service has got the direct URLs of its stores, which lead past the relays, if the relays have failed. */
  whyServiceIsDirect: reason,
  /** The line under `Not tested` for a service that was never tried behind relays. */
  gapOfService: reason,
  /** The service could have had replicas, and has had only one. */
  hasOneReplica: flag,
  /** The service's only replica was seen to have several processes of its own. */
  serviceHasWorkers: flag,
  /** The hooks were seen to connect to another machine. */
  callsOtherMachine: flag,
  /** The hooks are JavaScript, so the suite has seen to which addresses they connect. */
  areConnectionsSeen: flag,
  /** The hooks have written to their data folder. */
  hasFiles: flag,
  /** The kinds of pause points at which a relay can inject faults, such as `request` and `statement`. */
  relayed: lines,
  /** What the user can do to send the traffic of these hooks through a relay. */
  wayToRelay: reason,
  /** The remaining fields are lines under `Not tested`. This one has a line if a response of the service has linked past the relay. */
  ownLinks: lines,
  /** A line for each address that the hooks were seen to call without a relay. */
  bypasses: lines,
  /** A line for the settings of an effects file that this suite does not obey. */
  ofFile: lines,
  /** A line for each other thing that a case could not look for. */
  unseen: lines,
  /** A line for each clock that could not be moved. */
  unmovedClocks: lines,
});

export type Learnt = Readonly<z.output<typeof fields>>;

export const learntSchema: z.ZodType<Learnt> = z.preprocess(migratedLearnt, fields);
