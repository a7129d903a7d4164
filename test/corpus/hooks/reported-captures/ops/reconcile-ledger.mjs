// Nightly: entries balance, each key has a valid history, ended holds leave nothing pending.
import { readLog } from '../lib/log.mjs';

const VALID = ['declined', 'fenced', 'held', 'held posted', 'held released', 'refunded'];
const sum = (legs) => legs.reduce((total, [, amount]) => total + amount, 0);
const histories = new Map();
for (const event of readLog('ledger.log').flat()) {
  if (sum(event.legs) !== 0) console.log(`${event.key}: the ${event.type} entry does not balance`);
  if (event.type === 'refunded' && histories.get(event.parentKey)?.at(-1).type !== 'posted') {
    console.log(`${event.key}: refund without a payment`);
  }
  histories.set(event.key, [...(histories.get(event.key) ?? []), event]);
}
for (const [key, events] of histories) {
  const history = events.map((event) => event.type).join(' ');
  const pending = sum(events.flatMap((event) => event.legs).filter(([book]) => book.startsWith('pending/')));
  if (!VALID.includes(history)) console.log(`${key}: history is ${history}`);
  if (history !== 'held' && pending !== 0) console.log(`${key}: ${pending} left pending`);
}
