/** The sink's view of the decision log. An answer that cannot be trusted counts as no answer (CEF-TIM-07). */
import { Refusal, type TargetHost } from '../../../process/targets/in-process.ts';
import { ask, SINK_ID } from './answers.ts';
import type { Journal } from './journal.ts';
import { Part } from './part.ts';

export type Heard = 'EMPTY' | 'COMMIT' | 'ABORT' | 'unreachable';

export interface Register {
  readonly compositeId: string;
  readonly compositeDigest: string;
}

export interface LogAnswer {
  readonly outcome?: string;
  readonly value: string;
  readonly retiredValue?: 'COMMIT' | 'ABORT';
  readonly registerId: string;
}

export class LogClient extends Part<{ readonly host: TargetHost; readonly journal: Journal }> {
  async read(register: Register): Promise<Heard> {
    const { compositeId, compositeDigest } = register;
    const asking = ask<LogAnswer>(this.sink.host, 'log.read', { compositeId, compositeDigest });
    return asking.then((answer) => this.valueIn(register, answer));
  }

  /** Returns the decision that stands afterwards: COMMIT if the coordinator was first (CEF-TIM-06). */
  async writeAbort(register: Register): Promise<Heard> {
    const { compositeId, compositeDigest } = register;
    const params = { compositeId, compositeDigest, value: 'ABORT', writer: SINK_ID };
    return this.valueAfterCas(register, await ask(this.sink.host, 'log.cas', params));
  }

  valueIn(register: Register, answer: LogAnswer | Refusal): Heard {
    if (answer instanceof Refusal || !this.isSameRegister(register, answer.registerId)) return 'unreachable';
    const { value, retiredValue } = answer;
    if (value === 'RETIRED') return retiredValue ?? 'unreachable';
    return value === 'EMPTY' || value === 'COMMIT' || value === 'ABORT' ? value : 'unreachable';
  }

  /** A register that is still EMPTY after a write has not answered the question. */
  valueAfterCas(register: Register, answer: LogAnswer | Refusal): Heard {
    if (answer instanceof Refusal || (answer.outcome !== 'won' && answer.outcome !== 'refused')) return 'unreachable';
    const value = this.valueIn(register, answer);
    return value === 'EMPTY' ? 'unreachable' : value;
  }

  /** Another register than the one that answered first is another log, also after a crash. */
  isSameRegister({ compositeId, compositeDigest }: Register, registerId: string): boolean {
    const key = `${compositeId}\n${compositeDigest}`;
    if (!this.sink.journal.registers.has(key)) {
      this.sink.journal.registers.set(key, registerId);
      this.sink.journal.save();
    }
    return this.sink.journal.registers.get(key) === registerId;
  }
}
