/** The sink's view of the decision log. An answer that cannot be trusted counts as no answer (CEF-TIM-07). */

import { isObject } from '../../io/values.ts';
import { type Held, type Register, valueIn } from '../contract/decision-log.ts';
import { ERROR_CODES } from '../contract/errors.ts';
import { Slots } from '../slots.ts';
import type { Clock } from './clock.ts';
import { type Journal, registerKey } from './journal.ts';
import type { Outside } from './options.ts';
import { Part } from './part.ts';

export type LogValue = 'EMPTY' | 'COMMIT' | 'ABORT' | 'unreachable';

/** A response of the log, of which no field has been checked yet. */
export interface LogAnswer {
  readonly outcome?: unknown;
  readonly value?: unknown;
  readonly retiredValue?: unknown;
  readonly registerId?: unknown;
}

/** Each due promise asks the log, so after a pause thousands may do so at once. */
export const MAX_OPEN_CALLS = 64;
/** A call that fails within this share of the timeout, as on a broken connection, keeps nobody waiting for long. */
const QUICK_SHARE = 0.1;

export class LogClient extends Part<{ readonly outside: Outside; readonly journal: Journal; readonly clock: Clock }> {
  private readonly slots = new Slots(MAX_OPEN_CALLS);
  private answers = 0;
  /** Whether the last call about a composite has brought no answer that could be used. */
  hasFailed = false;

  async read(register: Register): Promise<LogValue> {
    const { compositeId, compositeDigest } = register;
    return this.noteFailure(this.valueIn(register, await this.ask('log.read', { compositeId, compositeDigest })));
  }

  /** Returns the decision that stands afterwards: COMMIT if the coordinator was first (CEF-TIM-06). */
  async writeAbort(register: Register): Promise<LogValue> {
    const { compositeId, compositeDigest } = register;
    const params = { compositeId, compositeDigest, value: 'ABORT', writer: this.sink.outside.sinkId };
    return this.noteFailure(this.valueAfterCas(register, await this.ask('log.cas', params)));
  }

  /** Reads a register of no composite, whose log need not stay the same. Undefined if no answer can be used. */
  async readAnyRegister(register: Register): Promise<{ value: Held['value']; registerId: string } | undefined> {
    const answer = await this.ask('log.read', register);
    if (answer instanceof Error || typeof answer.registerId !== 'string') return undefined;
    const value = valueIn(answer);
    return value && { value, registerId: answer.registerId };
  }

  /** Writes ABORT to such a register. Undefined if the outcome is unknown. */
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
      return valueIn(answer) ?? this.distrust(register, 'its value is none of EMPTY, COMMIT and ABORT');
    return typeof answer.registerId === 'string'
      ? this.distrust(register, 'its registerId has changed, so the log was emptied or replaced')
      : this.distrust(register, 'it has no registerId: a text that changes if the log ever loses its data');
  }

  private distrust({ compositeId }: Register, why: string): 'unreachable' {
    this.sink.outside.warn('an answer of the log cannot be used', new Error(why), { compositeId });
    return 'unreachable';
  }

  /** A register that is still EMPTY after a write has not answered the question. */
  valueAfterCas(register: Register, answer: LogAnswer | Error): LogValue {
    if (answer instanceof Error) return 'unreachable';
    if (answer.outcome !== 'won' && answer.outcome !== 'refused')
      return this.distrust(register, 'its outcome is neither won nor refused');
    const value = this.valueIn(register, answer);
    return value === 'EMPTY' ? 'unreachable' : value;
  }

  /**
   * Records the first `registerId` that answers for a register, and returns whether this one is the same. Another one
   * is another log, also after a crash. Only a log that is given as an object may name itself after it had the empty
   * id.
   */
  isSameRegister(register: Register, registerId: unknown): boolean {
    const { registers } = this.sink.journal;
    if (typeof registerId !== 'string') return false;
    const first = registers.get(registerKey(register));
    if (first === undefined || (first === '' && registerId !== '' && this.sink.outside.isLogAnObject))
      registers.set(registerKey(register), registerId);
    return registers.get(registerKey(register)) === registerId;
  }

  /** Of the log that answered first. Undefined if that has not named itself. */
  identityOf(register: Register): string | undefined {
    return this.sink.journal.registers.get(registerKey(register)) || undefined;
  }

  /** An error is returned, not thrown: it is one of the normal answers. */
  private async ask(method: string, params: Register): Promise<LogAnswer | Error> {
    const { outside, clock } = this.sink;
    if (!this.slots.tryTake() && !(await this.slots.wait())) return new Error('the log is silent');
    const [answersBefore, began] = [this.answers, clock.now()];
    try {
      const answer = await outside.inTime(outside.askLog(method, params));
      this.answers++;
      return isObject(answer) ? answer : {};
    } catch (error) {
      const wasQuick = clock.now() - began < (outside.timeoutMs ?? 0) * QUICK_SHARE;
      /** If the log has long answered nobody, those who wait would only learn the same, and much later. */
      if (!wasQuick && this.answers === answersBefore) this.slots.turnAwayWaiting();
      outside.warn(`${method} failed`, error, { compositeId: params.compositeId });
      return error instanceof Error ? error : new Error(String(error));
    } finally {
      this.slots.free();
    }
  }
}
