/** Alerts an operator, through the callback `alert` of the sink's options. `sendAlert` alerts at once, and `Reminders` at a later time. */
import type { KitClock } from './clock.ts';
import type { ChildAlert, NamedReservation } from './journal.ts';
import type { Alert, KitDependencies } from './options.ts';
import { KitPart } from './part.ts';
import { providerKeyOfChild } from './provider-key.ts';

/** Builds an alert that has all the ids which are needed to find the child at the provider. */
export function alertAbout(child: NamedReservation, reasonCode: string, message: string): ChildAlert {
  const { compositeId, childId, handleId, reservationId, reservationReference } = child;
  return {
    compositeId,
    reasonCode,
    message,
    childId,
    handleId,
    key: providerKeyOfChild(child),
    reservationId,
    reservationReference,
  };
}

/** Sends an alert. Returns false if that has failed or timed out, so that the caller must send it again. */
export async function sendAlert(outside: KitDependencies, alert: Alert): Promise<boolean> {
  try {
    await outside.withTimeout(outside.alert(alert));
    return true;
  } catch (error) {
    outside.warn('an alert failed', error, { compositeId: alert.compositeId });
    return false;
  }
}

/**
 * Sends alerts that are due later, such as one about a post that stays unconfirmed. They take no child's lock, since a hook may hang while it holds
 * one. And no child waits for them, since a pager may hang. On a virtual clock, no reminder is set.
 */
export class Reminders extends KitPart<{ readonly outside: KitDependencies; readonly clock: KitClock }> {
  /** For each name, the function that cancels its timer. A name stays here after its alert, so it alerts only once until it is canceled. */
  private readonly pending = new Map<string, () => void>();
  private isStopped = false;

  /** Raises the alert at `time`, and again until that succeeds. It does nothing if this name has a reminder already. */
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
    // A virtual clock has no `source`.
    if (this.isStopped || clock.source === undefined) return;
    const cancel = clock.source.at(time, async () => {
      const wasSent = await sendAlert(outside, alert());
      if (!wasSent && this.pending.get(name) === cancel) this.arm(name, clock.nextRetry(), alert);
    });
    this.pending.set(name, cancel);
  }
}
