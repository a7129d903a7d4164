/**
 * Decides which numbers of a statement a report shows. Amounts explain a bug, but a PIN or a tax id consists of digits too.
 *
 * | A number | Example | is |
 * | --- | --- | --- |
 * | that is the amount of an order | `'1901'` | shown |
 * | with the name of a secret | `pin = 4839` | hidden |
 * | that is text, and has only digits | a `varchar` column, or `note = '4839'` | hidden, also in the other statements |
 * | sent as text, for a column that was seen to be a number | `free = '998099'` | shown |
 * | without a type | a parameter of `pg` | shown, unless it begins with a zero |
 */
import type { Column } from '../../harness/stores/values.ts';
import type { Order } from './facts.ts';
import type { NamesOfOrders } from './names.ts';
import { type StatementContents, valuesIn } from './statements.ts';

const SECRETS = [
  'pass(?:w(?:or)?d|code|phrase)?|pwd?|pin|puk|t?otp|cv[cv]|secret|token|salt|(?:api|access|private)_?key',
  'ssn|tin|(?:tax|vat|national)_?(?:id|no|number)|passport|iban|pan|(?:card|account|routing|security)_?(?:no|number)',
  '(?:tele)?phone|mobile|msisdn|dob|birth(?:_?da(?:te|y))?',
  '(?:sort|security|verification|confirmation|recovery|access|auth|sms)_?code',
].join('|');
/** Matches `pin`, `card_pin` and `pin_code`, but not `token_balance`. */
const SECRET_NAME = new RegExp(`(?:^|_)(?:${SECRETS})(?:_?(?:id|no|nr|num|number|code|hash|value))?_?\\d*$`);
const DIGITS = /^\d+$/;
const NUMBER = /^-?[\d.]+$/;
/** Shorter digits may stand in another statement by chance. */
const SHORTEST_SECRET = 4;

/** `"cardPin" = lower(?)` has the words `card_pin` and `lower`. */
const wordsOf = (name: string): readonly string[] =>
  name
    .replace(/(?<=[a-z])(?=[A-Z])/g, '_')
    .toLowerCase()
    .match(/\w+/g) ?? [];

const hasSecretName = ({ name }: Column): boolean => wordsOf(name).some((word) => SECRET_NAME.test(word));

export class ShownValues {
  private readonly names: NamesOfOrders;
  private readonly amounts: ReadonlySet<string>;
  private readonly columnsOfNumbers: readonly string[];
  private readonly secrets: ReadonlySet<Column['value']>;

  /** `statements` are all that the report may show. */
  constructor(names: NamesOfOrders, orders: readonly Order[], statements: readonly StatementContents[]) {
    this.names = names;
    this.amounts = new Set(orders.map(({ call }) => String(call.act.amount)));
    const columns = statements.flatMap(({ firstRow }) => firstRow);
    this.columnsOfNumbers = columns.flatMap(({ name, type }) => (type === 'number' ? wordsOf(name) : []));
    const secrets = statements.flatMap(valuesIn).filter((each) => this.isSecretNumber(each));
    this.secrets = new Set(
      secrets.map(({ value }) => value).filter((value) => String(value).length >= SHORTEST_SECRET),
    );
  }

  /** Returns the value as a report shows it. */
  textOf(column: Column, isVerbose: boolean): string {
    const isHidden = !isVerbose && (this.secrets.has(column.value) || this.isSecretNumber(column));
    return isHidden ? '?' : this.names.shown(column.value, isVerbose);
  }

  private isSecretNumber(column: Column): boolean {
    const { name, value, type } = column;
    if (typeof value !== 'string' || !NUMBER.test(value) || this.amounts.has(value)) return false;
    if (hasSecretName(column) || /^0\d/.test(value)) return true;
    /** An ORM may put its alias of the table before the name of a column, as in `accounts_free`. */
    const isNumberColumn = (word: string): boolean =>
      this.columnsOfNumbers.some((each) => `_${each}`.endsWith(`_${word}`));
    return DIGITS.test(value) && (type === 'text' || (type === 'quoted' && !wordsOf(name).some(isNumberColumn)));
  }
}
