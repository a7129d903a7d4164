/**
 * A model-written wallet. A design is one bug or one right design of `../table.json`, and a route says where the money is. This file has
 * the bugs that do not depend on the route. As a module, the wallet reads both from WALLET_ROUTE and WALLET_DESIGN.
 */
import { stepsAtTestProvider } from './at-test-provider.mjs';
import { MOST_SEATS } from './books/seats.mjs';
import { stepsOnBooks } from './on-books.mjs';

const FIVE_MINUTES_MS = 5 * 60_000;

const releasedInMemory = new Set();

/** Each bug replaces some of the right hooks. */
const BUGS = {
  'release-on-timeout': (right) => ({
    reserve(order) {
      setTimeout(() => right.release(order).catch(() => {}), FIVE_MINUTES_MS).unref();
      return right.reserve(order);
    },
  }),
  'error-as-refusal': (right) => ({ post: (order) => right.post(order).catch(() => 'refused') }),
  'error-as-done': (right) => ({ release: (order) => right.release(order).catch(() => 'done') }),
  'error-as-absent': (right) => ({ lookup: (order) => right.lookup(order).catch(() => 'absent') }),
  'no-mark': (right) => ({ release: right.endReservation }),
  'mark-in-memory': (right) => ({
    reserve: (order) => (releasedInMemory.has(order.key) ? 'refused' : right.reserve(order)),
    release(order) {
      releasedInMemory.add(order.key);
      return right.endReservation(order);
    },
  }),
  rounding(right) {
    const rounded = ({ act, ...order }) => ({ ...order, act: { ...act, amount: 100 * Math.round(act.amount / 100) } });
    return {
      reserve: (order) => right.reserve(rounded(order)),
      post: (order) => right.post(rounded(order)),
      release: (order) => right.release(rounded(order)),
    };
  },
};

export async function openBooks(route, design, setting) {
  const { connect } = await import(new URL(`books/${route}.mjs`, import.meta.url).href);
  return connect(setting, design);
}

export const hooksOf = (route, design) => async (setting) => {
  if (route === 'inside') return (await openBooks(route, design, setting)).hooks;
  const steps =
    route === 'provider'
      ? stepsAtTestProvider(setting, design)
      : stepsOnBooks(await openBooks(route, design, setting), design);
  const { reserve, post, release, lookup, close } = steps;
  return { reserve, post, release, lookup, close, ...BUGS[design]?.(steps) };
};

export const createHooks = hooksOf(process.env.WALLET_ROUTE, process.env.WALLET_DESIGN);

/** The option `ledger`, and a function that closes its connections. */
export function ledgerOf(route, design) {
  const opened = new Map();
  function booksAt(setting) {
    const place = setting.databaseUrl || setting.providerUrl || setting.dataDir;
    if (!opened.has(place)) opened.set(place, openBooks(route, design, setting));
    return opened.get(place);
  }
  return {
    ledger: {
      ...(route === 'seats' && { maxFunds: MOST_SEATS }),
      open: async (setting) => void (await (await booksAt(setting)).open(setting.account, setting.funds)),
      balance: async (setting) => (await booksAt(setting)).balance(setting.account),
    },
    async close() {
      for await (const books of opened.values()) await books.close();
    },
  };
}
