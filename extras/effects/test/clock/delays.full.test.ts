/** How a report tells the fault `time-passes`. */
import { expect, test } from 'vitest';
import { script, tester } from '../tested.ts';

const { tested } = tester();
const CHARGE_WITHOUT_KEY = 'curl -sf -d order={order} $BANK_URL/charges';

async function findingOf(run: string, only: string) {
  const changes = { version: 2, clock: '2m', run, without: [], services: { bank: { env: 'BANK_URL' } } } as const;
  const { result, text } = await tested(
    { ...script(''), ...changes, outcome: { done: [0], escalated: [2] } },
    { only, failFast: true, jobs: 1 },
  );
  const failed = result.cases.find(({ id }) => id === 'SAGA-DOUBLE.charge');
  expect(failed?.verdict.verdict, text).toBe('failed');
  return failed;
}

test('one wait is one step, and the mark is on a step of the program', async () => {
  const failed = await findingOf(`${CHARGE_WITHOUT_KEY} -m 60 || ${CHARGE_WITHOUT_KEY}; sleep 5`, 'time-passes');
  const steps = failed?.schedule.map(({ text }) => text) ?? [];
  const delay = steps.findIndex((text) => /^clock holds .* while .* pass$/.test(text));
  expect(delay, steps.join('\n')).toBeGreaterThanOrEqual(0);
  expect(steps[delay + 1]).not.toMatch(/^clock/);
  const { witnesses = [], events = [], parties = [] } = failed?.timeline ?? {};
  expect(witnesses.map((index) => parties[events[index]?.party ?? -1]?.name)).not.toContain('clock');
});

test('a killed program is not said to wait, and its second charge gets a fix', async () => {
  const isLeased = '[ "$(cat $HOME/lease || echo 0)" -gt "$(date +%s)" ]';
  const failed = await findingOf(
    `${isLeased} && exit 2; echo $(($(date +%s) + 30)) > $HOME/lease; ${CHARGE_WITHOUT_KEY}`,
    'time-passes,kill-after',
  );
  expect(failed?.finding?.cause).toMatch(/was killed; then \d+ seconds passed while the program was down/);
  expect(failed?.hint).toContain('idempotency keys');
});
