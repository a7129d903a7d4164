/**
 * The implementation under test over several starts in the same folder: it is started, asked, killed, and started
 * again.
 */

import type * as z from 'zod';
import { excerpt } from '../../../model/excerpt.ts';
import { CouldNotRun, NotReached, TimedOut, Unanswered } from '../../io/could-not-run.ts';
import { thrownText } from '../../io/thrown.ts';
import {
  type Answer,
  type Contract,
  type Method,
  type Methods,
  type ParamsOf,
  PROTOCOL_VERSION,
  type ResultOf,
} from '../../kit/contract/contract.ts';
import { isDefinite } from '../../kit/contract/errors.ts';
import { type Further, withFurtherMembers } from '../../kit/contract/further-members.ts';
import { HARNESS_METHODS, isHarnessMethod } from '../../kit/contract/harness-methods.ts';
import { readMessage } from '../../kit/contract/read-as.ts';
import type { PowerSupply } from '../power/supply.ts';
import { NAMED_KEYS } from '../simulated/keys.ts';
import type { Exception, Incarnation, Target } from './targets/target.ts';
import { Transcript } from './transcript.ts';
import { HarnessServer } from './wire/harness-server.ts';
import type { OutlivingServer } from './wire/outliving-server.ts';
import { type Arrived, Peer, type Served } from './wire/peer.ts';
import type { LineFaults } from './wire/wire.ts';

export interface IncarnationOptions {
  readonly target: Target;
  /** Empty, and this implementation's alone. */
  readonly dataDir: string;
  /** Real ms to wait for an answer; ten of its own timeouts if it declares one and that is longer. */
  readonly responseTimeoutMs: number;
  /** Of the harness. */
  readonly version: string;
  /** What is said is kept here, to be read after a failure. */
  readonly transcript?: Transcript;
  readonly power?: PowerSupply | undefined;
}

/** What every role is told first. */
export interface Opening {
  readonly protocolVersion: string;
  readonly protocolVersions: string[];
  readonly harness: { readonly name: string; readonly version: string };
  readonly dataDir: string;
}

export interface Surroundings<M extends Methods> {
  /** What a role is told that calls neither log nor world; absent: it is told where they are, and the keys. */
  opening?(common: Opening): ParamsOf<M, 'initialize'>;
  serve(method: string, params: unknown): Served | Promise<Served>;
  /** Told of every call. Returns what is told of its answer or error, before anybody else is. */
  asked?(method: string, params: object): (answer: Answer<unknown>) => void;
  /** Called with every answer in the moment in which its line arrives. */
  answered<K extends keyof M & string>(method: K, params: ParamsOf<M, K>, result: ResultOf<M, K>): void;
  onAnomaly(what: string): void;
  /** What else it calls over HTTP. */
  readonly server?: OutlivingServer;
}

/** Calls in either direction that promise nothing, so a report of a missing sync does not name them. */
const ONLY_READS =
  /^(initialize|alert|clock\..*)$|\.(status|read|lookup|check|list|receipt|effects|reservations|held)$/;

export class Incarnations<M extends Methods> {
  readonly contract: Contract<M>;
  private readonly options: IncarnationOptions;
  private readonly surroundings: Surroundings<M>;
  /** Undefined while it starts. */
  private life: Incarnation | undefined;
  private birth: Promise<Incarnation> | undefined;
  private peer: Peer | undefined;
  private initialized: ResultOf<M, 'initialize'> | undefined;
  isDown = true;
  /** What is added to every message: members that the contract does not name, or null for those that are missing. */
  unknownFields: Further | null = null;
  lastAsked: string | undefined;
  /** How many calls to it have no answer yet. */
  openCalls = 0;
  private killing: Promise<void> = Promise.resolve();
  /**
   * It has called log or world over HTTP. The timeouts of its client are in real time, whatever the clock of the trial
   * says.
   */
  callsByUrl = false;
  private server: HarnessServer | undefined;
  private isOver = false;
  private readonly transcript: Transcript;

  constructor(contract: Contract<M>, options: IncarnationOptions, surroundings: Surroundings<M>) {
    this.contract = contract;
    this.options = options;
    this.transcript = options.transcript ?? new Transcript();
    this.surroundings = surroundings;
  }

  get wasStarted(): boolean {
    return this.initialized !== undefined;
  }

  /** Its last answer to `initialize`. */
  get introduction(): ResultOf<M, 'initialize'> {
    if (this.initialized === undefined)
      throw new CouldNotRun('harness', 'the implementation was asked before it was started');
    return this.initialized;
  }

  /** Undefined if it was killed before it could answer. */
  async start(now: number): Promise<ResultOf<M, 'initialize'> | undefined> {
    await this.killing;
    this.mustGoOn();
    const { target, dataDir, version } = this.options;
    const { surroundings } = this;
    if (target.reachesUrls && surroundings.opening === undefined && this.server === undefined) {
      this.server = new HarnessServer((method, params) => {
        this.callsByUrl = true;
        this.transcript.note('<', { method, params });
        return this.serve(method, params);
      });
      await this.server.open();
    }
    const urls = this.server?.urls;
    const life = await this.begin(target, dataDir);
    if (this.isDown) {
      await this.killing;
      /** The trial may have ended while it was starting. */
      this.mustGoOn();
      return undefined;
    }
    this.peer = new Peer((ears) => this.transcript.connect(life, ears), {
      serve: (method, params) => this.serve(method, params),
      onNotification: (method, params) => void this.serve(method, params),
      onAnomaly: (what) => surroundings.onAnomaly(what),
    });
    const harness = { name: 'composite-finality', version };
    const { versions } = this.contract;
    const offer = { protocolVersion: PROTOCOL_VERSION, protocolVersions: [...versions] };
    const opening = surroundings.opening?.({ ...offer, harness, dataDir }) ?? {
      ...offer,
      role: this.contract.role,
      harness,
      now,
      dataDir,
      log: urls === undefined ? {} : { url: urls.log },
      world: urls === undefined ? {} : { url: urls.world },
      keys: NAMED_KEYS,
    };
    const answer = await this.ask('initialize', opening as unknown as ParamsOf<M, 'initialize'>);
    if (answer.kind === 'crashed') return undefined;
    if (answer.kind !== 'answered')
      throw new CouldNotRun('adapter', `it does not answer initialize: ${this.reasonOf('initialize', answer)}`);
    this.initialized = answer.result;
    const { protocolVersion } = answer.result;
    if (!versions.includes(protocolVersion))
      surroundings.onAnomaly(
        `a protocolVersion "${protocolVersion}", which was not offered: it is held to ${versions[0]}`,
      );
    return answer.result;
  }

  /** From now on it may call, and be killed at a call, though it cannot be asked yet. */
  private begin(target: Target, dataDir: string): Promise<Incarnation> {
    for (const server of this.servers) server.startResponding();
    this.isDown = false;
    this.life = undefined;
    this.peer = undefined;
    this.birth = target
      .start(dataDir, () => this.isDown)
      .then(
        (life) => {
          this.life = life;
          return life;
        },
        (error: unknown) => {
          this.isDown = true;
          throw error;
        },
      );
    return this.birth;
  }

  /** Resolves once it can be asked. */
  async waitUntilStarted(): Promise<void> {
    await this.birth;
  }

  /** Whether it runs, and has yet to answer the last call, which was one of these. */
  isAnswering(methods: readonly string[]): boolean {
    return !this.isDown && this.openCalls > 0 && methods.includes(this.lastAsked ?? '');
  }

  /** Kills it at once, also while calls are open; false if it was down before. */
  pullPlug(): boolean {
    if (this.isDown) return false;
    this.stop('it was killed', 'power cut');
    return true;
  }

  /** `how`: what becomes of its unsynced writes under `--power-loss`. */
  private stop(why: string, how: 'power cut' | 'clean stop' = 'clean stop'): void {
    const { target, dataDir } = this.options;
    /** A server keeps the folder of the trial that has started it, and runs on when its client ends. */
    const power = target.server?.dataDir === dataDir ? undefined : this.options.power;
    if (this.isDown) return;
    this.isDown = true;
    for (const server of this.servers) server.fallSilent();
    const killed = this.life?.kill() ?? this.birth?.then((life) => life.kill()).catch(() => {});
    this.killing = Promise.resolve(killed).then(async () => {
      await (how === 'power cut' ? power?.afterKill(dataDir) : power?.afterCleanStop(dataDir));
      for (const server of this.servers) server.breakConnections();
      for (const server of this.servers) await server.drainLateCalls();
    });
    this.peer?.close(why);
  }

  private get servers(): readonly OutlivingServer[] {
    return [this.server, this.surroundings.server].filter((server) => server !== undefined);
  }

  /** Throws if its wire has closed although it was not killed, as when its process has exited. */
  mustBeRunning(): void {
    const why = this.peer?.whyClosed;
    if (!this.isDown && why !== undefined) throw new Unanswered(`it has ended: ${why}${this.lastWords()}`);
  }

  /** Resolves once nothing of it runs any more. */
  waitUntilDead(): Promise<void> {
    return this.killing;
  }

  /** As if it had never been started: nothing was asked of it yet. */
  async startOver(): Promise<void> {
    this.stop('it is started over');
    await this.killing;
  }

  /** Nothing of it runs after this, and nothing can be started again. */
  async end(): Promise<void> {
    this.isOver = true;
    this.stop('the trial is over');
    await this.killing;
    this.server?.close();
  }

  /** A case that was cut short may still try to go on. */
  private mustGoOn(): void {
    if (this.isOver) throw new CouldNotRun('limit', 'the trial is over');
  }

  /** A process that was left behind by a killed implementation gets no answer. */
  private serve(method: string, params: unknown): Served | Promise<Served> {
    if (this.isDown) return { kind: 'silence' };
    if (!ONLY_READS.test(method)) this.options.power?.committed(this.options.dataDir, `${method} was called`);
    const served = this.surroundings.serve(method, params);
    const { unknownFields } = this;
    if (unknownFields === null) return served;
    return served instanceof Promise
      ? served.then((one) => withMore(unknownFields, method, one))
      : withMore(unknownFields, method, served);
  }

  /** How it ended by itself; undefined if it did not within two seconds. */
  async shutdown(this: Incarnations<M & { readonly shutdown: Method }>): Promise<string | undefined> {
    const answer = await this.ask('shutdown', {} as never);
    const ended = answer.kind === 'answered' ? await this.life?.ended(2_000) : undefined;
    this.stop('it was asked to shut down');
    await this.killing;
    return ended;
  }

  /**
   * One call, and how it ended. If there is no answer at all, the target or its adapter is at fault. `arrived` is
   * called in the moment in which the answer's line arrives.
   */
  async ask<K extends keyof M & string>(
    method: K,
    params: ParamsOf<M, K>,
    arrived?: (answer: Answer<ResultOf<M, K>>) => void,
  ): Promise<Answer<ResultOf<M, K>>> {
    const { peer, life } = this;
    this.lastAsked = method;
    if (peer === undefined || life === undefined) throw new CouldNotRun('harness', `${method} before a start`);
    const declared = this.initialized?.capabilities.callTimeoutMs ?? 0;
    const patience = Math.max(this.options.responseTimeoutMs, 10 * declared);
    const heard: { answer?: Answer<ResultOf<M, K>> | CouldNotRun } = {};
    this.openCalls++;
    const schemas: Method = this.contract.methods[method] as M[K];
    const said =
      this.unknownFields === null ? params : withFurtherMembers(this.unknownFields, schemas.params.shape, params);
    const heardFirst = this.surroundings.asked?.(method, Object(params));
    const reply = await peer.request(method, said, patience, (given) => {
      const answer = answerIn<ResultOf<M, K>>(method, schemas.result, given);
      heard.answer = answer;
      this.openCalls--;
      if (answer instanceof CouldNotRun) return;
      heardFirst?.(answer);
      if (answer.kind === 'answered' && !ONLY_READS.test(method))
        this.options.power?.committed(this.options.dataDir, `${Object(answer.result).decision ?? method} was answered`);
      if (answer.kind === 'answered') this.surroundings.answered(method, params, answer.result);
      arrived?.(answer);
    });
    if (heard.answer instanceof CouldNotRun) throw heard.answer;
    if (heard.answer !== undefined) return heard.answer;
    this.openCalls--;
    if (reply.kind === 'silence') {
      const soFar = reply.soFar === undefined ? '' : `: ${reply.soFar}`;
      throw new TimedOut(`no answer to ${method} in ${patience} ms${soFar}${this.lastWords()}`);
    }
    if (reply.kind === 'gone') {
      if (this.isDown) return { kind: 'crashed' };
      throw new Unanswered(`${method} was not answered: ${reply.why}${this.lastWords()}`);
    }
    const why = reply.kind === 'no message' ? reply.why : reply.kind;
    throw new CouldNotRun('adapter', `its answer to ${method} is no message: ${why}`);
  }

  /** What may happen to the lines that it is sent; undefined if it is not sent lines. */
  get lines(): LineFaults | undefined {
    return this.peer?.lines;
  }

  /** The same for a call that a working adapter answers with a result: anything else is the adapter's fault. */
  async mustAnswer<K extends keyof M & string>(
    method: K,
    params: ParamsOf<M, K>,
    arrived?: (answer: Answer<ResultOf<M, K>>) => void,
  ): Promise<ResultOf<M, K>> {
    const answer = await this.ask(method, params, arrived);
    if (answer.kind === 'answered') return answer.result;
    if (answer.kind === 'crashed')
      throw new NotReached(`it was killed while ${method} was open, and not where it should be`);
    throw new CouldNotRun('adapter', `${method} failed: ${this.reasonOf(method, answer)}`);
  }

  /** Of the user's own code, so not of a built-in target. */
  get exception(): Exception | undefined {
    return this.options.target.name.startsWith('builtin:') ? undefined : this.life?.exception;
  }

  private reasonOf(method: string, answer: Exclude<Answer<unknown>, { readonly kind: 'answered' }>): string {
    if (answer.kind !== 'error') return 'it was killed meanwhile';
    return this.exception?.method === method ? `it threw ${thrownText(this.exception)}` : answer.message;
  }

  private lastWords(): string {
    const [last] = (this.life?.log() ?? '').trim().split('\n').slice(-1);
    return last === undefined || last === '' ? '' : `; its log ends with: ${excerpt(last)}`;
  }
}

function withMore(further: Further, method: string, served: Served): Served {
  if (served.kind !== 'result' || !isHarnessMethod(method)) return served;
  return { ...served, result: withFurtherMembers(further, HARNESS_METHODS[method].result.shape, served.result) };
}

/** An answer as the contract reads it. */
function answerIn<Result>(method: string, schema: z.ZodType<object>, reply: Arrived): Answer<Result> | CouldNotRun {
  if (reply.kind === 'error') {
    const { code, message, data } = reply.error;
    return { kind: 'error', definite: isDefinite(reply.error), code, reasonCode: data?.reasonCode, message };
  }
  const read = readMessage<unknown>(schema, reply.result);
  if (read.success) return { kind: 'answered', result: read.data as Result };
  const [issue] = read.error.issues;
  const where = issue?.path.join('.') ?? '';
  return new CouldNotRun('adapter', `its answer to ${method} is not the contract's at "${where}": ${issue?.message}`);
}
