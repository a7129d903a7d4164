/**
 * Acts that differ from the sample in one value, for books whose fields the suite does not know. A first order shows
 * which members these books keep. The hooks may turn another act down, but not carry out something else for it.
 */
import { NotApplicable } from '../../io/could-not-run.ts';
import { isObject, leavesOf } from '../../io/values.ts';
import { postedOrder } from '../trial/steps.ts';
import type { HooksTrial } from '../trial/trial.ts';

const PAYEE = /(^|[._])to$|account|payee|recipient|beneficiary|destination|iban|customer/i;
/** Books may repeat the amount of the act beside the one that has moved. */
const MOVED = /(captured|received|charged|paid|settled)[^.]*$/i;
const lastOf = (name: string): string | undefined => name.split('.').at(-1);
const isSame = (one: unknown, other: unknown): boolean =>
  String(one).toLowerCase() === String(other).toLowerCase() || Number(String(one)) === Number(String(other));

/** Other texts stay: they may be words of the API, which reads an unknown one as its default. */
function othersFor(name: string, value: unknown): readonly unknown[] {
  if (typeof value === 'number') return [value + 1, value * 3 + 7];
  if (typeof value !== 'string') return [];
  if (/currency/i.test(name))
    return [isSame(value, 'USD') ? 'EUR' : 'USD'].map((code) => (/[a-z]/.test(value) ? code.toLowerCase() : code));
  return PAYEE.test(name) || /^[\d.]+$/.test(value) ? [value.slice(0, -1) + (value.endsWith('7') ? 3 : 7)] : [];
}

/** Equal members change together, since the books do not say which of them they show. */
function replaced(value: unknown, old: unknown, other: unknown): unknown {
  if (!isObject(value)) return value === old ? other : value;
  const members = Object.entries(value).map(([key, inner]) => [key, replaced(inner, old, other)]);
  return Array.isArray(value) ? members.map(([, inner]) => inner) : Object.fromEntries(members);
}

export async function otherActs(trial: HooksTrial): Promise<void> {
  const first = await postedOrder(trial);
  const kept = leavesOf(await trial.driver.fieldsOf(first));
  let isCompared = false;
  for (const [name, value] of leavesOf(first.call.act, 'act')) {
    /** A short value may be there by chance. */
    const [place] =
      kept.find(([at, is]) => isSame(is, value) && (lastOf(at) === lastOf(name) || String(is).length > 3)) ?? [];
    for (const other of place === undefined ? [] : othersFor(name, value)) {
      trial.driver.beginTrace();
      const order = trial.driver.newOrder({ act: Object(replaced(first.call.act, value, other)) });
      for (const hook of trial.canReserve ? (['reserve', 'post'] as const) : (['post'] as const)) {
        const called = await trial.driver.call(hook, order);
        if (called.outcome !== 'done') break;
        order.call = {
          ...order.call,
          reservationReference: hook === 'reserve' ? (called.reference ?? '') : order.call.reservationReference,
        };
        const got = new Map(leavesOf(await trial.driver.fieldsOf(order)));
        const is = got.get(place ?? '');
        /** A hold may not have the member yet. */
        if (is === undefined || (hook === 'reserve' && !isSame(is, value))) continue;
        isCompared = true;
        const [, stale] = [...got].find(([at, each]) => MOVED.test(at) && each === value && `${each}`.length > 2) ?? [];
        if (stale !== undefined || ![...got.values()].some((each) => isSame(each, other)))
          trial.verdict.report(
            { hook, code: 'hooks/other-act', saw: `${name} is "${other}", and the books have "${stale ?? is}"` },
            called,
          );
      }
    }
  }
  if (!isCompared) throw new NotApplicable('the books show no field of the act, or no other act was accepted');
}
