/**
 * Tracks what a sink has promised, and when the reservation timer of each promise is due. The harness cannot see a timer fire inside the sink, so
 * `trace-writer.ts` records the event `timer.fired` from these deadlines.
 */
import type { IssuedChild } from '../harness/simulated/issuer.ts';

interface Promised {
  readonly handleId: string;
  /** When the reservation timer is due, in ms of the trial's clock. */
  readonly deadline: number;
  /** A promise is `overdue` once its timer has been recorded, and `ended` once its reservation has ended, with or without a post. */
  phase: 'running' | 'overdue' | 'ended';
}

/** Owns one promise for each child. A promise begins with `make`, may be returned once by `takeDue`, and stops with `end`. */
export class Promises {
  private readonly byChild = new Map<IssuedChild, Promised>();

  /** Whether the sink has ever answered PREPARED for the child. */
  has(child: IssuedChild): boolean {
    return this.byChild.has(child);
  }

  make(child: IssuedChild, handleId: string, deadline: number): void {
    this.byChild.set(child, { handleId, deadline, phase: 'running' });
  }

  /** Whether the child has promised with another handle than this one. */
  isWithAnother(child: IssuedChild, handleId: string): boolean {
    const promised = this.byChild.get(child);
    return promised !== undefined && promised.handleId !== handleId;
  }

  /** Whether the child has a promise that has not ended. */
  isOpen(child: IssuedChild): boolean {
    const promised = this.byChild.get(child);
    return promised !== undefined && promised.phase !== 'ended';
  }

  end(child: IssuedChild): void {
    const promised = this.byChild.get(child);
    if (promised !== undefined) promised.phase = 'ended';
  }

  /** Returns the children whose timer is due by `now`. Each child is returned only once. */
  takeDue(now: number): readonly IssuedChild[] {
    const due = [...this.byChild].filter(([, { phase, deadline }]) => phase === 'running' && deadline <= now);
    for (const [, promised] of due) promised.phase = 'overdue';
    return due.map(([child]) => child);
  }
}
