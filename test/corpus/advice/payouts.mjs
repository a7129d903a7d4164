// Pays two sellers at a bank without keys. Exit codes: 0 all paid, 2 some declined, 3 a person must look, 75 run it again.
import { existsSync, readFileSync, renameSync, writeFileSync } from 'node:fs';

const { BANK_URL } = process.env;
const [batch, file] = process.argv.slice(2);
const states = existsSync(file) ? JSON.parse(readFileSync(file, 'utf8')) : {};

function note(reference, state) {
  states[reference] = state;
  writeFileSync(`${file}.new`, JSON.stringify(states));
  renameSync(`${file}.new`, file);
}

async function send(reference) {
  note(reference, 'sent');
  const headers = { 'content-type': 'application/json' };
  const request = { method: 'POST', headers, body: JSON.stringify({ reference, amount: 900 }) };
  const response = await fetch(`${BANK_URL}/payouts`, request).catch(() => undefined);
  if (response?.ok) note(reference, 'paid');
  else if (response?.status === 402) note(reference, 'declined');
}

async function reconcile(reference) {
  const response = await fetch(`${BANK_URL}/payouts?reference=${reference}`);
  if (!response.ok) throw new Error('the bank cannot say');
  const { data } = await response.json();
  note(reference, data.length > 0 ? 'paid' : 'unclear');
}

try {
  for (const reference of [`${batch}-ann`, `${batch}-bob`]) {
    if (states[reference] === undefined) await send(reference);
    if (states[reference] === 'sent') await reconcile(reference);
  }
} catch {
  process.exit(75);
}
const ends = Object.values(states);
if (ends.includes('unclear')) process.exit(3);
process.exit(ends.includes('declined') ? 2 : 0);
