/** A journal that may have lost records. Its silence about a child is then no answer: the child may have been paid. */
import { randomUUID } from 'node:crypto';
import { raise } from './alerts.ts';
import { notNow } from './answers.ts';
import { type Child, childKey, type Entry } from './journal.ts';
import type { Outside } from './options.ts';
import { Part } from './part.ts';

const JOURNAL_LOSS = 'JOURNAL_LOSS';
const inDoubt = () => notNow(JOURNAL_LOSS, 'the journal may have lost this child; an operator must settle it', false);

export class Losses extends Part<{ readonly outside: Outside }> {
  /** A real coordinator writes COMMIT only after this sink's promise. The harness also writes it without one. */
  commitProvesPromise = false;
  private readonly told = new Set<string>();

  /** The children that had no effect yet in this life. No reversal of theirs can be among the lost records. */
  private readonly seenWithoutEffect = new Set<string>();

  get areSuspected(): boolean {
    return this.sink.outside.store.signOfLoss !== undefined;
  }

  /** For the name of a reservation. A count that was lost would name, and then release, that of a lost promise. */
  salt(): string {
    return this.areSuspected ? `-${randomUUID().slice(-12)}` : '';
  }

  noteNoEffect(child: Child): void {
    if (this.areSuspected) this.seenWithoutEffect.add(childKey(child));
  }

  mayHaveLostReversalOf(effect: Child): boolean {
    return this.areSuspected && !this.seenWithoutEffect.has(childKey(effect));
  }

  async tellAtStart(): Promise<void> {
    const { signOfLoss } = this.sink.outside.store;
    if (signOfLoss !== undefined) await this.tell('', `the journal may have lost records: ${signOfLoss}`);
  }

  tellOf({ compositeId, childId }: Child): Promise<void> {
    return this.tell(compositeId, `the journal may have lost the child ${childId}: look it up at the provider`);
  }

  /** In place of an answer. */
  async doubt(child: Child): Promise<never> {
    await this.tellOf(child);
    throw inDoubt();
  }

  /** In place of an answer to a compensation. */
  async doubtReversal({ compositeId, childId, parent }: Entry): Promise<never> {
    const what = `a reversal of the child ${childId} of ${parent}`;
    await this.tell(compositeId, `the journal may have lost ${what}: look it up at the provider`);
    throw inDoubt();
  }

  /** Once in a life. */
  private async tell(compositeId: string, message: string): Promise<void> {
    const key = JSON.stringify([compositeId, message]);
    if (this.told.has(key)) return;
    if (await raise(this.sink.outside, { compositeId, reasonCode: JOURNAL_LOSS, message })) this.told.add(key);
  }
}
