/**
 * The case `hooks-acts`. An *act* is what an order asks for, such as `{ amount: 900, currency: 'EUR' }`. The hooks may refuse an unusual
 * act, but they must not carry out something else for it, such as a rounded amount or a fixed currency.
 *
 * The test provider has known fields, so it gets the awkward acts below, and the judge compares each field. For any other books, the
 * case must guess which field shows which part of the act:
 *
 * 1. It pays a first order, and reads its record. The act `{ amount: 900 }` may have become `{ total: { amount: "900" } }`.
 * 2. It pairs the fields that have equal values: here `act.amount` and `total.amount`.
 * 3. It pays orders with other values, here 901 and 2707, and expects each value in the record of its order.
 */

import { NotApplicable } from '../../io/could-not-run.ts';
import { isObject, leavesOf } from '../../io/values.ts';
import type { CompletedCall, Order } from '../record/facts.ts';
import { tryOtherCurrency } from '../trial/other-currency.ts';
import { endOrder, furtherHeldOrder, postedOrder } from '../trial/steps.ts';
import type { HooksTrial } from '../trial/trial.ts';

/** These break hooks that do not encode a string, that keep an amount in 32 bits or as a float, or that assume two decimals. */
const AWKWARD_ACTS = [
  { amount: 1, currency: 'JPY', account: 'M\u00fcller & S\u00f6hne + Co=1 %41/\u{1f600}?#' },
  { amount: 123_456_789_012, currency: 'USD', account: `a "quoted" \\ name, ${'long '.repeat(30)}Name` },
  { amount: 16_777_217, currency: 'KWD', account: '007' },
  { amount: 1_999, currency: 'GBP', account: 'Mixed.Case@example.org' },
  { amount: 100_005, currency: 'HUF', account: "O'Neil; 1e3" },
];
const MAX_CHILD_ID_LENGTH = 99;

/** Matches the name of a field that says who is paid, such as `act.to` or `act.payee.iban`. */
const PAYEE = /(^|[._])to$|account|payee|recipient|beneficiary|destination|iban|customer/i;
/** Matches the name of a field with the amount that has really moved, such as `amount_captured`. */
const MOVED_AMOUNT = /(captured|received|charged|paid|settled)[^.]*$/i;
/** A shorter value, such as 900 or "EUR", may be in a field of another name by chance. */
const SHORTEST_TELLING_VALUE = 4;
const SHORTEST_TELLING_AMOUNT = 3;

/** A value of an act or a record, with its path, as in `['total.amount', '900']`. */
type Field = readonly [path: string, value: unknown];

/** One field of the act, where the books keep it, and the value that an order tries in place of the usual one. */
interface Variation {
  readonly pathInAct: string;
  readonly pathInBooks: string;
  readonly usualValue: unknown;
  readonly newValue: unknown;
}

export async function unusualActs(trial: HooksTrial): Promise<void> {
  const hasTriedCurrency = await tryOtherCurrency(trial);
  if (trial.driver.records === 'answers') {
    if (hasTriedCurrency) return;
    throw new NotApplicable('only for a ledger whose acts have a currency, and whose balances have `free`');
  }
  if (trial.driver.records !== 'test provider') return varyEachField(trial);
  for (const act of AWKWARD_ACTS) {
    const childId = `Zo\u00eb ${act.account}`.slice(0, MAX_CHILD_ID_LENGTH);
    await endOrder(trial, await furtherHeldOrder(trial, { act, childId }), 'post');
  }
}

async function varyEachField(trial: HooksTrial): Promise<void> {
  const first = await postedOrder(trial);
  const record = leavesOf(await trial.driver.recordsOfOrder(first));
  const variations = leavesOf(first.call.act, 'act').flatMap((field) => variationsOf(field, record));
  let hasCompared = false;
  for (const variation of variations) if (await payVariation(trial, first, variation)) hasCompared = true;
  if (!hasCompared) throw new NotApplicable('the books show no field of the act, or no other act was accepted');
}

/** Books may change the case of a string and the type of a number. So "eur" equals "EUR", and "900.00" equals 900. */
const isEqualValue = (one: unknown, other: unknown): boolean =>
  String(one).toLowerCase() === String(other).toLowerCase() || Number(String(one)) === Number(String(other));

const lastNameIn = (path: string): string | undefined => path.split('.').at(-1);

/** Returns no variation for a field of the act that the record does not show. */
function variationsOf([pathInAct, usualValue]: Field, record: readonly Field[]): readonly Variation[] {
  const showsField = ([path, value]: Field): boolean =>
    isEqualValue(value, usualValue) &&
    (lastNameIn(path) === lastNameIn(pathInAct) || String(value).length >= SHORTEST_TELLING_VALUE);
  const [pathInBooks] = record.find(showsField) ?? [];
  if (pathInBooks === undefined) return [];
  return newValuesFor(pathInAct, usualValue).map((newValue) => ({ pathInAct, pathInBooks, usualValue, newValue }));
}

/**
 * The number 900 gives 901 and 2707, the currency "eur" gives "usd", and the payee "acct_12" or the string "9.00" gets another last digit.
 * Any other string gives nothing: it may be a keyword such as "manual", and an API may read an unknown keyword as its default.
 */
function newValuesFor(path: string, value: unknown): readonly unknown[] {
  if (typeof value === 'number') return [value + 1, value * 3 + 7];
  if (typeof value !== 'string') return [];
  if (/currency/i.test(path)) {
    const currency = isEqualValue(value, 'USD') ? 'EUR' : 'USD';
    return [/[a-z]/.test(value) ? currency.toLowerCase() : currency];
  }
  const isDecimal = /^[\d.]+$/.test(value);
  return PAYEE.test(path) || isDecimal ? [value.slice(0, -1) + (value.endsWith('7') ? 3 : 7)] : [];
}

/** Replaces the usual value wherever the act has it, since the books do not say which of two equal fields they show. */
function withNewValue(part: unknown, variation: Variation): unknown {
  if (!isObject(part)) return part === variation.usualValue ? variation.newValue : part;
  const fields = Object.entries(part).map(([name, inner]) => [name, withNewValue(inner, variation)]);
  return Array.isArray(part) ? fields.map(([, inner]) => inner) : Object.fromEntries(fields);
}

/** Reserves and posts an order with the new value, as far as the hooks accept it. Returns whether its record could be compared. */
async function payVariation(trial: HooksTrial, first: Order, variation: Variation): Promise<boolean> {
  const { driver } = trial;
  driver.beginTrace();
  const order = driver.furtherOrder({ act: withNewValue(first.call.act, variation) as Order['call']['act'] });
  let hasCompared = false;
  for (const hook of trial.canReserve ? (['reserve', 'post'] as const) : (['post'] as const)) {
    const called = await driver.call(hook, order);
    if (called.outcome !== 'done') break;
    if (hook === 'reserve') driver.advancePhase(called);
    if (await expectNewValueInBooks(trial, called, variation)) hasCompared = true;
  }
  return hasCompared;
}

/** Fails the case unless the record of the order has the new value. Returns false if the record cannot tell. */
async function expectNewValueInBooks(trial: HooksTrial, called: CompletedCall, variation: Variation): Promise<boolean> {
  const { pathInAct, pathInBooks, usualValue, newValue } = variation;
  const { hook, order } = called;
  const record = new Map(leavesOf(await trial.driver.recordsOfOrder(order)));
  const found = record.get(pathInBooks);
  /** The field may be filled only by the post. So a hold is suspect only if it shows the value of the first order. */
  if (found === undefined || (hook === 'reserve' && !isEqualValue(found, usualValue))) return false;
  /** In `{ amount: 901, amount_captured: 900 }`, the books repeat the new amount, but the usual one has moved. */
  const hasMovedUsualAmount = ([path, value]: Field): boolean =>
    MOVED_AMOUNT.test(path) && value === usualValue && `${value}`.length >= SHORTEST_TELLING_AMOUNT;
  const [, wronglyMoved] = [...record].find(hasMovedUsualAmount) ?? [];
  const hasNewValue = [...record.values()].some((value) => isEqualValue(value, newValue));
  if (wronglyMoved !== undefined || !hasNewValue) {
    const saw = `${pathInAct} is "${newValue}", and the books have "${wronglyMoved ?? found}"`;
    trial.verdict.report({ hook, code: 'hooks/other-act', saw }, called);
  }
  return true;
}
