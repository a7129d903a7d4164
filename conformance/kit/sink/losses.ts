/**
 * A journal that may have lost records. Its silence about a child is then no answer: the child may have been paid.
 *
 * Such a journal is *suspect*. The sink then looks up before every post, and releases no reservation whose promise may be lost. An
 * unknown child of a post-only sink, and an unknown compensation, get an indefinite error in place of REJECTED. So does the compensation
 * of a payment from before the latest start, unless `lookUp` finds this very compensation.
 */
import { randomUUID } from 'node:crypto';
import { alertAbout, type Reminders, raise } from './alerts.ts';
import { notNow } from './answers.ts';
import type { Clock } from './clock.ts';
import { handleIdOf, type Presented } from './handles.ts';
import { type Child, childKey, type Entry, type Notice } from './journal.ts';
import type { Outside } from './options.ts';
import { Part } from './part.ts';
import { keyOfChild } from './provider-key.ts';
import type { Unsettled } from './unsettled.ts';

const JOURNAL_LOSS = 'JOURNAL_LOSS';
/** A sink may run with a sign of loss for months. So many keys take some tens of megabytes. */
export const MOST_REMEMBERED = 250_000;
const mayHaveLost = (what: string): string => `the journal may have lost ${what}: look it up at the provider`;
const isCompensation = (child: Presented | Entry): boolean =>
  'handle' in child && Object(child.handle).parent !== undefined;
const inDoubt = () => notNow(JOURNAL_LOSS, 'the journal may have lost this child; an operator must settle it', false);

function remember(latest: Set<string>, child: Child): void {
  latest.add(childKey(child));
  if (latest.size <= MOST_REMEMBERED) return;
  const [oldest = ''] = latest;
  latest.delete(oldest);
}

export class Losses extends Part<{
  readonly outside: Outside;
  readonly clock: Clock;
  readonly reminders: Reminders;
  readonly unsettled: Unsettled;
}> {
  /** A real coordinator writes COMMIT only after this sink's promise. The harness also writes it without one. */
  commitProvesPromise = false;
  private readonly told = new Set<string>();

  /**
   * The latest children that had no effect yet in this life. No reversal of theirs can be among the lost records. One that
   * has dropped out is doubted, as it would be after a restart.
   */
  private readonly seenWithoutEffect = new Set<string>();

  /** The latest children whose reservation the provider has refused in this life. */
  private readonly refused = new Set<string>();

  get areSuspected(): boolean {
    return this.sink.outside.store.signOfLoss !== undefined;
  }

  /** For the name of a reservation. A count that was lost would name, and then release, that of a lost promise. */
  salt(): string {
    return this.areSuspected ? `-${randomUUID().slice(-12)}` : '';
  }

  noteNoEffect(child: Child): void {
    if (this.areSuspected) remember(this.seenWithoutEffect, child);
  }

  noteRefused(child: Child): void {
    if (this.areSuspected) remember(this.refused, child);
  }

  /** Whether the journal's silence about a child leaves it open that a reservation was made. */
  mayHaveLostPromiseOf(child: Child): boolean {
    return this.areSuspected && !this.refused.has(childKey(child));
  }

  mayHaveLostReversalOf(effect: Child): boolean {
    return this.areSuspected && !this.seenWithoutEffect.has(childKey(effect));
  }

  async tellAtStart(): Promise<void> {
    const { outside, clock, reminders } = this.sink;
    const { signOfLoss } = outside.store;
    if (signOfLoss === undefined) return;
    const alert = {
      compositeId: '',
      reasonCode: JOURNAL_LOSS,
      message: `the journal may have lost records: ${signOfLoss}`,
    };
    if (!(await raise(outside, alert))) reminders.set('loss of records', clock.nextRetry(), () => alert);
  }

  /** The name of its reservation is lost with it. Without reservations, the key follows from the handle. */
  tellOf(child: Presented | Entry): Promise<void> {
    const { compositeId, childId } = child;
    const handleId = 'handle' in child ? handleIdOf(child) : child.handleId;
    const hasNoReservation = this.sink.outside.hooks.reserve === undefined || isCompensation(child);
    const key = hasNoReservation && { key: keyOfChild({ reservationId: '', handleId }) };
    return this.tell({
      compositeId,
      reasonCode: JOURNAL_LOSS,
      message: mayHaveLost(`the child ${childId}`),
      childId,
      handleId,
      ...key,
    });
  }

  /** Of a reservation that the journal knows, and whose promise it may have lost. */
  tellOfReservation(entry: Entry): Promise<void> {
    return this.tell(alertAbout(entry, JOURNAL_LOSS, mayHaveLost(`the child ${entry.childId}`)));
  }

  /** In place of an answer. */
  async doubt(child: Presented | Entry): Promise<never> {
    await this.tellOf(child);
    throw inDoubt();
  }

  /** In place of an answer to a compensation. The alert has the key of the effect, under which its refunds are found. */
  async doubtReversal(compensation: Child, effect: Entry): Promise<never> {
    const message = mayHaveLost(`a reversal of the child ${effect.childId} of ${effect.compositeId}`);
    await this.tell({
      ...alertAbout(effect, JOURNAL_LOSS, message),
      compositeId: compensation.compositeId,
      parent: effect.compositeId,
    });
    throw inDoubt();
  }

  /** Once in a life for each child. */
  private async tell(notice: Notice): Promise<void> {
    if (this.told.has(childKey(notice))) return;
    this.told.add(childKey(notice));
    this.sink.unsettled.keep(notice, await raise(this.sink.outside, notice));
  }
}
