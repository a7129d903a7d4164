/**
 * The decision log that the harness simulates: a write-once register for each pair of a composite's id and digest (the clause CEF-LOG-01). `register` finds or
 * creates one, which begins EMPTY, and `cas` writes COMMIT or ABORT to it.
 */
import type { Decision } from '../../../model/names.ts';

export interface Register {
  readonly id: string;
  value: 'EMPTY' | Decision;
  writer: string | undefined;
}

export class DecisionLog {
  /** The registers by the composite's id, and then by its digest. */
  private readonly registers = new Map<string, Map<string, Register>>();
  private made = 0;

  register(compositeId: string, compositeDigest: string): Register {
    const all = this.registers.get(compositeId) ?? new Map<string, Register>();
    const known = all.get(compositeDigest);
    if (known !== undefined) return known;
    const made: Register = { id: `register-${++this.made}`, value: 'EMPTY', writer: undefined };
    this.registers.set(compositeId, all.set(compositeDigest, made));
    return made;
  }

  /** Compare-and-swap: only the first write wins. Every later one is refused, even a retry by the winner. */
  cas(register: Register, value: Decision, writer: string): 'won' | 'refused' {
    if (register.value !== 'EMPTY') return 'refused';
    register.value = value;
    register.writer = writer;
    return 'won';
  }
}
