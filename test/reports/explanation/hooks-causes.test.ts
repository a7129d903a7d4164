/** The cause of a failure of hooks says what the run has shown, and its fix follows from the kind of interruption. */
import { expect, test } from 'vitest';
import type { ViolationCode } from '../../../conformance/hooks/record/violation.ts';
import { type Circumstances, HOOKS_REASONS } from '../../../properties/results/reasons/hooks.ts';
import { explain } from '../../../reports/explanation/index.ts';

const adviceFor = (code: ViolationCode, facts: Readonly<Record<string, string>>) =>
  explain({
    id: null,
    label: 'a-case',
    rule: 'a title',
    clauses: ['HOOK-POST'],
    where: { name: 'case', value: 'a-case' },
    seen: ['HOOK-POST: something'],
    schedule: [],
    fix: '',
    file: null,
    replay: '',
    reasons: [{ rule: 'HOOK-POST', code, facts: { hook: 'post', ...facts }, events: [] }],
  });

test.each<[Circumstances, string | null]>([
  [{ after: 'plain call' }, 'these steps have no fault and no concurrent call'],
  [
    { after: 'rival of another key', interrupted: 'reserve' },
    'it fails if a call for another order runs during reserve. The same calls pass one after the other',
  ],
  [
    { after: 'error', at: 'store', interrupted: 'lookUp' },
    'it fails if a statement or write during lookup gets an error. The same calls pass without that',
  ],
  [
    { after: 'kill', killed: 'service', job: 'of the call' },
    'it fails if the service is killed during the job that finishes a call. The same job has passed without that',
  ],
  [
    { after: 'lost reply', at: 'provider', interrupted: 'post', job: 'not interrupted' },
    'it fails if a request of post takes effect, and its reply is lost. The same calls pass without that',
  ],
  [
    { after: 'wait', control: 'passed' },
    'it fails once time has passed. The same calls pass without a wait, a fault or a kill',
  ],
  [
    { after: 'restart', killed: 'service' },
    'it fails if the service is ended and started again between two calls. The same calls pass without that',
  ],
  [{ after: 'unknown', needs: 'another replica' }, 'it fails with two processes of the service, and passes with one'],
  [{ after: 'open transaction' }, 'post has responded while its transaction was open, without COMMIT or ROLLBACK'],
  [{ after: 'wait' }, null],
  [{ after: 'many orders' }, null],
  [{ after: 'kill', interrupted: 'post', control: 'none' }, null],
  [{ after: 'unknown' }, null],
])('%j has the cause: %s', (circumstances, cause) => {
  expect(adviceFor('hooks/wrong-balance', circumstances).cause).toBe(cause);
});

test('no code brings a cause of its own', () => {
  for (const code of Object.keys(HOOKS_REASONS) as ViolationCode[]) expect(adviceFor(code, {}).cause, code).toBeNull();
});

test.each<[ViolationCode, Circumstances, string]>([
  ['hooks/wrong-balance', { after: 'rival of another key' }, "lock the account's row"],
  ['hooks/wrong-balance', { after: 'error', at: 'store', interrupted: 'post', response: 'done' }, 'also of its COMMIT'],
  [
    'hooks/look-up-lags',
    { after: 'kill', at: 'store', interrupted: 'post' },
    'let post write the money and the record of `key` in one',
  ],
  ['hooks/wrong-balance', { after: 'rival of its key', job: 'timed' }, 'let the job claim its work'],
  ['hooks/wrong-balance', { after: 'wait', moved: 'another amount' }, 'whole minor units'],
  ['hooks/twice', { after: 'lost reply', at: 'provider' }, 'derive each idempotency key'],
  ['hooks/never-clear', { after: 'error', at: 'store' }, 'Keep no error as its result'],
  ['hooks/never-clear', { after: 'crowd' }, 'use the connection of that transaction'],
  ['hooks/hold-ends-early', { after: 'wait', timer: 'overflows' }, '24.8 days'],
  ['hooks/unclear-as-refusal', { after: 'error', at: 'provider' }, 'answer refused only if the act itself is declined'],
])('%s with %j has a fix with: %s', (code, circumstances, fix) => {
  expect(adviceFor(code, circumstances).fix).toContain(fix);
});

test('the facts that only earlier releases have recorded change nothing', () => {
  const facts = { after: 'restart', killed: 'service' };
  const { cause, fix } = adviceFor('hooks/overtaken', facts);
  expect(adviceFor('hooks/overtaken', { ...facts, startUp: 'deletes rows', locks: 'taken' })).toMatchObject({
    cause,
    fix,
  });
});
