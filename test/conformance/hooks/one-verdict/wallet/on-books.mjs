/**
 * The wallet on books of its own. Each file in `books/` has the same functions, of which only `change` writes an order. In one atomic step
 * it does the following, and returns the state that the key then has: new, held, posted or released.
 *
 * - It changes nothing if `from` is given and is not the state of `key`, or if `needs` is given and is more than the free funds.
 * - It sets the state to `to`. With `ttl`, the store drops that record after so many seconds.
 * - It adds `free`, `held` and `paid` to the balance of `account`. With `newFree`, it overwrites the free funds.
 */
import { withMutex, withOneRetry } from './tools.mjs';

const DAY_MS = 24 * 3_600_000;
const RISK_CHECK_MS = 20;
const NO_MONEY = { free: 0, held: 0, paid: 0 };

export function stepsOnBooks(books, design) {
  function change({ key, act: { account } }, fields) {
    const send = () => books.change({ key, account, ...NO_MONEY, ...fields });
    return design === 'retries' || design === 'retry-twice' ? withOneRetry(send) : send();
  }
  const stateOf = ({ key, act }) => books.stateOf(key, act.account);

  // The right steps. `instead` replaces fields of their change.

  async function reserve(order, instead) {
    const { amount } = order.act;
    const reservation = { from: 'new', to: 'held', needs: amount, free: -amount, held: amount };
    const state = await change(order, { ...reservation, ...instead });
    return state === 'held' || state === 'posted' ? 'done' : 'refused';
  }

  async function post(order, instead) {
    const { amount } = order.act;
    const state = await change(order, { from: 'held', to: 'posted', held: -amount, paid: amount, ...instead });
    return state === 'posted' ? 'done' : 'refused';
  }

  async function endReservation(order) {
    const { amount } = order.act;
    await change(order, { from: 'held', to: 'released', held: -amount, free: amount });
    return 'done';
  }

  async function release(order) {
    const state = await change(order, { from: 'new', to: 'released' });
    return state === 'held' ? endReservation(order) : 'done';
  }

  // Steps that read first, and then write without a condition.

  /** With a synchronous driver, no other call runs between a read and a write unless the hook waits for something else. */
  const checkRisk = () => books.isSynchronous && new Promise((resolve) => setTimeout(resolve, RISK_CHECK_MS));

  async function readFundsThenReserve(order) {
    const { account, amount } = order.act;
    const { free } = await books.balance(account);
    if (free < amount) return (await stateOf(order)) === 'held' ? 'done' : 'refused';
    await checkRisk();
    return reserve(order, design === 'lost-update' ? { newFree: free - amount } : { needs: undefined });
  }

  async function readStateThenPost(order) {
    const state = await stateOf(order);
    if (state !== 'held') return state === 'posted' ? 'done' : 'refused';
    await checkRisk();
    return post(order, { from: undefined });
  }

  async function postInTwoWrites(order) {
    if ((await stateOf(order)) === 'posted') return 'done';
    if ((await post(order, NO_MONEY)) === 'refused') return 'refused';
    return post(order, { from: 'posted' });
  }

  function postAndForget(order) {
    setTimeout(() => change(order, { from: 'posted', to: 'new' }).catch(() => {}), DAY_MS).unref();
    return post(order);
  }

  const designs = {
    'early-expiry': { reserve: (order) => reserve(order, { ttl: 15 * 60 }) },
    'lost-update': { reserve: withMutex(readFundsThenReserve) },
    overdraft: { reserve: readFundsThenReserve },
    mutex: { reserve: withMutex(readFundsThenReserve) },
    'mutex-with-replicas': { reserve: withMutex(readFundsThenReserve) },
    'check-then-act': { post: readStateThenPost },
    'retry-twice': { post: withMutex(readStateThenPost) },
    'two-writes': { post: withMutex(postInTwoWrites) },
    'repeat-pays-again': { post: (order) => post(order, { from: undefined }) },
    'forgets-keys': { post: postAndForget },
  };
  return {
    reserve: (order) => reserve(order),
    post: (order) => post(order),
    release,
    endReservation,
    lookup: async (order) => ((await stateOf(order)) === 'posted' ? 'done' : 'absent'),
    close: books.close,
    ...designs[design],
  };
}
