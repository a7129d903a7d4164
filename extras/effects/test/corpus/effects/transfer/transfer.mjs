// Moves money between two banks as a saved state machine. Prints the result.
import { existsSync, readFileSync, renameSync, writeFileSync } from 'node:fs';

const { SOURCE_URL, TARGET_URL, STATE_FILE, VARIANT } = process.env;
const transfer = process.argv[2];
let state = existsSync(STATE_FILE) ? readFileSync(STATE_FILE, 'utf8') : 'debit';

function save(next) {
  writeFileSync(`${STATE_FILE}.new`, next);
  renameSync(`${STATE_FILE}.new`, STATE_FILE);
  state = next;
}

async function book(url, key) {
  const headers = { 'content-type': 'application/json', ...(key && { 'x-request-id': `${transfer}/${key}` }) };
  for (const pause of [5, 15, 0]) {
    const res = await fetch(url, { method: 'POST', headers, body: JSON.stringify({ transfer, cents: 25000 }) }).catch(() => null);
    if (res?.ok) return 'booked';
    if (res?.status === 402) return 'refused';
    await new Promise((resolve) => setTimeout(resolve, pause));
  }
  return 'unclear';
}

const steps = {
  async debit() {
    const unclear = VARIANT === 'reverse-unclear-debit' ? 'reverse' : null;
    return { booked: 'credit', refused: 'REJECTED', unclear }[await book(`${SOURCE_URL}/debits`, 'debit')];
  },
  async credit() {
    const unclear = VARIANT === 'reverse-unclear-credit' ? 'reverse' : null;
    return { booked: 'SETTLED', refused: 'reverse', unclear }[await book(`${TARGET_URL}/credits`, 'credit')];
  },
  async reverse() {
    if (VARIANT === 'closed-before-reversal') save('REJECTED');
    const key = VARIANT === 'reversal-without-key' ? null : 'reverse';
    return (await book(`${SOURCE_URL}/reversals`, key)) === 'booked' ? 'REJECTED' : null;
  },
};

while (steps[state]) {
  const next = await steps[state]();
  if (!next) process.exit(75);
  save(next);
}
console.log(state);
process.exit(state === 'SETTLED' ? 0 : 2);
