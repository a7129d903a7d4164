/** The exit code of every example that can be linted or simulated. `.ci/search` simulates with the default number of runs. */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, expect, test } from 'vitest';
import { COMMAND } from '../command.ts';
import { CHANGES, OWN_LOGS } from '../drafts/changes.ts';
import { sampleOf, sizeOf } from '../search.ts';

const EXAMPLES = fileURLToPath(new URL('../../examples', import.meta.url));

/** `runs`: outside `.ci/search`, the first runs of the default campaign; they are enough to exercise every property. */
const DOCUMENTS: readonly {
  readonly file: string;
  readonly lint?: number;
  readonly sim: number;
  readonly runs: number;
}[] = [
  { file: 'invoice-strict.composite.json', lint: 0, sim: 0, runs: 1000 },
  { file: 'invoice-mail-mitigation.composite.json', lint: 0, sim: 0, runs: 1000 },
  { file: 'invoice-mail.composite.json', lint: 1, sim: 1, runs: 1 },
  { file: 'a2a/hotel.task.json', sim: 0, runs: 20_000 },
  { file: 'a2a/price-list.task.json', sim: 0, runs: 500 },
  { file: 'a2a/purchase.task.json', sim: 0, runs: 4000 },
  { file: 'a2a/report-upload.task.json', sim: 0, runs: 4000 },
  { file: 'a2a/transfers.task.json', sim: 0, runs: 4000 },
  { file: 'workflows/access-revocation.workflow.json', lint: 0, sim: 0, runs: 600 },
  { file: 'workflows/seat-booking.workflow.json', lint: 0, sim: 0, runs: 600 },
  { file: 'workflows/order-payment-shipment.workflow.json', lint: 0, sim: 0, runs: 600 },
  { file: 'workflows/procurement.workflow.json', lint: 0, sim: 0, runs: 600 },
  { file: 'protocols/trip.ts', sim: 0, runs: 300 },
  { file: 'protocols/two-phase-commit.ts', sim: 0, runs: 300 },
];

/** Each draft is simulated on the invoice that it is meant for. drafts.full.test.ts says which claims it breaks. */
const DRAFTS: readonly { readonly name: string; readonly sim: number; readonly on?: string }[] = [
  { name: 'two-phase-commit', sim: 0 },
  { name: 'two-phase-commit-heuristic-abort', sim: 1 },
  { name: 'two-phase-commit-heuristic-commit', sim: 1 },
  { name: 'two-phase-commit-with-log', sim: 0 },
  { name: 'presumed-abort-without-reading', sim: 1 },
  { name: 'presumed-commit', sim: 0 },
  { name: 'presumed-commit-volatile', sim: 1 },
  { name: 'try-confirm-cancel', sim: 0 },
  { name: 'try-confirm-cancel-atomic', sim: 1 },
  { name: 'try-confirm-without-timer', sim: 0 },
  { name: 'try-confirm-without-timer-closing', sim: 1 },
  { name: 'failover', sim: 0 },
  { name: 'failover-commits-anyway', sim: 1 },
  { name: 'last-resource-commit', sim: 0, on: 'invoice-mail-mitigation.composite.json' },
  { name: 'last-resource-commit-atomic', sim: 1, on: 'invoice-mail-mitigation.composite.json' },
  { name: 'commit-before-the-last-vote', sim: 1 },
  { name: 'forgetful-participant', sim: 1 },
  { name: 'deaf-after-abort', sim: 1 },
];

const folder = mkdtempSync(join(tmpdir(), 'finality-examples-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

function expectExit(code: number, command: string, file: string, ...options: readonly string[]): void {
  const args = [...COMMAND, command, join(EXAMPLES, file), ...options];
  const { status, stdout, stderr } = spawnSync(process.execPath, args, { cwd: folder, encoding: 'utf8' });
  expect(status, `${command} ${file}\n${stdout}${stderr}`).toBe(code);
}

const runsOption = (runs: number): readonly string[] =>
  sizeOf({ sample: ['--runs', `${runs}`, '--workers', '1'], whole: [] });

/** Every other row gives each kind of document, and includes the one that is wrong. */
test.each(sampleOf(DOCUMENTS, 2))('$file: sim exits with $sim', ({ file, lint, sim, runs }) => {
  if (lint !== undefined) expectExit(lint, 'lint', file);
  expectExit(sim, 'sim', file, ...runsOption(runs));
});

/** drafts.full.test.ts catches every wrong draft, so one row for each exit code is enough here. */
test.each(sampleOf(DRAFTS, DRAFTS.length - 1))(
  'draft $name: sim exits with $sim',
  ({ name, sim, on = 'invoice-strict.composite.json' }) => {
    expectExit(sim, 'sim', on, '--draft', join(EXAMPLES, 'drafts', `${name}.ts`), ...runsOption(1000));
  },
);

test('every example has a row', () => {
  const isExample = /\.(composite|task|workflow)\.(json|ya?ml)$|^(protocols|drafts)\/.*\.(m?[jt]s|json)$/;
  const files = readdirSync(EXAMPLES, { recursive: true, encoding: 'utf8' }).filter(
    (file) => isExample.test(file) && !file.includes('node_modules'),
  );
  /** test/drafts/changes.full.test.ts simulates the changes. */
  const drafts = [...DRAFTS.map(({ name }) => name), ...[...CHANGES, ...OWN_LOGS].map(({ file }) => file)];
  const rows = [...DOCUMENTS.map(({ file }) => file), ...drafts.map((name) => `drafts/${name}.ts`)];
  expect(files.toSorted()).toEqual(rows.toSorted());
});
