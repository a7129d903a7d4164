/**
 * Runs a target through a trial: starts it, calls it, kills it, and starts it again in the same data folder.
 *
 * | State    | Fields                      | Left by                                                  |
 * | -------- | --------------------------- | -------------------------------------------------------- |
 * | down     | `isDown`                    | `start`, once `killing` has resolved                     |
 * | starting | not `isDown`, no `peer` yet | the end of `target.start`, or `stop`                     |
 * | running  | not `isDown`, a `peer`      | `stop`                                                   |
 * | over     | `isDown` and `isOver`       | nothing. `end` leads here from every state.              |
 *
 * A starting target can already call the harness over HTTP, and a case may kill it at such a call.
 */

import type * as z from 'zod';
import { excerpt } from '../../../model/excerpt.ts';
import { CouldNotRun, NotReached, TimedOut, UnansweredCall } from '../../io/could-not-run.ts';
import { fieldsOf } from '../../io/fields.ts';
import { thrownText } from '../../io/thrown.ts';
import {
  type Contract,
  type Method,
  type Methods,
  type ParamsOf,
  PROTOCOL_VERSION,
  type ResultOf,
  type RpcOutcome,
} from '../../kit/contract/contract.ts';
import { isDefinite } from '../../kit/contract/errors.ts';
import { type ExtraFields, withExtraFields } from '../../kit/contract/extra-fields.ts';
import { HARNESS_METHODS, isHarnessMethod } from '../../kit/contract/harness-methods.ts';
import { parseMessageIgnoringNulls } from '../../kit/contract/read-as.ts';
import type { PowerSupply } from '../power/supply.ts';
import { NAMED_KEYS } from '../simulated/keys.ts';
import type { CodeWatch, EnvironmentVariables, Exception, Incarnation, Target } from './targets/target.ts';
import { Transcript } from './transcript.ts';
import { HarnessServer } from './wire/harness-server.ts';
import type { CrashSurvivingServer } from './wire/outliving-server.ts';
import { type ArrivedResponse, Peer, type PeerReply, type ServedResponse } from './wire/peer.ts';
import type { LineFaults } from './wire/wire.ts';

export interface IncarnationOptions {
  readonly target: Target;
  /** An empty folder that no other trial uses. */
  readonly dataDir: string;
  /** How long to wait for a response, in real ms. A target that declares long timeouts of its own gets more. */
  readonly responseTimeoutMs: number;
  /** The version of the harness. */
  readonly version: string;
  /** The messages are kept here, to be read after a failure. */
  readonly transcript?: Transcript;
  /** Under `--power-loss`, this decides which of the target's writes survive a kill. */
  readonly power?: PowerSupply | undefined;
}

/** The params of `initialize` that all roles share. */
export interface CommonInitializeParams {
  readonly protocolVersion: string;
  readonly protocolVersions: string[];
  readonly harness: { readonly name: string; readonly version: string };
  readonly dataDir: string;
}

/** What a role gives to `Incarnations`: how the target's calls are served, and who observes the harness's calls. */
export interface RoleCallbacks<M extends Methods> {
  /**
   * Only for a role that calls neither the decision log nor the provider: builds the params of `initialize`. Every other role gets the URLs of these two
   * services, and the keys with which the target verifies the harness's signatures.
   */
  opening?(common: CommonInitializeParams): ParamsOf<M, 'initialize'>;
  serve(method: string, params: unknown): ServedResponse | Promise<ServedResponse>;
  /** Is called before every request. The function that it returns is the first to get the result or error. */
  asked?(method: string, params: object): (answer: RpcOutcome<unknown>) => void;
  /** Is called with every result in the moment in which its line arrives. */
  answered<K extends keyof M & string>(method: K, params: ParamsOf<M, K>, result: ResultOf<M, K>): void;
  onAnomaly(what: string): void;
  /** Is called at each start, for further variables in the environment of the target's processes. */
  variables?(): EnvironmentVariables | undefined;
  /** For a target that runs in the harness's process. */
  readonly watch?: CodeWatch | undefined;
  /** Another server that the target calls over HTTP. */
  readonly server?: CrashSurvivingServer;
}

/** The methods that change nothing permanent at either end. */
const ONLY_READS =
  /^(initialize|alert|clock\..*)$|\.(status|read|lookup|check|list|receipt|effects|reservations|held)$/;

/** A request may take this many of the timeouts that the target declares for its own calls. */
const DECLARED_TIMEOUTS_PER_REQUEST = 10;
const SHUTDOWN_MS = 2_000;

export class Incarnations<M extends Methods> {
  readonly contract: Contract<M>;
  private readonly options: IncarnationOptions;
  private readonly surroundings: RoleCallbacks<M>;
  private readonly transcript: Transcript;

  /** True before the first start, and from the moment in which a `stop` begins. The process may still be dying then. */
  isDown = true;
  /** The trial has ended, and `start` throws. */
  private isOver = false;
  /** Resolves with the latest incarnation once it has started. */
  private starting: Promise<Incarnation> | undefined;
  /** What `starting` has resolved with, so that `stop` can kill without waiting. Undefined until then. */
  private incarnation: Incarnation | undefined;
  /** The harness's end of the wire to `incarnation`. */
  private peer: Peer | undefined;
  /** Resolves once the latest `stop` has finished. */
  private killing: Promise<void> = Promise.resolve();

  /** Serves the decision log and the provider over HTTP. The first start opens it, if the target can use it. */
  private server: HarnessServer | undefined;
  private initialized: ResultOf<M, 'initialize'> | undefined;

  /** A case sets this so that every message to the target gets an unknown field, or `null` for its absent fields. The target must tolerate both. */
  unknownFields: ExtraFields | null = null;
  /** The method of the latest request to the target. */
  lastRequestedMethod: string | undefined;
  /** How many requests to the target have no response yet. */
  openCalls = 0;
  /** The target has called the harness over HTTP. The timeouts of its client are in real time, whatever the trial's clock says. */
  callsByUrl = false;

  constructor(contract: Contract<M>, options: IncarnationOptions, surroundings: RoleCallbacks<M>) {
    this.contract = contract;
    this.options = options;
    this.transcript = options.transcript ?? new Transcript();
    this.surroundings = surroundings;
  }

  /** True once any incarnation has responded to `initialize`. */
  get wasStarted(): boolean {
    return this.initialized !== undefined;
  }

  /** The target's latest response to `initialize`. */
  get introduction(): ResultOf<M, 'initialize'> {
    if (this.initialized === undefined)
      throw new CouldNotRun('harness', 'the implementation was asked before it was started');
    return this.initialized;
  }

  /** Starts an incarnation, and returns its response to `initialize`. Undefined if it was killed before it could respond. */
  async start(now: number): Promise<ResultOf<M, 'initialize'> | undefined> {
    await this.killing;
    this.throwIfOver();
    const { target, dataDir } = this.options;
    const { surroundings } = this;
    const callsLogAndProvider = surroundings.opening === undefined;
    if (callsLogAndProvider && target.reachesUrls && this.server === undefined) {
      this.server = new HarnessServer((method, params) => {
        this.callsByUrl = true;
        this.transcript.note('<', { method, params });
        return this.serve(method, params);
      });
      await this.server.open();
    }
    const incarnation = await this.launch(target, dataDir);
    const wasStoppedWhileStarting = this.isDown;
    if (wasStoppedWhileStarting) {
      await this.killing;
      this.throwIfOver();
      return undefined;
    }
    this.peer = new Peer((listener) => this.transcript.connect(incarnation, listener), {
      serve: (method, params) => this.serve(method, params),
      onNotification: (method, params) => void this.serve(method, params),
      onAnomaly: (what) => surroundings.onAnomaly(what),
    });
    const answer = await this.ask('initialize', this.initializeParams(now));
    if (answer.kind === 'crashed') return undefined;
    if (answer.kind !== 'answered')
      throw new CouldNotRun('adapter', `it does not answer initialize: ${this.reasonOf('initialize', answer)}`);
    const { versions } = this.contract;
    const { protocolVersion } = answer.result;
    if (!versions.includes(protocolVersion))
      throw new CouldNotRun(
        'adapter',
        `its response to initialize names the protocolVersion ${JSON.stringify(protocolVersion)}, which does not exist. Respond with "${versions.at(-1)}"`,
      );
    this.initialized = answer.result;
    return answer.result;
  }

  private initializeParams(now: number): ParamsOf<M, 'initialize'> {
    const { dataDir, version } = this.options;
    const harness = { name: 'composite-finality', version };
    const offer = { protocolVersion: PROTOCOL_VERSION, protocolVersions: [...this.contract.versions] };
    const urls = this.server?.urls;
    const params = this.surroundings.opening?.({ ...offer, harness, dataDir }) ?? {
      ...offer,
      role: this.contract.role,
      harness,
      now,
      dataDir,
      log: urls === undefined ? {} : { url: urls.log },
      world: urls === undefined ? {} : { url: urls.world },
      keys: NAMED_KEYS,
    };
    return params as unknown as ParamsOf<M, 'initialize'>;
  }

  /** Enters the state "starting". */
  private launch(target: Target, dataDir: string): Promise<Incarnation> {
    for (const server of this.servers) server.startResponding();
    this.isDown = false;
    this.incarnation = undefined;
    this.peer = undefined;
    this.starting = target
      .start(dataDir, () => this.isDown, this.surroundings.variables?.(), this.surroundings.watch)
      .then(
        (incarnation) => {
          this.incarnation = incarnation;
          return incarnation;
        },
        (error: unknown) => {
          this.isDown = true;
          throw error;
        },
      );
    return this.starting;
  }

  /** Resolves once the target can be asked. */
  async waitUntilStarted(): Promise<void> {
    await this.starting;
  }

  /** True if the target runs, a request is open, and the latest request had one of these methods. */
  isAnswering(methods: readonly string[]): boolean {
    return !this.isDown && this.openCalls > 0 && methods.includes(this.lastRequestedMethod ?? '');
  }

  /** Kills the target at once, also while requests are open. Returns false if it was down already. */
  killAtOnce(): boolean {
    if (this.isDown) return false;
    this.stop('it was killed', 'power cut');
    return true;
  }

  /**
   * Kills the target, and enters the state "down" at once. Under `--power-loss`, only a power cut drops the unsynced writes.
   * The order matters:
   *
   * 1. The servers fall silent, so that the dying target sees no failure that it could act on.
   * 2. The kill begins, or is queued behind the start. The peer closes without waiting, so that open requests end as `crashed`.
   * 3. Once the target is dead and can write no more, the power supply settles what its data folder keeps.
   * 4. The servers break the waiting connections and drop late calls, which must not reach the next incarnation's time.
   */
  private stop(why: string, how: 'power cut' | 'kill only' = 'kill only'): void {
    const { target, dataDir } = this.options;
    /** The target's database server may keep its data in this folder. That server runs on, so the folder must not lose power. */
    const isFolderOfServer = target.server?.dataDir === dataDir;
    const power = isFolderOfServer ? undefined : this.options.power;
    if (this.isDown) return;
    this.isDown = true;
    for (const server of this.servers) server.stopResponding();
    const killed = this.incarnation?.kill() ?? this.starting?.then((started) => started.kill()).catch(() => {});
    this.killing = Promise.resolve(killed).then(async () => {
      await (how === 'power cut' ? power?.afterKill(dataDir) : power?.afterCleanStop(dataDir));
      for (const server of this.servers) server.breakConnections();
      for (const server of this.servers) await server.drainLateCalls();
    });
    this.peer?.close(why);
  }

  private get servers(): readonly CrashSurvivingServer[] {
    return [this.server, this.surroundings.server].filter((server) => server !== undefined);
  }

  /** Throws if the wire has closed although the target was not killed, as when its process has exited. */
  mustBeRunning(): void {
    const why = this.peer?.whyClosed;
    if (!this.isDown && why !== undefined) throw new UnansweredCall(`it has ended: ${why}${this.endOfLog()}`);
  }

  /** After a kill, resolves once nothing of the target runs any more. */
  waitUntilDead(): Promise<void> {
    return this.killing;
  }

  /** Kills the target without a power cut, and resolves once `start` can be called again. `introduction` and the data folder stay. */
  async stopForRestart(): Promise<void> {
    this.stop('it is started over');
    await this.killing;
  }

  /** Stops the target permanently. */
  async end(): Promise<void> {
    this.isOver = true;
    this.stop('the trial is over');
    await this.killing;
    this.server?.close();
  }

  /** A case that was cut short may still try to go on. */
  private throwIfOver(): void {
    if (this.isOver) throw new CouldNotRun('limit', 'the trial is over');
  }

  /** Serves a call of the target. A process that a killed target has left behind gets no response. */
  private serve(method: string, params: unknown): ServedResponse | Promise<ServedResponse> {
    if (this.isDown) return { kind: 'silence' };
    this.notePromiseOfDurability(method, `${method} was called`);
    const served = this.surroundings.serve(method, params);
    const { unknownFields } = this;
    if (unknownFields === null) return served;
    return served instanceof Promise
      ? served.then((one) => withUnknownFields(unknownFields, method, one))
      : withUnknownFields(unknownFields, method, served);
  }

  /** Asks the target to exit, and says how it has ended. Undefined if it refused, or had to be killed after `SHUTDOWN_MS`. */
  async shutdown(this: Incarnations<M & { readonly shutdown: Method }>): Promise<string | undefined> {
    const answer = await this.ask('shutdown', {} as never);
    const ended = answer.kind === 'answered' ? await this.incarnation?.ended(SHUTDOWN_MS) : undefined;
    this.stop('it was asked to shut down');
    await this.killing;
    return ended;
  }

  /**
   * Sends a request, and returns the result, the error, or `crashed` if the harness has killed the target meanwhile. Throws if no valid
   * response comes. `arrived` is called in the moment in which the response's line is read, so it sees the true order of messages.
   */
  async ask<K extends keyof M & string>(
    method: K,
    params: ParamsOf<M, K>,
    arrived?: (answer: RpcOutcome<ResultOf<M, K>>) => void,
  ): Promise<RpcOutcome<ResultOf<M, K>>> {
    const { peer, unknownFields } = this;
    this.lastRequestedMethod = method;
    if (peer === undefined || this.incarnation === undefined)
      throw new CouldNotRun('harness', `${method} before a start`);
    const declaredMs = this.initialized?.capabilities.callTimeoutMs ?? 0;
    const timeoutMs = Math.max(this.options.responseTimeoutMs, DECLARED_TIMEOUTS_PER_REQUEST * declaredMs);
    this.openCalls++;
    const schemas: Method = this.contract.methods[method] as M[K];
    const sent = unknownFields === null ? params : withExtraFields(unknownFields, schemas.params.shape, params);
    const observe = this.surroundings.asked?.(method, params);
    /** The callback sets this if a response arrives. It runs before the next line is read, and the `await` resumes later. */
    let response: RpcOutcome<ResultOf<M, K>> | CouldNotRun | undefined;
    const reply = await peer.request(method, sent, timeoutMs, (message) => {
      response = readResponse<ResultOf<M, K>>(method, schemas.result, message);
      this.openCalls--;
      if (response instanceof CouldNotRun) return;
      observe?.(response);
      if (response.kind === 'answered') this.announceResult(method, params, response.result);
      arrived?.(response);
    });
    if (response instanceof CouldNotRun) throw response;
    if (response !== undefined) return response;
    this.openCalls--;
    if (reply.kind === 'gone' && this.isDown) return { kind: 'crashed' };
    throw this.missingResponseError(method, reply, timeoutMs);
  }

  private announceResult<K extends keyof M & string>(method: K, params: ParamsOf<M, K>, result: ResultOf<M, K>): void {
    this.notePromiseOfDurability(method, `${fieldsOf(result).decision ?? method} was answered`);
    this.surroundings.answered(method, params, result);
  }

  /**
   * When the target sends a call or a result that changes something, such as a vote, its earlier writes should be durable. The power
   * supply remembers the latest such `event`, so that a report can say before which message a sync was missing.
   */
  private notePromiseOfDurability(method: string, event: string): void {
    const { power, dataDir } = this.options;
    if (!ONLY_READS.test(method)) power?.noteCommitment(dataDir, event);
  }

  private missingResponseError(method: string, reply: PeerReply, timeoutMs: number): CouldNotRun {
    if (reply.kind === 'silence') {
      const soFar = reply.soFar === undefined ? '' : `: ${reply.soFar}`;
      return new TimedOut(`no answer to ${method} in ${timeoutMs} ms${soFar}${this.endOfLog()}`);
    }
    if (reply.kind === 'gone') return new UnansweredCall(`${method} was not answered: ${reply.why}${this.endOfLog()}`);
    const why = reply.kind === 'no message' ? reply.why : reply.kind;
    return new CouldNotRun('adapter', `its answer to ${method} is no message: ${why}`);
  }

  /** Injects faults into the lines that the target is sent. Undefined if the wire does not consist of lines. */
  get lines(): LineFaults | undefined {
    return this.peer?.lines;
  }

  /** Like `ask`, for a request to which a working adapter always responds with a result. An error is blamed on the adapter. */
  async mustAnswer<K extends keyof M & string>(
    method: K,
    params: ParamsOf<M, K>,
    arrived?: (answer: RpcOutcome<ResultOf<M, K>>) => void,
  ): Promise<ResultOf<M, K>> {
    const answer = await this.ask(method, params, arrived);
    if (answer.kind === 'answered') return answer.result;
    if (answer.kind === 'crashed')
      throw new NotReached(`it was killed while ${method} was open, and not where it should be`);
    throw new CouldNotRun('adapter', `${method} failed: ${this.reasonOf(method, answer)}`);
  }

  /** What the user's own code has thrown. Undefined for a built-in target. */
  get exception(): Exception | undefined {
    return this.options.target.name.startsWith('builtin:') ? undefined : this.incarnation?.exception;
  }

  private reasonOf(method: string, answer: Exclude<RpcOutcome<unknown>, { readonly kind: 'answered' }>): string {
    if (answer.kind !== 'error') return 'it was killed meanwhile';
    return this.exception?.method === method ? `it threw ${thrownText(this.exception)}` : answer.message;
  }

  private endOfLog(): string {
    const [last] = (this.incarnation?.log() ?? '').trim().split('\n').slice(-1);
    return last === undefined || last === '' ? '' : `; its log ends with: ${excerpt(last)}`;
  }
}

function withUnknownFields(further: ExtraFields, method: string, served: ServedResponse): ServedResponse {
  if (served.kind !== 'result' || !isHarnessMethod(method)) return served;
  return { ...served, result: withExtraFields(further, HARNESS_METHODS[method].result.shape, served.result) };
}

/** Checks a response against the contract's schema. A result that does not fit is returned as a `CouldNotRun`. */
function readResponse<Result>(
  method: string,
  schema: z.ZodType<object>,
  reply: ArrivedResponse,
): RpcOutcome<Result> | CouldNotRun {
  if (reply.kind === 'error') {
    const { code, message, data } = reply.error;
    return { kind: 'error', definite: isDefinite(reply.error), code, reasonCode: data?.reasonCode, message };
  }
  const read = parseMessageIgnoringNulls<unknown>(schema, reply.result);
  if (read.success) return { kind: 'answered', result: read.data as Result };
  const [issue] = read.error.issues;
  const where = issue?.path.join('.') ?? '';
  return new CouldNotRun('adapter', `its answer to ${method} is not the contract's at "${where}": ${issue?.message}`);
}
