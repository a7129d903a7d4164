/** What a sink has promised, and when the reservation timer of each promise is due. */
import type { IssuedChild } from '../../harness/played/issuer.ts';

interface Promised {
  readonly handleId: string;
  /** ms of the trial. */
  readonly deadline: number;
  fired: boolean;
  open: boolean;
}

export class Promises {
  private readonly of = new Map<IssuedChild, Promised>();

  has(child: IssuedChild): boolean {
    return this.of.has(child);
  }

  make(child: IssuedChild, handleId: string, deadline: number): void {
    this.of.set(child, { handleId, deadline, fired: false, open: true });
  }

  /** It has promised, and with another handle than this one. */
  isWithAnother(child: IssuedChild, handleId: string): boolean {
    const promised = this.of.get(child);
    return promised !== undefined && promised.handleId !== handleId;
  }

  /** Neither posted nor dropped. */
  isOpen(child: IssuedChild): boolean {
    return this.of.get(child)?.open === true;
  }

  end(child: IssuedChild): void {
    const promised = this.of.get(child);
    if (promised !== undefined) promised.open = false;
  }

  /** Whose timer fires now; each once. */
  due(now: number): readonly IssuedChild[] {
    const due = [...this.of].filter(([, { deadline, fired, open }]) => open && !fired && deadline <= now);
    for (const [, promised] of due) promised.fired = true;
    return due.map(([child]) => child);
  }
}
