/** Secrets in a trace, a journal or a party's log reach no output. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, onTestFinished, test, vi } from 'vitest';
import { folder } from '../../bin/folder.ts';

const example = (path: string) => fileURLToPath(new URL(`../../../examples/${path}`, import.meta.url));

/** Three have a known form, and the last one is the value of a variable. */
const SECRETS = 'sk_live_SECRET0001 Bearer SECRET0002 postgres://app:SECRET0003@db/shop SECRET0004';

const [START, PAYMENT = ''] = readFileSync(example('parties/bank-forgets.ndjson'), 'utf8').split('\n');
const LOG = `${START}\n${PAYMENT.replace('"amount": 1250', `"amount": 1, "note": "${SECRETS}"`)}\n`;
const JOURNAL = readFileSync(example('journals/crashed-refund.trace.ndjson'), 'utf8').replaceAll('order-4711', SECRETS);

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
  ['a log that differs from its system', 'check', LOG, [...AGAINST_SYSTEM, ...REPORTS], 1],
  ['a log with a damaged line', 'check', `${START}\n${SECRETS}\n`, [...AGAINST_SYSTEM, '--json'], 2],
  ['a file that is no log', 'check', SECRETS, AGAINST_SYSTEM, 65],
  ['a trace', 'check', JOURNAL, [...REPORTS, '--json'], 0],
  ['a journal', 'saga', JOURNAL, ['--html', 'run.html'], 1],
])('%s is reported without its secrets', (_, command, input, options, exitCode) => {
  const { code, all } = outputsOf(command, input, options);
  expect([code, all.match(/.{0,60}SECRET000\d/g)], all.slice(0, 1_000)).toEqual([exitCode, null]);
  expect(all).toContain('***');
});
