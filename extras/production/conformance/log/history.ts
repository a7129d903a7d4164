/** What parties asked a log and what they learned, with the order in which the questions and answers passed the harness. */
import type { Decision } from '../../../../model/names.ts';

interface Timed {
  /** Of the register. */
  readonly register: string;
  readonly party: string;
  /** Before the question was sent. */
  readonly begun: number;
  /** After the answer had arrived; `Infinity` if none did, because the question may still take effect. */
  readonly ended: number;
}

export interface Read extends Timed {
  readonly kind: 'read';
  /** `unknown`: there was no answer, so it shows nothing. */
  readonly answer: 'EMPTY' | Decision | 'unknown';
}

export interface Write extends Timed {
  readonly kind: 'write';
  readonly value: Decision;
  /** A decision: refused, because the register holds it. `refused`: without a word of what it holds. */
  readonly answer: 'won' | Decision | 'refused' | 'unknown';
}

/** A write that certainly did not happen is no operation. */
export type Operation = Read | Write;
