/** Secrets in a trace, a journal or a party's log reach no output. */
import { mkdirSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, onTestFinished, test, vi } from 'vitest';
import { folder } from '../../bin/folder.ts';

const example = (path: string) => fileURLToPath(new URL(`../../../examples/${path}`, import.meta.url));

/** Three have a known form, and the last one is the value of a variable. */
const SECRETS = 'sk_live_SECRET0001 Bearer SECRET0002 postgres://app:SECRET0003@db/shop SECRET0004';

const [START, PAYMENT = ''] = readFileSync(example('parties/bank-forgets.ndjson'), 'utf8').split('\n');
const LOG = `${START}\n${PAYMENT.replace('"amount": 1250', `"amount": 1, "note": "${SECRETS}"`)}\n`;
const PLAIN_JOURNAL = readFileSync(example('journals/crashed-refund.trace.ndjson'), 'utf8');
const JOURNAL = PLAIN_JOURNAL.replaceAll('order-4711', SECRETS);

const AGAINST_SYSTEM = ['--system', example('parties/payment.ts')];
const REPORTS = ['--html', 'run.html', '--junit', 'run.xml', '--events', 'run.ndjson', '--verbose'];

/** What the command prints, and every file that it leaves. */
function outputsOf(command: string, input: string, options: readonly string[]) {
  const { path, finality, remove } = folder();
  onTestFinished(remove);
  vi.stubEnv('BANK_TOKEN', 'SECRET0004');
  const { code, out, err } = finality([command, '-', ...options], input);
  vi.unstubAllEnvs();
  const files = readdirSync(path, { recursive: true, withFileTypes: true }).filter((each) => each.isFile());
  const texts = files.map(({ parentPath, name }) => readFileSync(join(parentPath, name), 'utf8'));
  return { code, all: [out, err, ...texts].join('\n') };
}

test.each([
  ['a log that differs from its system', 'check', LOG, [...AGAINST_SYSTEM, ...REPORTS], 1, '***'],
  [
    'a log with a damaged line',
    'check',
    `${START}\n${SECRETS}\n`,
    [...AGAINST_SYSTEM, '--json'],
    2,
    'line 2: it cannot be read',
  ],
  ['a file that is no log', 'check', SECRETS, AGAINST_SYSTEM, 65, 'line 1: it cannot be read'],
  ['a trace', 'check', JOURNAL, [...REPORTS, '--json'], 0, '***'],
  ['a journal', 'saga', JOURNAL, ['--html', 'run.html'], 1, '***'],
])('%s is reported without its secrets', (_, command, input, options, exitCode, inTheirPlace) => {
  const { code, all } = outputsOf(command, input, options);
  expect([code, all.match(/.{0,60}SECRET000\d/g)], all.slice(0, 1_000)).toEqual([exitCode, null]);
  expect(all).toContain(inTheirPlace);
});

test('the names in a journal stay, also if they sound like secrets or a password is a plain word', () => {
  const { finality, remove } = folder();
  onTestFinished(remove);
  const journal = PLAIN_JOURNAL.replaceAll('order-4711', 'reset-password:17').replaceAll('"payment"', '"issue-token"');
  vi.stubEnv('DB_PASSWORD', 'person');
  const { code, out } = finality(['saga', '-'], journal);
  vi.unstubAllEnvs();
  expect([code, out]).toEqual([1, expect.stringMatching(/reset-password:17.*issue-token/s)]);
  expect(out).not.toContain('***');
});

test('the gate notices the change of a trace whose path has a secret in it', () => {
  const { path, finality, written, remove } = folder();
  onTestFinished(remove);
  mkdirSync(join(path, 'build-2026'));
  written('build-2026/a.trace.ndjson', PLAIN_JOURNAL);
  vi.stubEnv('DB_PASSWORD', 'build-2026');
  onTestFinished(() => void vi.unstubAllEnvs());
  const run = (line: string) => finality(line.split(' '));
  expect([run('check build-2026/a.trace.ndjson').code, run('gate latest --write-policy policy.json').code]).toEqual([
    0, 0,
  ]);
  written('build-2026/a.trace.ndjson', `${PLAIN_JOURNAL}more\n`);
  expect(run('gate latest --policy policy.json')).toMatchObject({
    code: 2,
    out: expect.stringContaining('has changed'),
  });
});
