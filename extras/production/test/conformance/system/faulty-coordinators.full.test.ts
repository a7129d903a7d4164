/** Each check of a system notices a running coordinator that breaks it. */
import { afterEach, expect, test } from 'vitest';
import { runConformance } from '../../../../../runs/library/conformance.ts';
import { expectCaught, faulty, scheduleFile, systemWith, type Wrong } from './faulty-systems.ts';
import { leftRunning } from './systems.ts';

afterEach(() => expect(leftRunning()).toEqual([]));

const WRONG: readonly Wrong[] = [
  ['saysNothing', 'coordinator', 'act-altered', 'CEF-COO-10', 'abort-unreported'],
  ['saysAborted', 'coordinator', 'act-closes', 'CEF-COO-02', null],
  ['narrowTimer', 'coordinator', 'promises-of-weeks', 'SYSTEM-PROGRESS', 'far-times'],
  ['poolsCalls', 'coordinator', 'dozens-of-calls-hang', 'SYSTEM-PROGRESS', 'behind-hanging'],
  ['readsFirstPage', 'coordinator', 'restart-after-a-crowd', 'CEF-COO-10', 'restart-after-crowd'],
  ['readsLastPage', 'coordinator', 'restart-after-a-crowd', 'CEF-COO-22', 'restart-after-crowd'],
];

test.each(WRONG)('%s as the %s fails %s: %s', expectCaught);

test('a coordinator that takes an unknown error of its write for ABORT is caught', async () => {
  const schedule = scheduleFile({ composites: [{ n: 1 }], isPatient: true }, [
    { at: 'c1 coordinator writes COMMIT#1', fault: 'odd-error' },
  ]);
  const { exitCode, text } = await runConformance('system', systemWith({ coordinator: faulty('oddErrorIsAbort') }), {
    schedule,
  });
  expect([exitCode, text]).toEqual([1, expect.stringContaining('CEF-COO-02')]);
});
