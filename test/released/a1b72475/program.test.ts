/** What a1b72475 added: stores by name, a ledger without `free`, new names for recorded choices, and the events of the machines. */
import { expect, it } from 'vitest';
import {
  type ChoiceSequence,
  type Ledger,
  type LedgerTotals,
  type NamedStores,
  ReplayedChoices,
  runConformance,
  type Tape,
  TapeChoices,
} from '../../../index.ts';
import { childEvents, coordinatorEvents, gateEvents, logEvents } from '../../../model/plain/index.ts';

const totals: LedgerTotals = { held: 0, paid: 0 };
const ledger: Ledger = { maxFunds: 50, pastOrders: 12, open() {}, balance: () => totals };
const database: NamedStores = { books: { kind: 'postgres', setup: 'npm run migrate' }, cache: 'redis://127.0.0.1' };

it('has the recorded choices under both names', () => {
  const choices: ChoiceSequence = { link: [1] };
  const tape: Tape = choices;
  expect(new ReplayedChoices(tape, ['link'])).toBeInstanceOf(TapeChoices);
});

it('lists the events of each machine', () => {
  for (const events of [childEvents, logEvents, gateEvents, coordinatorEvents({ children: ['pay', 'book'] })])
    expect(events).toContainEqual(expect.objectContaining({ type: expect.any(String) }));
});

it('refuses a ledger and stores for a role that has none', async () => {
  await expect(runConformance('sink', 'builtin:reference', { ledger, database })).rejects.toThrow('ledger');
});
