// Own books: single writer, append-only double entry with group commit.
import { openLog, readLog } from '../lib/log.mjs';
import { serveStdio } from '../lib/wire.mjs';

const CREDIT = 10_000_000_000;
const states = new Map();
const balances = new Map();
const waiting = [];
const batch = [];
const book = (kind, act) => [kind, act.currency, act.account].join('/');
const balance = (name) => balances.get(name) ?? 0;
const valid = (act) => Number.isSafeInteger(Number(act.amount)) && Number(act.amount) >= 0;
const append = openLog('ledger.log');
readLog('ledger.log').flat().forEach(apply);

function apply({ key, type, legs }) {
  states.set(key, type);
  for (const [name, amount] of legs) balances.set(name, balance(name) + amount);
}

function record({ key, parentKey, act }, type, from, to) {
  const amount = Number(act.amount);
  const event = { key, parentKey, type, legs: from ? [[book(from, act), -amount], [book(to, act), amount]] : [] };
  apply(event);
  batch.push(event);
  return type;
}

// Decides all waiting calls in order, writes once, and only then answers.
function flush() {
  const answers = waiting.splice(0).map(({ decide, call, resolve }) => [resolve, decide(call, states.get(call.key))]);
  if (batch.length) append(batch.splice(0));
  for (const [resolve, answer] of answers) resolve(answer);
}

const command = (decide) => (call) => new Promise((resolve) => {
  if (waiting.push({ decide, call, resolve }) === 1) setTimeout(flush, 10);
});

serveStdio({
  reserve: command((call, state) => {
    const covered = valid(call.act) && Number(call.act.amount) <= CREDIT + balance(book('customer', call.act));
    state ??= covered ? record(call, 'held', 'customer', 'pending') : record(call, 'declined');
    return state === 'held' ? 'done' : 'refused';
  }),
  post: command((call, state) => {
    if (state === 'held') state = record(call, 'posted', 'pending', 'settled');
    return state === 'posted' ? 'done' : 'refused';
  }),
  release: command((call, state) => {
    if (!state) record(call, 'fenced');
    if (state === 'held') record(call, 'released', 'pending', 'customer');
    return state === 'posted' ? 'unknown' : 'done';
  }),
  reverse: command((call, state) => {
    const allowed = valid(call.act) && states.get(call.parentKey) === 'posted';
    state ??= allowed ? record(call, 'refunded', 'settled', 'customer') : record(call, 'declined');
    return state === 'refunded' ? 'done' : 'refused';
  }),
  lookup: command((call, state) => (state === 'posted' || state === 'refunded' ? 'done' : 'absent')),
});
