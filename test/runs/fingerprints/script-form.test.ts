import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { unconstrainedEffort } from '../../../reports/policy/effort.ts';
import { changesOf } from '../../../reports/policy/test-changes.ts';
import { normalFormOfScripts } from '../../../runs/fingerprints/script-form.ts';

const folder = mkdtempSync(join(tmpdir(), 'finality-scripts-'));
afterAll(() => rmSync(folder, { recursive: true }));

function formWith(script: string, hooks = 'python3 hooks.py') {
  writeFileSync(join(folder, 'books.py'), script);
  const file = {
    version: 3,
    services: { wallet: { run: hooks } },
    ledger: { balance: { run: 'python3 books.py {account}' } },
  };
  return normalFormOfScripts(file, join(folder, 'wallet.effects.yaml'));
}

test('an edit of the script that reads a balance changes the test, unless the hooks start from that script', () => {
  expect(changesOf(formWith('read()'), formWith('guess()'))).toEqual(["ledger.balance.run's script has changed"]);
  expect(formWith('read()', 'python3 books.py serve')).toEqual({});
});

test('a policy without the digest of that script accepts the run, and is told what it leaves open', () => {
  const form = formWith('read()');
  expect(changesOf({}, form)).toEqual([]);
  expect(unconstrainedEffort({ tests: [{}] }, { tests: [form] })).toEqual(["edits of ledger.balance.run's script"]);
});
