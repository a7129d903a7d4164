/** How an operator is told. */
import type { Clock } from './clock.ts';
import type { NamedReservation, Notice } from './journal.ts';
import type { Alert, Outside } from './options.ts';
import { Part } from './part.ts';
import { keyOfChild } from './provider-key.ts';

/** It has all that is needed to find the child at the provider. */
export function alertAbout(child: NamedReservation, reasonCode: string, message: string): Notice {
  const { compositeId, childId, handleId, reservationId, reservationReference } = child;
  return {
    compositeId,
    reasonCode,
    message,
    childId,
    handleId,
    key: keyOfChild(child),
    reservationId,
    reservationReference,
  };
}

/** Tells an operator. False if that failed, so that it must be done again. */
export async function raise(outside: Outside, alert: Alert): Promise<boolean> {
  try {
    await outside.inTime(outside.alert(alert));
    return true;
  } catch (error) {
    outside.warn('an alert failed', error, { compositeId: alert.compositeId });
    return false;
  }
}

/**
 * Alerts that are due later. They wait for the turn of no child, whose hook may hang, and no child waits for them,
 * since a pager may hang. On a virtual clock there are none.
 */
export class Reminders extends Part<{ readonly outside: Outside; readonly clock: Clock }> {
  /** By name: what cancels its timer. It stays after the alert, so there is one in an incarnation. */
  private readonly pending = new Map<string, () => void>();
  private isStopped = false;

  /** Raises the alert at that time, and again until that succeeds. It does nothing if this name has one already. */
  set(name: string, time: number, alert: () => Alert): void {
    if (!this.pending.has(name)) this.arm(name, time, alert);
  }

  cancel(name: string): void {
    this.pending.get(name)?.();
    this.pending.delete(name);
  }

  stop(): void {
    this.isStopped = true;
    for (const cancel of this.pending.values()) cancel();
  }

  private arm(name: string, time: number, alert: () => Alert): void {
    const { outside, clock } = this.sink;
    if (this.isStopped || clock.source === undefined) return;
    const cancel = clock.source.at(time, async () => {
      const isTold = await raise(outside, alert());
      if (!isTold && this.pending.get(name) === cancel) this.arm(name, clock.nextRetry(), alert);
    });
    this.pending.set(name, cancel);
  }
}
