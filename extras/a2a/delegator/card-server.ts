/** Which card a played agent serves, and whether a delegator must believe it after the cards that it has seen. */
import { cardFor03 } from '../../../conformance/harness/process/wire/a2a-0-3.ts';
import { type Card, cardAt, factsOf } from './cards.ts';
import { AT_FIRST } from './conduct.ts';

/** The card with the highest serial. */
const NEWEST: Card = 'with the key revoked';

export class CardServer {
  card: Card = AT_FIRST.card;
  hasCache = false;
  /** The card that it has served last. */
  served: Card | undefined;
  /** A right card that no card so far makes stale. */
  best: Card = AT_FIRST.card;
  /** The receipts that its keys have signed, by idempotency key. The agents of a trial have the same keys. */
  readonly statements: Map<string, string>;
  /** Highest serials: ever in use, served, served before a question, and surely kept by the delegator. */
  private readonly serials = { used: 0, served: 0, asked: 0, kept: 0 };
  private readonly texts = new Map<string, string>();

  constructor(statements: Map<string, string>) {
    this.statements = statements;
  }

  use(card: Card): void {
    const { serial, isUsable } = factsOf(card);
    this.card = card;
    if (serial === null || serial < this.serials.used || card === this.best) return;
    this.best = serial > this.serials.used && isUsable ? card : NEWEST;
    this.serials.used = serial;
  }

  /** What a right agent serves from now on. A lost identity stays lost, unless the card that says so is stale. */
  get healed(): Card {
    const { says, serial } = factsOf(this.card);
    return says === 'identity lost' && serial === this.serials.used ? this.card : this.best;
  }

  /** `isCached`: the request allows a cache to answer. */
  serve(isCached: boolean): { readonly card: Card; readonly counts: 'yes' | 'perhaps' | 'no' } {
    const card = isCached && this.hasCache ? AT_FIRST.card : this.card;
    const { serial, isGenuine } = factsOf(card);
    const { serials } = this;
    this.served = card;
    if (!isGenuine || card !== this.card || (serial ?? serials.kept) < serials.kept) return { card, counts: 'no' };
    serials.served = Math.max(serials.served, serial ?? 0);
    return { card, counts: serial === null || serial === serials.served ? 'yes' : 'perhaps' };
  }

  textOf(url: string, card: Card, isEarlier: boolean): string {
    const key = `${isEarlier} ${card}`;
    const text = this.texts.get(key) ?? JSON.stringify(isEarlier ? cardFor03(cardAt(url, card)) : cardAt(url, card));
    this.texts.set(key, text);
    return text;
  }

  /** A delegator checks the card before each question, and has its serial on disk once it is idle. */
  asked(): void {
    const { serial, isUsable } = factsOf(this.served ?? AT_FIRST.card);
    if (isUsable && this.isFresh) this.serials.asked = Math.max(this.serials.asked, serial ?? 0);
  }

  idle(): void {
    this.serials.kept = this.serials.asked;
    this.steady = this.card;
  }

  crashed(): void {
    this.serials.asked = this.serials.kept;
    this.served = undefined;
  }

  /** The card at the last idle moment, or at the last change by a step. */
  steady: Card = AT_FIRST.card;

  /** If the card has changed under a running round, the question may rest on the earlier one. */
  private get isFresh(): boolean {
    return this.served === this.steady;
  }
}
