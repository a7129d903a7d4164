/**
 * Defines the operations of a log's history: each read or write of a party, with its answer. trial.ts records them, and judge-history.ts checks them. `begun`
 * and `ended` are ticks of one counter, so they only give an order.
 */
import type { Decision } from '../../../../model/names.ts';

interface Timed {
  /** The composite's id, a line break, and its digest. */
  readonly register: string;
  readonly party: string;
  /** This tick was taken before the request was sent. */
  readonly begun: number;
  /** This tick was taken after the response had arrived. It is `Infinity` without a clear response, because the request may still take effect. */
  readonly ended: number;
}

export interface Read extends Timed {
  readonly kind: 'read';
  /** `unknown` means that there was no answer, so the read shows nothing. */
  readonly answer: 'EMPTY' | Decision | 'unknown';
}

export interface Write extends Timed {
  readonly kind: 'write';
  readonly value: Decision;
  /** A decision means that the write was refused, because the register holds that. `refused` means that the log did not say what it holds. */
  readonly answer: 'won' | Decision | 'refused' | 'unknown';
}

/** A write that certainly did not happen is left out of the history. */
export type LogOperation = Read | Write;
