/**
 * Starts, kills and restarts the processes of a system file: stores, log, sinks, coordinator and probes. A process is given only addresses of the harness, so
 * every call between two of them arrives in `serve`, and every request to a store at a `StoreLink`. Both pass it to the `listener`, which is the running
 * schedule and may inject a fault. Several schedules may use one deployment in turn.
 *
 * A `HarnessServer` is the HTTP server at which the calls of one process arrive. Its URL `log` is for the decision log, and `world` for all other calls. A
 * member's `lastWords` is a line of its output, for an error message.
 */

import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import * as z from 'zod';
import { ProbeProcess } from '../../../../conformance/harness/process/probe-process.ts';
import { CannotStart } from '../../../../conformance/harness/process/targets/target.ts';
import { HarnessServer } from '../../../../conformance/harness/process/wire/harness-server.ts';
import { type Algorithm, agreedAlgorithm, NAMED_KEYS } from '../../../../conformance/harness/simulated/keys.ts';
import type { TrialOptions } from '../../../../conformance/harness/trial.ts';
import { sleep, wallTime } from '../../../../conformance/io/clock.ts';
import { CouldNotRun } from '../../../../conformance/io/could-not-run.ts';
import { filledCommand } from '../../../../conformance/io/launch/filled-command.ts';
import { killLeftoverProcesses } from '../../../../conformance/io/launch/process.ts';
import { shellWord, withExecIfPossible } from '../../../../conformance/io/launch/shell.ts';
import { PROTOCOL_VERSION } from '../../../../conformance/kit/contract/contract.ts';
import { ERROR_CODES } from '../../../../conformance/kit/contract/errors.ts';
import { PROBE_METHODS } from '../../../../conformance/kit/contract/probe-methods.ts';
import { idSchema } from '../../../../model/composite/handle-format.ts';
import { excerpt } from '../../../../model/excerpt.ts';
import { nearestNameAdvice } from '../../../../model/nearest-name.ts';
import { errorResponse, type RpcAnswer, type RpcFields, request } from './calls.ts';
import { environmentOf, PLACEHOLDER, type SinkEntry, type SystemFile, storesIn } from './file.ts';
import { Member } from './member.ts';
import { withBuiltin } from './programs.ts';
import { type StoreKill, StoreLink } from './store-link.ts';
import { systemOf } from './target.ts';

/** A process may refuse to start while something of the killed one is left, or while its store recovers. */
const RESTARTS = { tries: 10, pauseMs: 200 } as const;

const introductionSchema = z.object({
  sinkId: idSchema,
  capabilities: z.looseObject({
    signatures: z.array(z.string()).optional(),
    ttl: z.object({ minMs: z.number(), maxMs: z.number() }).optional(),
  }),
});

interface Probe {
  readonly reader: ProbeProcess<typeof PROBE_METHODS>;
  readonly settleMs: number;
}

export interface Sink extends SinkEntry, Probe {
  readonly name: string;
  readonly sinkId: string;
  readonly algorithm: Algorithm;
  readonly maxTtlMs: number;
  readonly trustsCertificates: boolean;
}

export interface Listener {
  /** Returns undefined if the call is about no composite of the schedule. The call is then passed on without faults. */
  called(from: Member, to: Member, method: string, params: RpcFields): Promise<RpcAnswer> | undefined;
  storeCalled(user: string, store: Member, call: string): StoreKill | undefined;
  warn(what: string): void;
}

/** Adds the name of the sink to the failure of its probe. */
export function probeFailureOf(sink: string, error: Error): CouldNotRun {
  const { fault, culprit } = error instanceof CouldNotRun ? error : ({ fault: 'harness', culprit: undefined } as const);
  return new CouldNotRun(fault, `${sink}: ${error.message}`, { ...culprit, step: `probe of ${sink}` });
}

export class Deployment {
  readonly file: SystemFile;
  readonly members = new Map<string, Member>();
  sinks: readonly Sink[] = [];
  listener: Listener | undefined;
  lastAsked: string | undefined;
  /** The step at which the start has failed. */
  failedStep: string | undefined;
  schedulesRun = 0;
  /** The texts of `calls` that have come in a request, each after the name of its store. */
  readonly storeCalls = new Set<string>();
  private readonly options: TrialOptions;
  private readonly folder: string;
  private readonly dataDir: string;
  private readonly servers = new Map<string, HarnessServer>();
  private readonly opened: { close(): void }[] = [];
  private readonly probes: Sink['reader'][] = [];
  private isOver = false;

  constructor(options: TrialOptions) {
    ({ file: this.file, folder: this.folder } = systemOf(options.target));
    this.options = options;
    this.dataDir = options.dataDir();
  }

  member(name: string): Member {
    const found = this.members.get(name);
    if (found === undefined) throw new CouldNotRun('harness', `the system has no ${name}`);
    return found;
  }

  async start(): Promise<void> {
    const { stores, log, coordinator, sinks } = this.file;
    /** The processes start concurrently, so `finality doctor` is told the step that fails first. */
    const during = <T>(step: string, work: Promise<T>): Promise<T> =>
      work.catch((error: unknown) => {
        this.failedStep ??= step;
        throw error;
      });
    const started = async (name: string, run: string, ready?: string) =>
      during(`start of ${name}`, this.launch(await this.add(name, run, ready)));
    await Promise.all(Object.entries(stores).map(([name, { run, ready }]) => started(name, run, ready)));
    [this.sinks] = await Promise.all([
      Promise.all(
        Object.entries(sinks).map(async ([name, entry]) => {
          const introduction = await started(name, entry.run);
          const sink = await during(`initialize of ${name}`, this.checkSinkCapabilities(name, entry, introduction));
          return { ...sink, ...(await during(`probe of ${name}`, this.startProbe(name, entry.probe))) };
        }),
      ),
      started('log', log.run),
      started('coordinator', coordinator.run),
    ]);
  }

  kill(member: Member): void {
    member.kill();
    this.servers.get(member.name)?.breakConnections();
  }

  async restart(member: Member): Promise<void> {
    const stores = [...this.members.values()].filter(({ options }) => options.isStore && !member.options.isStore);
    for (let tries = 1; !this.isOver; tries++) {
      while (!this.isOver && stores.some(({ state }) => state !== 'up')) await sleep(RESTARTS.pauseMs / 4);
      try {
        return void (await this.launch(member));
      } catch (error) {
        /** A process that hangs in its start has had its time, and is not tried again. */
        if (tries === RESTARTS.tries || (error instanceof CannotStart && member.state === 'starting')) throw error;
        this.kill(member);
        await sleep(RESTARTS.pauseMs);
      }
    }
  }

  /** Sends a call of the harness, or one that the harness relays. A failure is returned as an error response. */
  async send(to: Member, method: string, params: object): Promise<RpcAnswer> {
    if (to.state !== 'up') return errorResponse(ERROR_CODES.definite, `${to.name} is not reachable`);
    const answer = await request(to, method, params, this.options.responseTimeoutMs);
    return to.name === 'log' ? forCaller(answer, Object(params).value) : answer;
  }

  /** Sends a call that must succeed, and throws otherwise. */
  async callOrThrow(to: Member, method: string, params: object): Promise<RpcFields> {
    const step = `${method} of ${to.name}`;
    this.lastAsked = step;
    const answer = await request(to, method, params, this.options.responseTimeoutMs);
    if (answer.kind === 'result') return answer.result;
    const saw = `${to.name} fails at ${method}: ${excerpt(answer.error.message)}${to.lastWords}`;
    throw new CouldNotRun('target', saw, { step });
  }

  /** The output of all processes, without the address that one prints when it listens, which would often be the last line. */
  get output(): string {
    const lines = ({ name, output }: Member) =>
      output.split('\n').flatMap((line) => (/^(http:\/\/[\d.:]+)?$/.test(line) ? [] : `${name}: ${line}\n`));
    return [...this.members.values()].flatMap(lines).join('');
  }

  async end(): Promise<void> {
    this.isOver = true;
    const ended = (isStore: boolean) =>
      [...this.members.values()].flatMap((each) => (each.options.isStore === isStore ? each.end() : []));
    await Promise.all([...ended(false), ...this.probes.map((probe) => probe.end())]);
    for (const each of this.opened) each.close();
    await Promise.all(ended(true));
    killLeftoverProcesses(this.dataDir);
  }

  /** Registers a server to close at the end. A start goes on for a while after the run was interrupted, and must leave nothing behind. */
  private closeAtEnd(opened: { close(): void }): void {
    this.opened.push(opened);
    if (this.isOver) opened.close();
  }

  private async add(name: string, run: string, ready: string | undefined): Promise<Member> {
    const { folder, file } = this;
    const isStore = Object.hasOwn(file.stores, name);
    const dataDir = join(this.dataDir, name);
    mkdirSync(dataDir, { recursive: true });
    const server = isStore
      ? undefined
      : new HarnessServer((method, params) => this.serve(name, method, Object(params)));
    if (server !== undefined) {
      await server.open();
      this.closeAtEnd(server);
      this.servers.set(name, server);
    }
    const urls = { 'log.url': server?.urls.log, 'world.url': server?.urls.world };
    const values = { ...urls, data: dataDir, ...(await this.openStoreLinks(run, name)) };
    if (this.isOver) throw new CannotStart('the run is over');
    const command = (port: number) => filled(run, { ...values, port });
    const member = new Member({
      name,
      isStore,
      folder,
      dataDir,
      env: environmentOf(file),
      startMs: file.limits.startMs,
      ready,
      command,
    });
    this.members.set(name, member);
    return member;
  }

  /**
   * Opens a link to each store that the command names, and returns the ports by placeholder. `user` names the process, and is absent for a probe, which meets
   * no fault.
   */
  private async openStoreLinks(command: string, user?: string): Promise<RpcFields> {
    const ports: Record<string, number> = {};
    for (const name of storesIn(this.file, command)) {
      const store = this.member(name);
      const link = new StoreLink(store, this.file.stores[name]?.calls ?? [], (call) => {
        if (user === undefined) return undefined;
        this.storeCalls.add(`${name} ${call}`);
        return this.listener?.storeCalled(user, store, call);
      });
      ports[`${name}.port`] = (await link.open()).port;
      this.closeAtEnd(link);
    }
    return ports;
  }

  /** Starts the process, and resolves with its response to `initialize`. */
  private async launch(member: Member): Promise<RpcFields> {
    const { name, options, incarnation } = member;
    const server = this.servers.get(name);
    member.state = 'starting';
    server?.startResponding();
    await member.start();
    const role = Object.hasOwn(this.file.sinks, name) ? 'sink' : name;
    const introduction =
      server === undefined
        ? {}
        : await this.callOrThrow(member, 'initialize', {
            protocolVersion: PROTOCOL_VERSION,
            protocolVersions: [PROTOCOL_VERSION],
            role,
            harness: { name: 'composite-finality', version: this.options.version },
            now: wallTime(),
            dataDir: options.dataDir,
            log: { url: server.urls.log },
            world: { url: server.urls.world },
            keys: NAMED_KEYS,
          });
    if (member.incarnation !== incarnation)
      throw new CannotStart(`${name} ${member.exit ?? 'was killed'}${member.lastWords}`);
    member.state = 'up';
    return introduction;
  }

  private async checkSinkCapabilities(
    name: string,
    entry: SinkEntry,
    introduction: RpcFields,
  ): Promise<Omit<Sink, keyof Probe>> {
    const read = introductionSchema.safeParse(introduction);
    const [issue] = read.error?.issues ?? [];
    if (!read.success)
      throw new CannotStart(
        `the answer of ${name} to initialize is wrong at "${issue?.path.join('.')}": ${issue?.message}`,
      );
    const { sinkId, capabilities } = read.data;
    const { minMs = 0, maxMs = Number.POSITIVE_INFINITY } = capabilities.ttl ?? {};
    const { ttlMs } = this.file.limits;
    const algorithm = agreedAlgorithm(capabilities.signatures);
    const refusal = (why: string) => new CannotStart(`${name} cannot be part of a system: ${why}`);
    if (capabilities.prepare !== true) throw refusal('it lacks the capability prepare');
    if (capabilities.virtualClock === true) throw refusal('it claims virtualClock, and a system runs in real time');
    if (capabilities.world === true) throw refusal('it claims world, and a system has no mock provider');
    if (algorithm === undefined) throw refusal('it verifies neither HS256 nor Ed25519');
    if (ttlMs < minMs || ttlMs > maxMs) throw refusal(`set limits.ttlMs to a value from ${minMs} to ${maxMs}`);
    const trustsCertificates = capabilities.decisionTrust === 'certificate';
    return { ...entry, name, sinkId, algorithm, maxTtlMs: maxMs, trustsCertificates };
  }

  /** Starts the probe of a sink. Its first response includes its start, so it gets the time limit of a start. */
  private async startProbe(name: string, probe: string): Promise<Probe> {
    const { dataDir } = this.member(name).options;
    const command = withExecIfPossible(filled(probe, { data: dataDir, ...(await this.openStoreLinks(probe)) }));
    if (this.isOver) throw new CannotStart('the run is over');
    const inFolder = `cd ${shellWord(this.folder)} || exit 126; ${command}`;
    const responseTimeoutMs = Math.max(this.options.responseTimeoutMs, this.file.limits.startMs);
    const reader = await ProbeProcess.start(
      PROBE_METHODS,
      inFolder,
      dataDir,
      responseTimeoutMs,
      environmentOf(this.file),
    );
    this.probes.push(reader);
    const { settleMs } = await reader.ask('probe.describe', {}).catch((error: Error) => {
      throw probeFailureOf(name, error);
    });
    return { reader, settleMs };
  }

  /** Handles a call from the process `name`. The harness itself acts as the operator, and as a PED that revokes nothing. It relays all other calls. */
  private async serve(name: string, method: string, given: RpcFields): Promise<RpcAnswer> {
    if (method === 'alert') return { kind: 'result', result: {} };
    if (method === 'ped.check') return { kind: 'result', result: { current: true } };
    /** The stores are sandboxes, whose settings do not matter. */
    if (method === 'log.settings') return { kind: 'result', result: { settings: [] } };
    const { childId } = given;
    const isToLog = method === 'log.read' || method === 'log.cas';
    const isToSink =
      method.startsWith('sink.') && name === 'coordinator' && Object.hasOwn(this.file.sinks, String(childId));
    if (!isToLog && !isToSink) {
      const child = excerpt(String(childId));
      const isForChild = method.startsWith('sink.') && name === 'coordinator';
      const what = isForChild
        ? ` for the child "${child}" (${nearestNameAdvice(child, Object.keys(this.file.sinks))})`
        : '';
      this.listener?.warn(`${name} calls ${method.slice(0, 64)}${what}, which no process of the system answers`);
      return errorResponse(ERROR_CODES.methodNotFound, 'there is no such method or child');
    }
    const to = this.members.get(isToLog ? 'log' : String(childId));
    if (to === undefined) return errorResponse(ERROR_CODES.definite, 'the system is starting');
    const params = method === 'log.cas' ? { ...given, role: name === 'coordinator' ? name : 'child' } : given;
    return this.listener?.called(this.member(name), to, method, params) ?? this.send(to, method, params);
  }
}

/** Completes a response of the log. The log's own contract lets it leave out `registerId` and the value after a write, but those of its callers do not. */
function forCaller(answer: RpcAnswer, written: unknown): RpcAnswer {
  if (answer.kind === 'error') return answer;
  const { outcome, value } = answer.result;
  if (outcome === 'refused' && value === undefined) return errorResponse(ERROR_CODES.refusedWithoutValue, 'refused');
  return {
    kind: 'result',
    result: { registerId: 'log', ...(outcome === 'won' && { value: written }), ...answer.result },
  };
}

const filled = (command: string, values: RpcFields): string =>
  filledCommand(withBuiltin(command), PLACEHOLDER, (name) => values[name]);
