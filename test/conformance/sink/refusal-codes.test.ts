/** A refusal must have the code that the draft fixes for it, and may have any code where the draft fixes none. */
import { expect, test } from 'vitest';
import { SINK } from '../../../conformance/sink/role.ts';
import { answering, builtin, suiteOn } from '../wrapped.ts';

const recoded = (codes: Readonly<Record<string, string | undefined>>) =>
  answering(builtin(SINK), (answer) => {
    const code = String(answer.reasonCode);
    if (!Object.hasOwn(codes, code)) return answer;
    const reasonCode = codes[code];
    return { ...answer, reasonCode, ...(answer.receipt ? { receipt: { ...answer.receipt, reasonCode } } : {}) };
  });

async function failingWith(codes: Parameters<typeof recoded>[0], only: readonly string[]): Promise<readonly string[]> {
  const { cases } = await suiteOn(SINK, recoded(codes), { only });
  expect(cases).toHaveLength(only.length);
  return cases.filter(({ verdict }) => verdict.verdict !== 'passed').map(({ id }) => id);
}

const OPEN = [
  'signature-does-not-match',
  'handle-has-expired',
  'handle-was-revoked',
  'second-handle-for-a-child',
  'late-prepare-after-abort',
  'presented-again-at-the-end',
];

test('finer codes pass for a bad signature, and for a handle that is expired, revoked, used or late', async () => {
  expect(await failingWith({ 'EF-040': 'EF-003', 'EF-041': 'EF-062', LATE_PREPARE: 'EF-005' }, OPEN)).toEqual([]);
});

test('a refusal without a code fails', async () => {
  const none = { 'EF-040': undefined, 'EF-041': undefined, LATE_PREPARE: undefined };
  expect((await failingWith(none, OPEN)).toSorted()).toEqual(OPEN.toSorted());
});

test.each([
  ['pending-effect-differs', { 'EF-023': 'EF-040' }],
  ['consume-store-down', { 'EF-081': 'EF-003' }],
  ['handle-for-another-composite', { 'EF-040': 'EF-003' }],
])('%s fails with another code than the draft fixes', async (id, codes) => {
  expect(await failingWith(codes, [id])).toEqual([id]);
});

test('a handle of another composite may get either code of the draft', async () => {
  expect(await failingWith({ 'EF-040': 'EF-023' }, ['handle-for-another-composite'])).toEqual([]);
});
