/**
 * Chooses the card that a mock agent serves, and tells the monitors whether the delegator must believe that card. A delegator must refuse a card with a lower
 * serial than one that it has seen, so this class tracks which serials it has certainly stored. A `Card` is the name of a row in cards.ts. A card `isGenuine`
 * if a trusted key has signed it for this agent, and `isUsable` if it also lists a key whose statements count.
 */
import { cardFor03 } from '../../../conformance/harness/process/wire/a2a-0-3.ts';
import { buildCardJson, type Card, cardFactsOf } from './cards.ts';
import { DEFAULT_CONDUCT } from './conduct.ts';

/** The card with the highest serial. */
const NEWEST: Card = 'with the key revoked';

export class CardServer {
  card: Card = DEFAULT_CONDUCT.card;
  hasCache = false;
  /** The card that was served last. */
  served: Card | undefined;
  /** A valid card whose serial is not lower than that of any card so far. */
  newestValidCard: Card = DEFAULT_CONDUCT.card;
  /** The receipts that were signed, by idempotency key. All agents of a trial share this map, since they have the same signing keys. */
  readonly statements: Map<string, string>;
  /** The highest serial that was ever set (`used`), was served, was served before a question (`asked`), and is certainly on the delegator's disk (`kept`). */
  private readonly serials = { used: 0, served: 0, asked: 0, kept: 0 };
  private readonly texts = new Map<string, string>();

  constructor(statements: Map<string, string>) {
    this.statements = statements;
  }

  use(card: Card): void {
    const { serial, isUsable } = cardFactsOf(card);
    this.card = card;
    if (serial === null || serial < this.serials.used || card === this.newestValidCard) return;
    this.newestValidCard = serial > this.serials.used && isUsable ? card : NEWEST;
    this.serials.used = serial;
  }

  /** The card to serve once all faults end. A lost identity stays lost, unless the card that says so is stale. */
  get cardAfterFaults(): Card {
    const { says, serial } = cardFactsOf(this.card);
    return says === 'identity lost' && serial === this.serials.used ? this.card : this.newestValidCard;
  }

  /**
   * `isCached` is true if the request allows a cache to respond. `counts` is `perhaps` for a card that is older than one which the delegator may have
   * forgotten.
   */
  serve(isCached: boolean): { readonly card: Card; readonly counts: 'yes' | 'perhaps' | 'no' } {
    const card = isCached && this.hasCache ? DEFAULT_CONDUCT.card : this.card;
    const { serial, isGenuine } = cardFactsOf(card);
    const { serials } = this;
    this.served = card;
    if (!isGenuine || card !== this.card || (serial ?? serials.kept) < serials.kept) return { card, counts: 'no' };
    serials.served = Math.max(serials.served, serial ?? 0);
    return { card, counts: serial === null || serial === serials.served ? 'yes' : 'perhaps' };
  }

  /** Returns the card's JSON, in the form of A2A 0.3 if `isEarlier`. The text is cached. */
  textOf(url: string, card: Card, isEarlier: boolean): string {
    const key = `${isEarlier} ${card}`;
    const text =
      this.texts.get(key) ?? JSON.stringify(isEarlier ? cardFor03(buildCardJson(url, card)) : buildCardJson(url, card));
    this.texts.set(key, text);
    return text;
  }

  /** A delegator checks the card before each question, and has its serial on disk once it is idle. */
  asked(): void {
    const { serial, isUsable } = cardFactsOf(this.served ?? DEFAULT_CONDUCT.card);
    if (isUsable && this.isFresh) this.serials.asked = Math.max(this.serials.asked, serial ?? 0);
  }

  idle(): void {
    this.serials.kept = this.serials.asked;
    this.cardAtLastIdle = this.card;
  }

  crashed(): void {
    this.serials.asked = this.serials.kept;
    this.served = undefined;
  }

  /** The card at the last idle moment, or at the last change by a step. */
  cardAtLastIdle: Card = DEFAULT_CONDUCT.card;

  /** False if the card has changed while the delegator was at work, so that its question may rest on the earlier card. */
  private get isFresh(): boolean {
    return this.served === this.cardAtLastIdle;
  }
}
