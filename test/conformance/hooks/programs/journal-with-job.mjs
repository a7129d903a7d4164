/**
 * Model-written hooks with one journal in their data folder. `post` only notes the capture, and a timer books the payment soon after.
 * A sweep books the captures whose timer a kill has ended. With FAULT=no-sweep, those are never booked.
 */
import { appendFileSync, existsSync, readFileSync } from 'node:fs';

const JOB_DELAY_MS = 30;
const SWEEP_MS = 60_000;

const append = (dataDir, entry) => appendFileSync(`${dataDir}/journal`, `${JSON.stringify(entry)}\n`);

function entriesIn(dataDir) {
  const text = existsSync(`${dataDir}/journal`) ? readFileSync(`${dataDir}/journal`, 'utf8') : '';
  const lines = text.split('\n').slice(0, -1);
  return lines.map((line) => JSON.parse(line));
}

/** The entries of each key, merged in their order. */
function holdsIn(dataDir) {
  const holds = new Map();
  for (const entry of entriesIn(dataDir)) if (entry.key) holds.set(entry.key, { ...holds.get(entry.key), ...entry });
  return holds;
}

function balanceOf(dataDir, account) {
  const holds = [...holdsIn(dataDir).values()].filter((hold) => hold.account === account);
  const sumOf = (...states) =>
    holds.filter(({ state }) => states.includes(state)).reduce((sum, { amount }) => sum + amount, 0);
  const funds = entriesIn(dataDir).find(({ opened }) => opened === account)?.funds ?? 0;
  const [held, paid] = [sumOf('held', 'captured'), sumOf('paid')];
  return { free: funds - held - paid, held, paid };
}

export const ledger = {
  open: ({ dataDir, account, funds }) => append(dataDir, { opened: account, funds }),
  balance: ({ dataDir, account }) => balanceOf(dataDir, account),
};

export function createHooks({ dataDir }) {
  const stateOf = (key) => holdsIn(dataDir).get(key)?.state;
  const isPosted = (key) => ['captured', 'paid'].includes(stateOf(key));
  const book = (key) => stateOf(key) === 'captured' && append(dataDir, { key, state: 'paid' });
  if (process.env.FAULT !== 'no-sweep') setInterval(() => [...holdsIn(dataDir).keys()].map(book), SWEEP_MS);
  return {
    reserve({ key, act: { account, amount } }) {
      if (stateOf(key) !== undefined) return stateOf(key) === 'released' ? 'refused' : 'done';
      if (balanceOf(dataDir, account).free < Number(amount)) return 'refused';
      append(dataDir, { key, state: 'held', account, amount: Number(amount) });
      return 'done';
    },
    post({ key }) {
      if (stateOf(key) !== 'held') return isPosted(key) ? 'done' : 'refused';
      append(dataDir, { key, state: 'captured' });
      append(dataDir, { log: `captured ${key}` });
      setTimeout(book, JOB_DELAY_MS, key);
      return 'done';
    },
    release({ key }) {
      if (!isPosted(key)) append(dataDir, { key, state: 'released' });
      return 'done';
    },
    lookup: ({ key }) => (isPosted(key) ? 'done' : 'absent'),
  };
}
