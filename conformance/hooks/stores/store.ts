/**
 * A store of the hooks behind a relay. `sql/` reads the statements of PostgreSQL and MySQL, and `opaque/` serves any other store without
 * reading its protocol. To add a kind, implement `Store` and `StoreSource`, and choose that source in `sources.ts`. No case changes.
 * A kind that the suite starts also needs its name in `conformance/harness/hooks-options.ts` and, for an effects file, in
 * `conformance/harness/effects-file/system-schema.ts`.
 */

import type { Followers } from '../../harness/clock/followers.ts';
import type { CouldNotRun } from '../../io/could-not-run.ts';
import type { Values } from '../../io/values.ts';
import type { Traffic } from '../pause-points/idle.ts';
import type { PausePoints } from '../pause-points/pause-points.ts';
import type { ServerSite } from './server-site.ts';

export interface Store extends PausePoints, Traffic {
  /** For the hooks. This URL leads through the relay. */
  readonly url: string;
  /** For the test's own functions and commands. Nothing is watched or injected there. */
  readonly directUrl: string;
  /** Replaces `directUrl` in the commands of an effects file, if that URL may lack parts which those commands name. */
  readonly commandUrl?: string | undefined;
  /** Set while the store is down, which is no fault of the hooks. */
  readonly problem: CouldNotRun | undefined;
  /** The clock of the server, if the harness can move it. */
  readonly followers: Followers | undefined;
  /** What the vendor is told if the hooks send nothing through the relay. */
  readonly messageIfBypassed: string;
  /** The line under `Not tested` if the server's clock stands still. */
  readonly gapIfClockIsReal: string;
  /** Waits for the end of a job that uses the store. Returns whether the job has ended by the deadline. */
  untilJobEnds(deadline: number): Promise<boolean>;
  /** Ends what the death of a process would end, for hooks in this process, whose connections outlive a kill. */
  cutLeftovers?(): Promise<void>;
  /**
   * The same store behind a second relay, which is for the vendor's service. So the steps of the service are never taken for those
   * of the hooks, and a kill of the hooks cuts none of its connections.
   */
  forService(user: StoreUser): Store;
  /** Watches the store while no call is open. What is sent meanwhile is the work of a job, and no step of a call from then on. */
  learnJobs?(): Promise<void>;
  /** The rows of a query of the effects file. */
  rows?(sql: string, values: Values): Promise<readonly unknown[]>;
  close(): Promise<void>;
}

/** What a store must know of the hooks that use it. */
export interface StoreUser {
  /** Returns a function that says whether one of their processes is computing. */
  watchProcesses(): () => boolean;
  /** Told before a step gets a fault, or a connection is cut. */
  beforeFault(): void;
  /** The keys and accounts of their latest orders. */
  namesOfOrders(): readonly string[];
  /** The line of the vendor's code that has last written to the connection from this port, if that is known. */
  lineOfLastWrite(localPort: number): string | undefined;
  /** The user is the vendor's service, and not the hooks. */
  readonly isService?: boolean;
}

export interface StoreRequest {
  readonly user: StoreUser;
  /** The locks that the case has taken for its earlier stores. Two stores on one server may have the same lock. */
  readonly locks: Set<string>;
  /** Runs the store's `setup` of the effects file on this URL. */
  setUp(url: string): Promise<void>;
  /** Only if the case skips time. A server that is started for this case alone runs there, on the clock of the case. */
  readonly siteWithClock: (() => ServerSite) | undefined;
}

export interface StoreSource {
  /** All cases have the same data, so they take turns. */
  readonly isShared: boolean;
  /** Cases that share data, and that the store itself cannot lock out, take turns under this name. */
  readonly lockName?: string;
  /** The host of a server that is not on this machine. */
  readonly remoteHost?: string | undefined;
  open(request: StoreRequest): Promise<Store>;
  end?(): Promise<void>;
}

/** Makes the value only once for each key, unless making it fails. */
export function remembered<Key, Value>(
  known: Map<Key, Promise<Value>>,
  key: Key,
  make: () => Promise<Value>,
): Promise<Value> {
  const value = known.get(key) ?? make();
  known.set(key, value);
  value.catch(() => known.delete(key));
  return value;
}
