/**
 * Handles a journal that may have lost records, for example after a restore from a backup. A missing entry then proves nothing: the child may have
 * been paid.
 *
 * Such a journal is *suspect*. The sink then looks up before every post, and releases no reservation whose promise may
 * be lost. A child that it cannot answer for is *in doubt*: an operator is alerted, and the caller gets an indefinite
 * error in place of REJECTED. That goes for an unknown child of a post-only sink, and for an unknown compensation. It
 * also goes for the compensation of a payment from before the latest start, unless `lookUp` finds this very
 * compensation.
 *
 * The other parts call `note…` with what they see at the provider, ask `mayHaveLost…` before they trust a missing
 * record, and then call `alert…`, or `throw…` to alert and respond at once.
 */
import { randomUUID } from 'node:crypto';
import { alertAbout, type Reminders, sendAlert } from './alerts.ts';
import { retryableError } from './answers.ts';
import type { KitClock } from './clock.ts';
import { fieldsOfHandle, handleIdOf, type RequestWithHandle } from './handles.ts';
import { type Child, type ChildAlert, type ChildEntry, childKey } from './journal.ts';
import type { KitDependencies } from './options.ts';
import { KitPart } from './part.ts';
import { providerKeyOfChild } from './provider-key.ts';
import type { UnsettledAlerts } from './unsettled.ts';

const JOURNAL_LOSS = 'JOURNAL_LOSS';
/** The most children that each set below keeps, since a journal may stay suspect for months. This many keys take some tens of megabytes. */
export const MAX_REMEMBERED = 250_000;
const mayHaveLost = (what: string): string => `the journal may have lost ${what}: look it up at the provider`;
const isCompensation = (child: RequestWithHandle | ChildEntry): boolean =>
  'handle' in child && fieldsOfHandle(child.handle).parent !== undefined;
const inDoubt = () =>
  retryableError(JOURNAL_LOSS, 'the journal may have lost this child; an operator must settle it', {
    isDefinite: false,
  });

function remember(latest: Set<string>, child: Child): void {
  latest.add(childKey(child));
  if (latest.size <= MAX_REMEMBERED) return;
  const [oldest = ''] = latest;
  latest.delete(oldest);
}

export class JournalLosses extends KitPart<{
  readonly outside: KitDependencies;
  readonly clock: KitClock;
  readonly reminders: Reminders;
  readonly unsettled: UnsettledAlerts;
}> {
  /**
   * Whether a COMMIT in the log proves that this sink has promised. Production sets it, since a real coordinator writes
   * COMMIT only after all promises. Under test it stays off, since the harness also writes COMMIT without a promise.
   */
  commitProvesPromise = false;
  /** The children about which this process has alerted. */
  private readonly alerted = new Set<string>();

  /**
   * The latest children that this process has seen without an effect. No reversal of theirs can be among the lost records. A child that has dropped
   * out of the set is doubted, as it would be after a restart.
   */
  private readonly seenWithoutEffect = new Set<string>();

  /** The latest children whose reservation the provider has refused since this process has started. */
  private readonly refused = new Set<string>();

  get areSuspected(): boolean {
    return this.sink.outside.store.signOfLoss !== undefined;
  }

  /**
   * A random suffix for the id of a reservation, if the journal is suspect. The counter in that id may have been set
   * back, and a repeated id would name, and later release, the reservation of a lost promise.
   */
  salt(): string {
    return this.areSuspected ? `-${randomUUID().slice(-12)}` : '';
  }

  /** Called just before a post that has no earlier effect. */
  noteNoEffect(child: Child): void {
    if (this.areSuspected) remember(this.seenWithoutEffect, child);
  }

  /** Called once the hook `reserve` has refused. */
  noteRefused(child: Child): void {
    if (this.areSuspected) remember(this.refused, child);
  }

  /** Whether a child without an entry may have a reservation all the same. */
  mayHaveLostPromiseOf(child: Child): boolean {
    return this.areSuspected && !this.refused.has(childKey(child));
  }

  mayHaveLostReversalOf(effect: Child): boolean {
    return this.areSuspected && !this.seenWithoutEffect.has(childKey(effect));
  }

  async alertAtStart(): Promise<void> {
    const { outside, clock, reminders } = this.sink;
    const { signOfLoss } = outside.store;
    if (signOfLoss === undefined) return;
    const alert = {
      compositeId: '',
      reasonCode: JOURNAL_LOSS,
      message: `the journal may have lost records: ${signOfLoss}`,
    };
    if (!(await sendAlert(outside, alert))) reminders.set('loss of records', clock.nextRetry(), () => alert);
  }

  /**
   * Alerts that the journal may have lost a child. The alert has the provider's key only if nothing was reserved, since
   * the key then follows from the handle. Otherwise it follows from the id of the reservation, which is lost too.
   */
  alertLostChild(child: RequestWithHandle | ChildEntry): Promise<void> {
    const { compositeId, childId } = child;
    const handleId = 'handle' in child ? handleIdOf(child) : child.handleId;
    const hasNoReservation = this.sink.outside.hooks.reserve === undefined || isCompensation(child);
    const key = hasNoReservation && { key: providerKeyOfChild({ reservationId: '', handleId }) };
    return this.alertOnce({
      compositeId,
      reasonCode: JOURNAL_LOSS,
      message: mayHaveLost(`the child ${childId}`),
      childId,
      handleId,
      ...key,
    });
  }

  /** Alerts about a reservation that the journal knows, and whose promise it may have lost. */
  alertLostPromise(entry: ChildEntry): Promise<void> {
    return this.alertOnce(alertAbout(entry, JOURNAL_LOSS, mayHaveLost(`the child ${entry.childId}`)));
  }

  /** Alerts about the child, and throws the indefinite error that is its response. */
  async throwInDoubt(child: RequestWithHandle | ChildEntry): Promise<never> {
    await this.alertLostChild(child);
    throw inDoubt();
  }

  /**
   * Alerts about a compensation, and throws its response. The alert has the key of the effect, under which its refunds
   * are found.
   */
  async throwReversalInDoubt(compensation: Child, effect: ChildEntry): Promise<never> {
    const message = mayHaveLost(`a reversal of the child ${effect.childId} of ${effect.compositeId}`);
    await this.alertOnce({
      ...alertAbout(effect, JOURNAL_LOSS, message),
      compositeId: compensation.compositeId,
      parent: effect.compositeId,
    });
    throw inDoubt();
  }

  /** Alerts once for each child and process, and keeps the notice until an operator settles it. */
  private async alertOnce(notice: ChildAlert): Promise<void> {
    if (this.alerted.has(childKey(notice))) return;
    this.alerted.add(childKey(notice));
    this.sink.unsettled.keep(notice, await sendAlert(this.sink.outside, notice));
  }
}
