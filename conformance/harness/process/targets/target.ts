/** An implementation under test: how it is started, talked to, and killed. */

import type { KeyObject } from 'node:crypto';
import type { Effort } from '../../../../properties/results/effort.ts';
import type { Thrown } from '../../../io/thrown.ts';
import type { Wire, WireListener } from '../wire/wire.ts';

/** What the code of a module or a function has thrown in a method, other than an error of the contract. */
export interface Exception extends Thrown {
  readonly method: string;
}

/** One life of it, from a start to its end or its death. */
export interface Incarnation {
  connect(ears: WireListener): Wire;
  /** SIGKILL, or what comes nearest to it; resolves once nothing of it runs any more. */
  kill(): Promise<void>;
  /** Resolves with a description once it has ended by itself; `withinMs` has passed: undefined. */
  ended(withinMs: number): Promise<string | undefined>;
  /** Its own log so far, the last part of it. */
  log(): string;
  /** The first one that no fault explains, unless its method has succeeded since. */
  readonly exception?: Exception | undefined;
}

/** What the runner knows of any implementation under test, however its role starts and calls it. */
export interface TargetBase {
  /** As on the command line. */
  readonly name: string;
  /** Commands that its file names. Secrets in them are hidden like those in its name. */
  readonly commands?: readonly string[];
  /** What its file says about how hard a run tries. */
  readonly effort?: Effort;
  /** The content of its file, if that describes the test. */
  readonly written?: object | undefined;
  /** Why it cannot be killed and started again; null if it can. */
  readonly cannotCrash: string | null;
  /** It runs already, so what the suite does to it is real there. */
  readonly isElsewhere?: boolean;
  /** Its code runs in the harness's own process. */
  readonly runsInHarness?: boolean;
  /** The same with a process for each start, which is slower. Undefined once that has turned out to be impossible. */
  isolated?(): Target | undefined;
  /** For `Not seen`, if its kills have left something that the death of a process would take. */
  killCaveat?(): string | undefined;
  /** Whether it is told URLs of log and world, beside the wire that it is talked to by. */
  readonly reachesUrls: boolean;
  /** Whether several lives of it, in folders of their own, can run beside each other. */
  readonly severalAtOnce: boolean;
  /** Whether `dataDir` must be there; else any name will do that no other has. */
  readonly needsFolder: boolean;
  /** What an object in this process has written to `host.disk`. */
  diskOf?(dataDir: string): ReadonlyMap<string, unknown> | undefined;
  /** It is not started there again. */
  forget?(dataDir: string): void;
  /** A server that keeps its data, if the harness can get at it. */
  readonly server?: Server;
  /** It speaks a protocol of its own, and not through an adapter. */
  readonly service?: Service;
  /** The run is over: nothing that was started for the target outlives it. */
  end?(): Promise<void>;
  /** Told of an error of its run that nothing in this process has caught. Returns whether it has dealt with the error. */
  threw?(error: unknown): boolean;
}

/** An implementation that the harness starts, and calls over JSON-RPC. */
export interface Target extends TargetBase {
  /**
   * `dataDir`: empty before the first start, and the only thing that outlives a crash. `isGivenUp`: it will be killed as
   * soon as this resolves, so that waiting for it is of no use.
   */
  start(dataDir: string, isGivenUp?: () => boolean): Promise<Incarnation>;
}

/** Where such a target is, and what the harness needs to be its client. */
export interface Service {
  readonly url: string;
  /** Of every request, for example credentials. */
  readonly headers: Readonly<Record<string, string>>;
  /** What it is told to do, in words; absent without --order. */
  readonly order?: string;
  /** Where its card may send requests, besides the origin of `url`. */
  readonly origins?: readonly string[];
  /** An effect that a canceled task leaves standing is a failure. */
  readonly mustUndo?: boolean;
  /** What delegators verify its card with; absent without --card-key. */
  readonly cardKey?: KeyObject;
  /** A command that looks at the real system behind it, unless the run names another. */
  readonly probe?: string;
}

/** A store behind a target, as far as the harness can do something to it. */
export interface Server {
  /** Why it cannot be killed and started again; null if it can. */
  readonly cannotCrash: string | null;
  /** Why `--power-loss` cannot reach it, even if it can be killed; null if it can. */
  readonly cannotLosePower: string | null;
  /** The data folder that the harness has started it with; empty if it has not. */
  readonly dataDir: string;
  /** As SIGKILL; resolves once nothing answers any more. */
  kill(): Promise<void>;
  /** Resolves once it takes connections. */
  start(): Promise<void>;
  /** Throws `CannotStart` if it has ended by itself since its start, as a server does that cannot read its files. */
  mustBeRunning(): Promise<void>;
  /** Lies between the target and the server; null if the target makes its connections by itself. */
  readonly network: Network | null;
  /** What can be done with another node of it, by name. Absent if no other node was named. */
  readonly standby?: Readonly<Partial<Record<'cut' | 'heal' | 'failover', () => Promise<void>>>>;
}

/** What the harness can do to the connections between a target and its server. */
export interface Network {
  /** Bytes that have come to it so far, from either side. */
  readonly carried: number;
  /** Ends every connection; new ones are taken. */
  cut(): void;
  /**
   * `no replies`: the server hears everything and answers, and nothing of that arrives. `still`: nothing moves, and all
   * of it arrives once the network is `open` again.
   */
  become(state: 'open' | 'no replies' | 'still'): void;
  /** Ends every connection; new ones lead to the standby from now on, or to the primary again. */
  lead(to: 'primary' | 'standby'): void;
  /** Ends every fault for good: a case that was interrupted may still ask for one. */
  restore(to: 'primary' | 'standby'): void;
}

export { CannotStart } from '../../../io/could-not-run.ts';
