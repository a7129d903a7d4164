/**
 * The sink's client of the decision log. It turns each response into a `LogValue`. An error, and a response that cannot be trusted, both become
 * `unreachable` (CEF-TIM-07). It also limits the number of open calls.
 */

import { isObject } from '../../io/values.ts';
import { type Held, type Register, valueInLogResponse } from '../contract/decision-log.ts';
import { ERROR_CODES } from '../contract/errors.ts';
import { Slots } from '../slots.ts';
import type { KitClock } from './clock.ts';
import { type KitJournal, registerKey } from './journal.ts';
import type { KitDependencies } from './options.ts';
import { KitPart } from './part.ts';

export type LogValue = 'EMPTY' | 'COMMIT' | 'ABORT' | 'unreachable';

/** A response of the log, of which no field has been checked yet. */
export interface LogAnswer {
  readonly outcome?: unknown;
  readonly value?: unknown;
  readonly retiredValue?: unknown;
  readonly registerId?: unknown;
}

/** Each promise that is due asks the log, so without this limit thousands could do so at once after a pause. */
export const MAX_OPEN_CALLS = 64;
/** A call that fails within this share of the timeout, as on a broken connection, keeps nobody waiting for long. */
const QUICK_SHARE = 0.1;

export class LogClient extends KitPart<{
  readonly outside: KitDependencies;
  readonly journal: KitJournal;
  readonly clock: KitClock;
}> {
  private readonly slots = new Slots(MAX_OPEN_CALLS);
  /** Counts the calls that have got a response. */
  private answers = 0;
  /** Whether the last call about a composite has brought no answer that could be used. */
  hasFailed = false;

  async read(register: Register): Promise<LogValue> {
    const { compositeId, compositeDigest } = register;
    return this.noteFailure(this.valueIn(register, await this.ask('log.read', { compositeId, compositeDigest })));
  }

  /** Tries to write ABORT. Returns the decision that the log holds afterwards, which is COMMIT if the coordinator was first (CEF-TIM-06). */
  async writeAbort(register: Register): Promise<LogValue> {
    const { compositeId, compositeDigest } = register;
    const params = { compositeId, compositeDigest, value: 'ABORT', writer: this.sink.outside.sinkId };
    return this.noteFailure(this.valueAfterCas(register, await this.ask('log.cas', params)));
  }

  /** Reads a register without checking or recording the log's identity. Returns undefined if the response cannot be used. */
  async readAnyRegister(register: Register): Promise<{ value: Held['value']; registerId: string } | undefined> {
    const answer = await this.ask('log.read', register);
    if (answer instanceof Error || typeof answer.registerId !== 'string') return undefined;
    const value = valueInLogResponse(answer);
    return value && { value, registerId: answer.registerId };
  }

  /** Writes ABORT in the same way. Returns undefined if the outcome is unknown. */
  async abortAnyRegister(register: Register): Promise<'won' | 'refused' | undefined> {
    const params = { ...register, value: 'ABORT', writer: this.sink.outside.sinkId };
    const answer = await this.ask('log.cas', params);
    const fields: Readonly<Record<string, unknown>> = isObject(answer) ? answer : {};
    const { outcome, code } = fields;
    if (outcome === 'won') return 'won';
    if (outcome !== 'refused' && code !== ERROR_CODES.refusedWithoutValue) return undefined;
    /** A refusal that leaves the register EMPTY says nothing about another writer. */
    return (await this.readAnyRegister(register))?.value === 'ABORT' ? 'refused' : undefined;
  }

  private noteFailure(logValue: LogValue): LogValue {
    this.hasFailed = logValue === 'unreachable';
    return logValue;
  }

  valueIn(register: Register, answer: LogAnswer | Error): LogValue {
    if (answer instanceof Error) return 'unreachable';
    if (this.isSameRegister(register, answer.registerId))
      return valueInLogResponse(answer) ?? this.distrust(register, 'its value is none of EMPTY, COMMIT and ABORT');
    return typeof answer.registerId === 'string'
      ? this.distrust(register, 'its registerId has changed, so the log was emptied or replaced')
      : this.distrust(register, 'it has no registerId: a text that changes if the log ever loses its data');
  }

  private distrust({ compositeId }: Register, why: string): 'unreachable' {
    this.sink.outside.warn('an answer of the log cannot be used', new Error(why), { compositeId });
    return 'unreachable';
  }

  /** Reads the response to a write. A register cannot be EMPTY after a write, so such a response counts as `unreachable`. */
  valueAfterCas(register: Register, answer: LogAnswer | Error): LogValue {
    if (answer instanceof Error) return 'unreachable';
    if (answer.outcome !== 'won' && answer.outcome !== 'refused')
      return this.distrust(register, 'its outcome is neither won nor refused');
    const value = this.valueIn(register, answer);
    return value === 'EMPTY' ? 'unreachable' : value;
  }

  /**
   * Records the first `registerId` that the log gives for a register, and returns whether this one is the same. Another id means another log, also
   * after a crash. Only a log that the user has passed as an object may change from the empty id to a real one.
   */
  isSameRegister(register: Register, registerId: unknown): boolean {
    const { registers } = this.sink.journal;
    if (typeof registerId !== 'string') return false;
    const first = registers.get(registerKey(register));
    if (first === undefined || (first === '' && registerId !== '' && this.sink.outside.isLogAnObject))
      registers.set(registerKey(register), registerId);
    return registers.get(registerKey(register)) === registerId;
  }

  /** Returns the identity of the log that has responded first for the register, or undefined if that log gave none. */
  identityOf(register: Register): string | undefined {
    return this.sink.journal.registers.get(registerKey(register)) || undefined;
  }

  /** Calls the log. An error is returned and not thrown, since it is a normal outcome. */
  private async ask(method: string, params: Register): Promise<LogAnswer | Error> {
    const { outside, clock } = this.sink;
    if (!this.slots.tryTake() && !(await this.slots.wait())) return new Error('the log is silent');
    const [answersBefore, began] = [this.answers, clock.now()];
    try {
      const answer = await outside.withTimeout(outside.askLog(method, params));
      this.answers++;
      return isObject(answer) ? answer : {};
    } catch (error) {
      const wasQuick = clock.now() - began < (outside.timeoutMs ?? 0) * QUICK_SHARE;
      // If the log has responded to no call during this slow one, the waiting calls would only fail too, and much later.
      if (!wasQuick && this.answers === answersBefore) this.slots.turnAwayWaiting();
      outside.warn(`${method} failed`, error, { compositeId: params.compositeId });
      return error instanceof Error ? error : new Error(String(error));
    } finally {
      this.slots.free();
    }
  }
}
