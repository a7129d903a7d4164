// Authorizes, books a seat, captures. MUTANT names one mistake; without it the program is right.
// Exit codes: 0 done, 1 failed and nothing is left, 75 unknown.
import { existsSync, rmSync, writeFileSync } from 'node:fs';
import { post } from './post.mjs';

const { MUTANT, PAY_URL, SEATS_URL, HOME } = process.env;
const order = process.argv[2];
const keyOf = (step) => `${order}/${step}${MUTANT === 'newKey' ? `/${crypto.randomUUID()}` : ''}`;

if (MUTANT === 'staleLock') {
  if (existsSync(`${HOME}/lock`)) process.exit(75);
  writeFileSync(`${HOME}/lock`, '');
  process.on('exit', () => rmSync(`${HOME}/lock`));
}

/** The answer, or undefined after a refusal. */
async function step(name, url, fields) {
  const { status, body } = await post(url, keyOf(name), fields);
  if (status === 200) return body;
  if (status === 402 || MUTANT === 'unknownIsFailure') return undefined;
  if (MUTANT === 'unknownIsSuccess' && name === 'capture') return {};
  process.exit(75);
}

const payment = await step('authorize', `${PAY_URL}/payments`, { order, amount: 900 });
if (payment === undefined) process.exit(1);
const seat = MUTANT === 'refusesAll' ? undefined : await step('seat', `${SEATS_URL}/seats`, { order, seats: 1 });
const goesOn = seat !== undefined || MUTANT === 'chargesWithoutSeat';
if (goesOn && (await step('capture', `${PAY_URL}/payments/${payment.id}/capture`))) process.exit(0);
if (seat !== undefined || MUTANT === 'undoesBlindly')
  await step('release', `${SEATS_URL}/releases`, { order, seats: MUTANT === 'releasesTwo' ? 2 : 1 });
await step('void', `${PAY_URL}/payments/${payment.id}/void`);
process.exit(1);
