/** The types of a target, which is the program under test, and of the servers that belong to it. */

import type { KeyObject } from 'node:crypto';
import type { Effort } from '../../../../properties/results/effort.ts';
import type { Thrown } from '../../../io/thrown.ts';
import type { Wire, WireListener } from '../wire/wire.ts';

/** What the code of a module or a function has thrown in a method, other than an error of the contract. */
export interface Exception extends Thrown {
  readonly method: string;
}

/** One run of the target, from a start to its end or its kill. */
export interface Incarnation {
  connect(listener: WireListener): Wire;
  /** Sends SIGKILL, or does what comes nearest. Resolves once nothing of the incarnation runs any more. */
  kill(): Promise<void>;
  /** Waits for the incarnation to end by itself, and says how it has ended. Undefined if it still runs after `withinMs`. */
  ended(withinMs: number): Promise<string | undefined>;
  /** The last part of what the incarnation has logged. */
  log(): string;
  /** The first exception that no injected fault explains, unless its method has succeeded since. */
  readonly exception?: Exception | undefined;
}

/** Fields of a target that is described in a file, such as an effects file. */
interface DescribedInFile {
  /** The commands in the file. Reports hide the secrets in them, as they do in `name`. */
  readonly commands?: readonly string[];
  /** The file's settings for how thorough a run is. */
  readonly effort?: Effort;
  /** The content of the file, if it describes the test. */
  readonly written?: object | undefined;
}

/** Fields of a target that is a JavaScript module or function. */
interface LoadedAsCode {
  /** The target's code runs in the harness's own process. */
  readonly runsInHarness?: boolean;
  /** The code belongs to the harness, and takes all its time from the trial. */
  readonly isBuiltin?: boolean;
  /** Returns the same target with a process for each start, which is slower. Undefined once that has turned out to be impossible. */
  isolated?(): Target | undefined;
  /** Returns a caveat for the report's section "Not seen", if kills have spared state that the death of a process would destroy. */
  survivesKill?(): string | undefined;
  /** Returns what the target has written to `host.disk`, the map that stands in for its files. */
  diskOf?(dataDir: string): ReadonlyMap<string, unknown> | undefined;
  /** Frees the `host.disk` of this folder. Call it when the target will not be started there again. */
  forget?(dataDir: string): void;
  /** Receives an error of the target's run that nothing in this process has caught. Returns whether it has dealt with the error. */
  threw?(error: unknown): boolean;
}

/** What the runner knows of any target, however its role starts and calls it. */
export interface TargetBase extends DescribedInFile, LoadedAsCode {
  /** The target as the command line names it, such as `stdio:./bank`. */
  readonly name: string;
  /** Why the target cannot be killed and started again; null if it can. */
  readonly cannotCrash: string | null;
  /** The target was running before the test, so what the suite does to it has real effects there. */
  readonly isElsewhere?: boolean;
  /** The target can make HTTP calls, so `initialize` gives it the URLs of the decision log and the provider. */
  readonly reachesUrls: boolean;
  /** Several incarnations can run at the same time, each in its own data folder. */
  readonly severalAtOnce: boolean;
  /** If true, `dataDir` must exist on the disk. If false, it is only a unique name. */
  readonly needsFolder: boolean;
  /** The server that keeps the target's data, if the harness can control it. */
  readonly server?: Server;
  /** Set if the target is an agent that the harness calls in the agent's own protocol, without an adapter. */
  readonly service?: Service;
  /** Ends everything that was started for the target. It is called when the run is over. */
  end?(): Promise<void>;
}

export type EnvironmentVariables = Readonly<Record<string, string>>;

/** Watches a target's code that runs `inside` it, with all that the code starts. The harness's own work runs `outside`. */
export interface CodeWatch {
  inside<Result>(work: () => Result): Result;
  outside<Result>(work: () => Result): Result;
}

/** A target that the harness starts, and calls over JSON-RPC. */
export interface Target extends TargetBase {
  /**
   * `dataDir` is empty before the first start, and is the only thing that outlives a crash. Once `isGivenUp` returns true, the
   * incarnation will be killed as soon as it is returned, so `start` need not wait until it is ready. `variables` are for the environment of
   * a target that `takesVariables`, and `watch` is for one that `runsInHarness`.
   */
  start(
    dataDir: string,
    isGivenUp?: () => boolean,
    variables?: EnvironmentVariables,
    watch?: CodeWatch,
  ): Promise<Incarnation>;
  /** True if `start` starts a process, and false for a server that runs already. It is absent for code that runs in the harness. */
  readonly takesVariables?: boolean;
}

/** An agent that speaks A2A (Agent2Agent), and what the harness needs to be its client. The agent describes itself in a JSON *card*. */
export interface Service {
  readonly url: string;
  /** Every request has these headers, for example credentials. */
  readonly headers: Readonly<Record<string, string>>;
  /** The task that the agent is given, in words; absent without --order. */
  readonly order?: string;
  /** The origins to which the card may direct requests, besides that of `url`. */
  readonly origins?: readonly string[];
  /** If true, the agent fails when a canceled task leaves an effect applied. */
  readonly mustUndo?: boolean;
  /** The key with which clients verify the card's signature; absent without --card-key. */
  readonly cardKey?: KeyObject;
  /** A command that looks at the real system behind the agent, unless the run names another. */
  readonly probe?: string;
}

/** The database server behind a target, as far as the harness can control it. */
export interface Server {
  /** Why the server cannot be killed and started again; null if it can. */
  readonly cannotCrash: string | null;
  /** Why `--power-loss` cannot reach the server, even if it can be killed; null if it can. */
  readonly cannotLosePower: string | null;
  /** The data folder that the harness has started the server with; empty if the server ran before the test. */
  readonly dataDir: string;
  /** Acts as SIGKILL, and resolves once nothing responds any more. */
  kill(): Promise<void>;
  /** Resolves once the server accepts connections. */
  start(): Promise<void>;
  /** Throws `CannotStart` if the server has ended by itself since its start, as one does that cannot read its files. */
  mustBeRunning(): Promise<void>;
  /** The proxy between the target and the server; null if the target connects directly. */
  readonly network: ServerNetwork | null;
  /** Commands that partition a standby node (`cut`), reconnect it (`heal`) or promote it (`failover`). Absent without a standby. */
  readonly standby?: Readonly<Partial<Record<'cut' | 'heal' | 'failover', () => Promise<void>>>>;
}

/** The faults that the harness can inject into the connections between a target and its server. */
export interface ServerNetwork {
  /** How many bytes the proxy has received so far, from either side. */
  readonly carried: number;
  /** Ends every connection. New ones are accepted. */
  cut(): void;
  /**
   * With `no replies`, the server gets every request, and its responses are lost. With `still`, nothing moves in either direction,
   * and all of it arrives once the network is `open` again.
   */
  become(state: 'open' | 'no replies' | 'still'): void;
  /** Ends every connection, and routes new ones to this node. */
  lead(to: 'primary' | 'standby'): void;
  /** Ends every fault and routes to this node, permanently: an interrupted case may still ask for a fault, which is then ignored. */
  restore(to: 'primary' | 'standby'): void;
}

export { CannotStart } from '../../../io/could-not-run.ts';
