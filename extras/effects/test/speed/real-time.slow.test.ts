/** Where the clock cannot be used, the search runs in real time, says why, and can still pass. */
import { expect, test } from 'vitest';
import { CHARGE, failedIn, flat, script, tester } from '../tested.ts';

const { tested, written } = tester();

test.each([
  ['--real-time was given', script(''), { realTime: true }],
  ['true does not follow the clock', script('env -i /bin/true'), {}],
  ['the server at 1 ("allow") does not follow the clock', script('', { allow: [1] }), {}],
])('since %s', async (why, file, options) => {
  const { exitCode, result, text } = await tested(file, options);
  expect(exitCode, text).toBe(0);
  expect(result.search?.time).toEqual({ mode: 'real', horizonMs: 10_000, why: expect.stringContaining(why) });
  expect(result.unseen?.join()).not.toContain('short sleeps');
});

test('since the run without faults works only so, and a warning says what went wrong under the clock', async () => {
  const { exitCode, result, text } = await tested(script('[ -z "$FINALITY_CLOCK" ] || exit 1'));
  expect(exitCode, text).toBe(0);
  expect(result.search?.time?.why).toBe('the run without faults works only in real time');
  expect(result.oddities.join()).toContain('under the clock, the run without faults went wrong');
});

test('but not to hide a late double', async () => {
  const { result, text } = await tested(script(`(sleep 60; ${CHARGE.replace(': k', ': other')}) &`));
  expect(failedIn(result), text).toEqual(['SAGA-DOUBLE.charge']);
});

test('a file with a written clock cannot pass in real time', async () => {
  const { exitCode, text } = await tested(script('', { version: 2, clock: '1h' }), { realTime: true });
  expect([exitCode, flat(text)]).toEqual([2, expect.stringContaining('without "clock", since --real-time was given')]);
});

test('a replay in real time says how long it has waited', async () => {
  const steps = [{ at: 'charge.do#1', fault: 'reply-lost' }];
  const schedule = written({ format: 'composite-finality/effects-failure', version: 1, target: '', breaks: [], steps });
  const { exitCode, text } = await tested(script(''), { schedule, realTime: true });
  expect([exitCode, flat(text)]).toEqual([0, expect.stringMatching(/The harness waited 10 s after a fault.*FIXED/)]);
});
