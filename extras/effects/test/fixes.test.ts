/** No fix without a program that it repairs. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { REASONS } from '../../../extras/effects/advice/causes.ts';
import { EFFECTS_FILE_REASONS } from '../../../extras/effects/advice/file-causes.ts';

/** Each runs faulty programs, names their reasons, and runs their repaired twins. */
const WITH_TWINS = [
  'promises/jobs.full',
  'promises/reservations.full',
  '../../a2a/test/examples/buyer.slow',
  'answers.full',
  'causes.full',
  'clock/search.full',
  'database.full',
  'first-files.full',
  'kinds/reports.full',
  'known-faults/first-batch',
  'known-faults/payments-and-notices.full',
  'known-faults/queues.full',
  'names.full',
  'provider.full',
  'quiet.full',
  'redis.full',
  'rules.slow',
  'stores/failing-writes.full',
  'stores/ports.full',
  'stores/xa.full',
  'systems/confirmation.full',
  'systems/restart-cause.full',
  'systems/twins.full',
  'systems/waits.full',
  'webhooks.slow',
  'workers/jobs.full',
  'workers/jobs.slow',
  'workers/polling.full',
];

test('every fix of a program belongs to a reason that a test with twins expects', () => {
  const tests = WITH_TWINS.map((name) => readFileSync(new URL(`${name}.test.ts`, import.meta.url), 'utf8')).join();
  const fixed = Object.entries(REASONS).flatMap(([code, { fix }]) =>
    fix === '' || code in EFFECTS_FILE_REASONS ? [] : code,
  );
  /** A test names a code in a string, or before its facts in a regular expression. */
  const isNamed = (code: string) => tests.includes(`'${code}'`) || tests.includes(`${code.replace('/', '\\/')} `);
  expect(fixed.filter((code) => !isNamed(code))).toEqual([]);
});
