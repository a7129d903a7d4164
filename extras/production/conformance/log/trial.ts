/**
 * Holds the state of one case against a decision log. A case calls `read` and `write` in the name of several parties, and may `crash` the log meanwhile. Each
 * operation goes into the `history`, which judge-history.ts checks, and into the trace for the report. `incarnations` starts, calls and kills the target
 * (`killAtOnce`). `options.power` exists only under `--power-loss`, and simulates what a power cut leaves on the disk.
 */

import { AdapterTrial } from '../../../../conformance/harness/adapter-trial.ts';
import type { Server } from '../../../../conformance/harness/process/targets/target.ts';
import type { ObservationScope } from '../../../../conformance/harness/runner/recorder.ts';
import type { Identity, TrialOptions } from '../../../../conformance/harness/trial.ts';
import { preciseTime, sleep, within } from '../../../../conformance/io/clock.ts';
import { CouldNotRun } from '../../../../conformance/io/could-not-run.ts';
import type { ParamsOf, ResultOf, RpcOutcome } from '../../../../conformance/kit/contract/contract.ts';
import type { Register, Writer } from '../../../../conformance/kit/contract/decision-log.ts';
import type { Decision } from '../../../../model/names.ts';
import type { ScheduleStep } from '../../../../properties/results/result.ts';
import { observedRead, observedWrite, readAnswer, writeAnswer } from './answers.ts';
import { LOG_METHODS, type LogMethods } from './contract/methods.ts';
import type { LogOperation, Read, Write } from './history.ts';
import { LOG_TRACE_FORMAT } from './trace-format.ts';

/** A party waits this long for a response during a fault. */
const TIMEOUT_DURING_FAULT_MS = 2_500;
/** A store gets this long to recover after a crash. */
const RECOVERY_MS = 60_000;
const POLL_MS = 50;

export class LogTrial extends AdapterTrial<LogMethods> {
  readonly incarnations = this.connect({ role: 'log', versions: ['0.1'], methods: LOG_METHODS });
  readonly history: LogOperation[] = [];
  /** The errors that the log returned while there was no fault. */
  readonly errors: string[] = [];
  /** For each operation, the index of its response in the trace. */
  readonly responseIndexOf = new Map<LogOperation, number>();
  private readonly registers = new Map<string, Register>();
  private readonly startTime = preciseTime();
  private ticks = 0;
  private isDuringFault = false;
  private isServerDown = false;
  /** True if the log has not come back after a crash, so that nobody waits for it again. */
  private isGivenUp = false;

  constructor(options: TrialOptions) {
    super(options, { properties: [], traceFormat: LOG_TRACE_FORMAT });
  }

  get identity(): Identity {
    const { log, logId } = this.incarnations.introduction;
    return { name: log.name, version: log.version, sinkId: logId };
  }

  /** Marks a server's files as durable, since in real use it has made its tables long before the decisions that are tested. */
  override async start(): Promise<ResultOf<LogMethods, 'initialize'>> {
    const introduction = await super.start();
    if (this.server !== undefined) this.options.power?.markDurable(this.server.dataDir);
    return introduction;
  }

  /** The folder that holds the log's decisions, as far as the harness knows. */
  get storeFolder(): string {
    return this.server?.dataDir ?? this.dataDir;
  }

  /** Shows only the register with the first violation, since a case may have many. */
  override schedule(): readonly ScheduleStep[] {
    const { trace, violations } = this.recorder;
    const about = violations[0]?.composite ?? trace[0]?.composite;
    return super.schedule(trace.filter(({ composite }) => composite === about));
  }

  now(): number {
    return Math.round(preciseTime() - this.startTime);
  }

  // ---- what parties ask ---------------------------------------------------------------------------------------------

  /** Returns an empty register that no other case or run has used. `variant` overrides its id or digest. */
  newRegister(variant: Partial<Register> = {}): Register {
    const count = this.registers.size + 1;
    const made = {
      compositeId: `${this.name}.composite-${count}`,
      compositeDigest: `sha256:${String(count).padStart(64, '0')}`,
      ...variant,
    };
    this.registers.set(registerName(made), made);
    return made;
  }

  async write(writer: Writer, register: Register, value: Decision): Promise<Write['answer'] | 'failed'> {
    const about = aboutOf(writer, register);
    this.recorder.record(this.now(), writer.role, about, { type: 'log.invoked', operation: 'cas', value });
    const begun = ++this.ticks;
    const { response, ended } = await this.ask('log.cas', {
      ...register,
      value,
      writer: writer.name,
      role: writer.role,
    });
    const answer = writeAnswer(response);
    this.recorder.record(this.now(), writer.role, about, observedWrite(value, answer));
    if (answer === 'failed') return answer;
    if (answer !== 'unknown')
      this.options.power?.noteCommitment(this.storeFolder, `the write of ${value} was answered`);
    const timed = {
      register: registerName(register),
      party: writer.name,
      begun,
      ended: answer === 'unknown' ? Number.POSITIVE_INFINITY : ended,
    };
    this.keep({ ...timed, kind: 'write', value, answer });
    return answer;
  }

  async read(
    reader: Writer,
    register: Register,
  ): Promise<{ readonly answer: Read['answer']; readonly writer?: string | undefined }> {
    const about = aboutOf(reader, register);
    this.recorder.record(this.now(), reader.role, about, { type: 'log.invoked', operation: 'read' });
    const begun = ++this.ticks;
    const { response, ended } = await this.ask('log.read', register);
    const answer = readAnswer(response);
    this.recorder.record(this.now(), reader.role, about, observedRead(answer));
    const timed = {
      register: registerName(register),
      party: reader.name,
      begun,
      ended: answer === 'unknown' ? Number.POSITIVE_INFINITY : ended,
    };
    this.keep({ ...timed, kind: 'read', answer });
    return { answer, writer: response?.kind === 'answered' ? response.result.writer : undefined };
  }

  private keep(operation: LogOperation): void {
    this.history.push(operation);
    this.responseIndexOf.set(operation, this.recorder.trace.length - 1);
  }

  /** Calls the log. `response` is undefined if the party has stopped waiting or the connection was lost. `ended` is the tick of its arrival. */
  async ask<K extends keyof LogMethods & string>(
    method: K,
    params: ParamsOf<LogMethods, K>,
  ): Promise<{ readonly response: RpcOutcome<ResultOf<LogMethods, K>> | undefined; readonly ended: number }> {
    const { isDuringFault } = this;
    let ended = 0;
    const asked = this.incarnations.ask(method, params, () => {
      ended = ++this.ticks;
    });
    if (isDuringFault) {
      const response = await within(
        asked.catch(() => undefined),
        TIMEOUT_DURING_FAULT_MS,
      );
      return { response, ended };
    }
    const response = await asked;
    if (response.kind === 'error' && !this.isDuringFault) this.errors.push(response.message);
    return { response, ended };
  }

  // ---- what is done to the log --------------------------------------------------------------------------------------

  get server(): Server | undefined {
    return this.options.target.server;
  }

  /** Why a crash of the log cannot be tried; null if it can. */
  override get cannotCrash(): string | null {
    const { target } = this.options;
    const { server } = this;
    if (server !== undefined) return server.cannotCrash;
    if (target.cannotCrash !== null) return target.cannotCrash;
    return this.capabilities.keepsInFolder === true || target.name.startsWith('http')
      ? null
      : 'its data is not in its own folder: give --start-cmd and --kill-cmd of the store';
  }

  /** Runs `work`, during which a call may rightly get no response, and then waits until the log responds again. */
  async duringFault<T>(work: () => Promise<T>): Promise<T> {
    this.isDuringFault = true;
    try {
      return await work();
    } finally {
      if (!this.isGivenUp) await this.waitUntilResponding();
      this.isDuringFault = false;
    }
  }

  /** Kills the log as SIGKILL does, and starts it again. Call it only within `duringFault`. */
  async crash(): Promise<void> {
    this.recordForAllRegisters('crashed');
    try {
      await this.restart();
      await this.waitUntilResponding();
    } catch (error) {
      this.isGivenUp = true;
      throw error;
    }
    this.isServerDown = false;
    this.recordForAllRegisters('restarted');
  }

  private async restart(): Promise<void> {
    if (this.server === undefined) {
      this.incarnations.killAtOnce();
      await this.incarnations.waitUntilDead();
      await this.start();
    } else {
      this.isServerDown = true;
      await this.server.kill();
      await this.options.power?.afterKill(this.server.dataDir);
      await this.server.start();
    }
  }

  private recordForAllRegisters(type: 'crashed' | 'restarted'): void {
    for (const { compositeId } of this.registers.values())
      this.recorder.record(this.now(), 'log', { compositeId }, { type });
  }

  /** Polls until a read succeeds, since a store accepts connections before it has recovered. */
  private async waitUntilResponding(): Promise<void> {
    const until = preciseTime() + RECOVERY_MS;
    const register = this.newRegister();
    for (; preciseTime() < until; await sleep(POLL_MS)) {
      if ((await this.ask('log.read', register)).response?.kind === 'answered') return;
      await this.server?.mustBeRunning();
      this.incarnations.mustBeRunning();
    }
    throw new CouldNotRun('target', `it does not answer ${RECOVERY_MS / 1000} s after it was started again`);
  }

  /** Leaves nothing in the store, and the server as it was found. */
  override async end(): Promise<void> {
    this.isDuringFault = true;
    try {
      if (this.isServerDown) await this.server?.start();
      this.server?.network?.become('open');
      if (!this.isDown) await this.ask('log.remove', { registers: [...this.registers.values()] });
    } finally {
      await super.end();
    }
  }
}

const registerName = ({ compositeId, compositeDigest }: Register): string => `${compositeId}\n${compositeDigest}`;

const aboutOf = ({ name, role }: Writer, { compositeId }: Register): ObservationScope =>
  role === 'child' ? { compositeId, childId: name } : { compositeId, party: name };
