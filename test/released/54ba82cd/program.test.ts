/** The exports that 54ba82cd added: `testParty`, `checkPartyLog`, and the options of a decision log. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { type LogOptions, openDecisionLog } from '../../../extras/production/log/open-log.ts';
import {
  type CreateParty,
  checkPartyLog,
  type PartyLogOptions,
  type PartyObject,
  type PartyOptions,
  type PartyReaction,
  type PartyTarget,
  type PartyTested,
  testParty,
} from '../../../index.ts';
import payment from './stored/documents/payment.ts';

const createBank: CreateParty = ({ disk }): PartyObject => {
  const payments = (): Record<string, number> => Object(disk.get('payments'));
  const report = (): PartyReaction => {
    const taken = Object.values(payments()).reduce((sum, amount) => sum + amount, 0);
    return { state: { context: { taken } } };
  };
  return {
    start: report,
    restart: report,
    message: ({ event }) => {
      disk.set('payments', { [event.from]: Number(event.amount), ...payments() });
      return { ...report(), sends: [{ to: event.from, event: { type: 'RECEIPT' } }] };
    },
  };
};

it('tests a party', async () => {
  const target: PartyTarget = createBank;
  const options: PartyOptions = { system: payment, as: 'bank', runs: 2 };
  const tested: PartyTested = await testParty(target, options);
  expect([tested.exitCode, tested.schedules], tested.text).toEqual([0, []]);
});

it('checks the log of a party', async () => {
  const options: PartyLogOptions = { system: payment };
  const checked = await checkPartyLog(new URL('stored/documents/bank-forgets.ndjson', import.meta.url), options);
  expect([checked.exitCode, checked.text]).toEqual([1, expect.stringContaining('taken = 2500')]);
});

it('opens a decision log with a timeout', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'finality-released-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const options: LogOptions = { timeoutMs: 2_000 };
  const log = await openDecisionLog(`sqlite:${join(folder, 'log.sqlite')}`, options);
  expect(await log.read({ compositeId: 'trip', compositeDigest: 'sha256:00' })).toMatchObject({ value: 'EMPTY' });
  await log.close?.();
});
