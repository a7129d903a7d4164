/** Reads what the functions of a vendor's ledger return. Each reader throws an error with advice if the value has the wrong form. */
import { excerpt } from '../../../model/excerpt.ts';
import { intendedNameIfTypo } from '../../../model/nearest-name.ts';
import { isObject } from '../../io/values.ts';
import { type LedgerReading, type Parts, SUMS } from './expected-balance.ts';

/** Null is the sum of no rows. `name` says what the value is, as in "its free". */
function amountIn(value: unknown, name: string): number {
  const text = String(value === null ? 0 : value);
  if (text.trim() !== '' && Number.isFinite(Number(text))) return Number(text);
  throw new Error(`its ${name} is no amount (${excerpt(text)}): return a number, a bigint or digits`);
}

export const parseReceived = (value: unknown): number => amountIn(value, 'result');

function parseParts(value: unknown): Parts {
  if (!isObject(value) || Array.isArray(value))
    throw new Error('its parts are no object: return an amount for each name, as in { cash: 700, bonus: 300 }');
  return Object.fromEntries(Object.entries(value).map(([name, amount]) => [name, amountIn(amount, `part ${name}`)]));
}

/**
 * So `{ free: "500", held: 300n, paid: null }` gives `{ free: 500, held: 300, paid: 0 }`. `hadFree` says that an earlier balance of the same ledger had `free`.
 */
export function parseLedgerBalance(value: unknown, hadFree = false): LedgerReading {
  const fields: Readonly<Record<string, unknown>> = Object(value);
  const missing = SUMS.filter((sum) => fields[sum] === undefined);
  for (const name of Object.keys(fields)) {
    const meant = intendedNameIfTypo(name, missing);
    if (meant !== undefined) throw new Error(`its result has the field ${name}: call that ${meant}`);
  }
  if (missing.includes('free') && (hadFree || missing.length > 1))
    throw new Error(
      'its result has no field free: return one object { free, held, paid }, or always { held, paid } if your accounts have no funds',
    );
  const given = SUMS.filter((sum) => !missing.includes(sum));
  const sums = Object.fromEntries(given.map((sum) => [sum, amountIn(fields[sum], sum)]));
  return fields.parts === undefined ? sums : { ...sums, parts: parseParts(fields.parts ?? {}) };
}
