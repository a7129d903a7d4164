/**
 * The *names* of an order are the strings by which a store knows it: its key, its account, and the references of its hold and its payment.
 * They tell which order a statement is for. They are also the only strings that a report shows, since any other may be a secret.
 *
 * | A value | is shown as |
 * | --- | --- |
 * | `1901`, `-19.01`, `true`, NULL | itself, unless `shown-values.ts` hides the number |
 * | the key of the third order | `'key-3'` |
 * | a longer string with that key, such as the JSON of a job | `'…key-3…'` |
 * | any other string, and a number that is as long as that of a card | `?` |
 */
import type { Value } from '../../harness/stores/values.ts';
import { providerKeyOf } from '../../kit/sink/provider-key.ts';
import type { Order } from './facts.ts';

/** The currency of the test's acts. */
export const CURRENCY = 'EUR';
/** No rate of exchange makes a yen worth a cent to the last digit of an amount. */
export const OTHER_CURRENCY = 'JPY';

/** A shorter string, such as the id 7, may be in any statement by chance. */
export const SHORTEST_NAME = 8;
/** The number of a card has at least 13 digits. */
const NUMBER_OR_BOOLEAN = /^(-?\d{1,12}(\.\d{1,18})?|true|false)$/i;
const UUID = /^[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}$/;
/** A longer value is left out, and not cut off: the rest of a secret would not be recognised as one. */
const LONGEST_VERBOSE_VALUE = 300;

interface Name {
  /** What a report calls the name, such as `key-3`. */
  readonly alias: string;
  readonly kind: 'key' | 'account';
  readonly orders: readonly Order[];
}

/** A store may keep a key of 32 hexadecimal digits as a UUID. */
const withoutDashesOfUuid = (text: string): string => (UUID.test(text) ? text.replaceAll('-', '') : text);

export class NamesOfOrders {
  private readonly byText = new Map<string, Name>();
  private readonly pattern: RegExp;

  constructor(orders: readonly Order[]) {
    for (const order of orders) this.add(providerKeyOf(order.call), order, 'key', 'key');
    for (const order of orders) {
      this.add(order.call.handleId, order, 'key', 'handle');
      this.add(order.accountId ?? order.call.act.account, order, 'account', 'account');
    }
    for (const order of orders)
      for (const reference of [order.call.reservationReference, order.reference])
        this.add(reference, order, 'key', 'reference');
    /** A name may contain a shorter one, so the pattern tries the longest first. Without any name, `(?!)` matches nothing. */
    const longestFirst = [...this.byText.keys()].sort((one, other) => other.length - one.length);
    this.pattern = new RegExp(longestFirst.map((text) => RegExp.escape(text)).join('|') || '(?!)', 'g');
  }

  /** Returns the orders that these values name by this kind of name. A reference, and the id of an order's handle, count as keys. */
  ordersIn(values: readonly Value[], kind: Name['kind']): readonly Order[] {
    const names = values.flatMap((value) => this.namesIn(value ?? '')).filter((name) => name.kind === kind);
    return [...new Set(names.flatMap(({ orders }) => orders))];
  }

  /** Returns the value as a report shows it. With `isVerbose`, that is the value itself, with aliases for the names in it. */
  shown(value: Value, isVerbose: boolean): string {
    if (value === undefined) return '?';
    if (value === null) return 'NULL';
    /** SQLite writes a whole number of JavaScript as `1901.0`. */
    if (NUMBER_OR_BOOLEAN.test(value)) return value.replace(/\.0$/, '');
    if (value === CURRENCY || value === OTHER_CURRENCY) return `'${value}'`;
    const alias = this.byText.get(withoutDashesOfUuid(value))?.alias;
    if (alias !== undefined) return `'${alias}'`;
    if (isVerbose && value.length <= LONGEST_VERBOSE_VALUE) return `'${this.withAliases(value)}'`;
    const aliases = new Set(this.namesIn(value).map((name) => name.alias));
    return aliases.size === 0 ? '?' : `'…${[...aliases].join('…')}…'`;
  }

  /** Returns the text with each name replaced by its alias, such as `key-3`. */
  withAliases(text: string): string {
    return text.replace(this.pattern, (name) => this.byText.get(name)?.alias ?? name);
  }

  private namesIn(value: string): readonly Name[] {
    const found = this.byText.has(withoutDashesOfUuid(value))
      ? [withoutDashesOfUuid(value)]
      : value.match(this.pattern);
    return (found ?? []).flatMap((text) => this.byText.get(text) ?? []);
  }

  /** An alias has the number of the first order with that name: the account of key-3 and key-4 is `account-3`. */
  private add(text: unknown, order: Order, kind: Name['kind'], noun: string): void {
    if (typeof text !== 'string' || text.length < SHORTEST_NAME) return;
    const known = this.byText.get(withoutDashesOfUuid(text)) ?? {
      alias: order.name.replace('key', noun),
      kind,
      orders: [],
    };
    const name = { ...known, orders: [...known.orders, order] };
    for (const form of [text, withoutDashesOfUuid(text)]) this.byText.set(form, name);
  }
}
