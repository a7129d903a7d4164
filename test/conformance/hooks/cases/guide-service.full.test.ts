/** The first example of a started service in docs/guides/your-store.md, as it is printed, with a client for `deployed-service.mjs`. */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { blocksOf } from '../../../page-commands.ts';
import { PROGRAMS } from '../run.ts';

/** What the guide leaves to its reader. Only the cases with kills, replicas and top-ups run. */
const OF_TEST = `
import { describe, it } from 'node:test';
import { describeConformance as describeCases } from '${new URL('../../../../index.ts', import.meta.url).href}';
const describeConformance = (role, hooks, options) =>
  describeCases(role, hooks, { ...options, cases: ['hooks-post-statements', 'hooks-restarts'] });
`;
const CLIENT = `
import { connect } from '${PROGRAMS}/../one-verdict/wallet/books/inside.mjs';
const hooksOn = (client) => client.hooks;
function PaymentsClient(providerUrl) {
  const { open, balance, deposit, hooks } = connect({ providerUrl });
  const sumOfMerchantsAndFees = async () => (await fetch(providerUrl + '/received', { method: 'POST', body: '{}' })).json();
  return { openAccount: open, balanceOf: balance, topUp: deposit, sumOfMerchantsAndFees, hooks };
}
`;

test('the example passes, and leaves no gap about kills, replicas or top-ups', () => {
  const [hooks, example] = blocksOf('docs/guides/your-store.md');
  const project = mkdtempSync(join(tmpdir(), 'finality-guide-'));
  onTestFinished(() => rmSync(project, { recursive: true, force: true }));
  const files = {
    'package.json': JSON.stringify({ type: 'module', scripts: { migrate: 'true' } }),
    'service.js': `import '${PROGRAMS}/deployed-service.mjs';`,
    'worker.js': 'setInterval(() => {}, 60_000);',
    'hooks.ts': CLIENT + hooks?.text,
    'hooks.test.ts': OF_TEST + CLIENT + example?.text,
  };
  for (const [name, text] of Object.entries(files)) writeFileSync(join(project, name), text);
  const tsx = new URL('../../../../node_modules/tsx/dist/loader.mjs', import.meta.url).href;
  const command = ['--import', tsx, '--test-reporter=tap', 'hooks.test.ts'];
  const { status, stdout, stderr } = spawnSync(process.execPath, command, { cwd: project, encoding: 'utf8' });
  expect([status, stdout], stderr).toEqual([0, expect.stringMatching(/ok 2 - hooks-restarts.*# fail 0.*# skipped 0/s)]);
  expect(stdout).not.toMatch(/`replicas: 2`|`kills|ledger\.deposit/);
});
