/** What the earlier cases of a run have found out about the hooks. Later cases and the lines under `Not tested` depend on that. */
import * as z from 'zod';
import { RECORDS, type Records } from './history.ts';

export interface Learnt {
  readonly records: Records | null;
  readonly canReserve: boolean;
  readonly canReverse: boolean;
  readonly hasLedger: boolean;
  /** The balances of the ledger have no `free`. */
  readonly lacksFree: boolean;
  /** The vendor's service refuses the relay's address in `Host`. */
  readonly needsOwnHost: boolean;
  /** The service has worked through relays to its stores, so its statements are pause points. */
  readonly holdsService: boolean;
  /** Why the service has got the direct URLs of its stores after all. */
  readonly whyServiceIsDirect: string | null;
  /** The line under `Not tested` if neither is known. */
  readonly gapOfService: string | null;
  /** The hooks were seen to connect to another machine. */
  readonly callsOtherMachine: boolean;
  /** The hooks have written to their data folder. */
  readonly hasFiles: boolean;
  /** The kinds of pause points at which a relay can inject faults. */
  readonly relayed: readonly string[];
  /** How these hooks could be led through a relay. */
  readonly wayToRelay: string | null;
  /** A line if a response of the service has linked to its own address. */
  readonly ownLinks: readonly string[];
  /** A line for each address that the hooks were seen to call directly. */
  readonly bypasses: readonly string[];
  /** A line for what their effects file asks for in vain. */
  readonly ofFile: readonly string[];
  /** What the cases could not look for, as lines under `Not tested`. */
  readonly unseen: readonly string[];
  /** The same for time. */
  readonly unmovedClocks: readonly string[];
}

const lines = z.array(z.string()).readonly().default([]);

/** Stored results of earlier releases have `sight` in the place of `records`. */
export const learntSchema: z.ZodType<Learnt> = z
  .strictObject({
    sight: z.enum(RECORDS).nullish(),
    records: z.enum(RECORDS).nullable().default(null),
    canReserve: z.boolean().default(false),
    canReverse: z.boolean().default(false),
    needsOwnHost: z.boolean().default(false),
    hasLedger: z.boolean().default(false),
    lacksFree: z.boolean().default(false),
    holdsService: z.boolean().default(false),
    whyServiceIsDirect: z.string().nullable().default(null),
    gapOfService: z.string().nullable().default(null),
    callsOtherMachine: z.boolean().default(false),
    hasFiles: z.boolean().default(false),
    relayed: lines,
    wayToRelay: z.string().nullable().default(null),
    ownLinks: lines,
    bypasses: lines,
    ofFile: lines,
    unmovedClocks: lines,
    unseen: lines,
  })
  .transform(({ sight, records, ...learnt }) => ({ ...learnt, records: records ?? sight ?? null }));
