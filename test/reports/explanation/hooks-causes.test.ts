/** The cause of a failure of hooks says what the run has shown, and its fix follows from the kind of interruption. */
import { expect, expectTypeOf, test } from 'vitest';
import type { ViolationCode } from '../../../conformance/hooks/record/violation.ts';
import { type Circumstances, HOOKS_REASONS } from '../../../properties/results/reasons/hooks.ts';
import { explain } from '../../../reports/explanation/index.ts';
import { causeAfter, fixAfter } from '../../sentences.ts';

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

const causeIn = (circumstances: Readonly<Record<string, string>>) =>
  adviceFor('hooks/wrong-balance', circumstances).cause;

// biome-ignore format: a list of words
const AFTER = [
  'plain call', 'repeat', 'late reserve', 'release without reservation', 'concurrent copy', 'rival of its key', 'rival of another key', 'top-up',
  'crowd', 'lagging reads', 'kill', 'restart', 'lost request', 'late request', 'lost reply', 'error', 'unusual reply', 'wait', 'slow call',
  'pending operation', 'open transaction', 'many orders', 'concurrent lookups', 'unknown',
] as const;
const OPTIONAL = {
  interrupted: ['lookUp'],
  at: ['provider', 'store'],
  killed: ['service', 'one replica'],
  job: ['of the call', 'timed', 'not interrupted'],
  control: ['passed', 'none'],
  needs: ['another replica'],
};

test('the golden file has every cause, under the simplest circumstances that give it', async () => {
  expectTypeOf<(typeof AFTER)[number]>().toEqualTypeOf<Circumstances['after']>();
  const blocks = AFTER.flatMap((after) => {
    const all: Record<string, string>[] = [{ after }];
    for (const [name, values] of Object.entries(OPTIONAL))
      all.push(...values.flatMap((value) => all.map((facts) => ({ ...facts, [name]: value }))));
    return [...Map.groupBy(all, causeIn)].map(([cause, [simplest]]) => `${JSON.stringify(simplest)}\n  ${cause}\n`);
  });
  await expect(blocks.join('')).toMatchFileSnapshot('../../golden/sentences/hooks-causes.txt');
});

test.each<Circumstances>([
  { after: 'wait' },
  { after: 'many orders' },
  { after: 'kill', interrupted: 'post', control: 'none' },
  { after: 'unknown' },
])('%j has no cause', (circumstances) => expect(causeIn(circumstances)).toBeNull());

test('a job that was not interrupted is no part of the cause', () => {
  const facts = { after: 'lost reply', at: 'provider', interrupted: 'post' } as const;
  expect(causeIn({ ...facts, job: 'not interrupted' })).toMatch(causeAfter(facts));
});

test('no code brings a cause of its own', () => {
  for (const code of Object.keys(HOOKS_REASONS) as ViolationCode[]) expect(adviceFor(code, {}).cause, code).toBeNull();
});

test.each<[ViolationCode, ofRow: Partial<Circumstances>, others?: Partial<Circumstances>]>([
  ['hooks/wrong-balance', { after: 'rival of another key' }],
  ['hooks/wrong-balance', { after: 'error', response: 'done' }, { at: 'store', interrupted: 'post' }],
  ['hooks/look-up-lags', { after: 'kill', at: 'store' }, { interrupted: 'post' }],
  ['hooks/wrong-balance', { after: 'rival of its key', job: 'timed' }],
  ['hooks/wrong-balance', { after: 'wait', moved: 'another amount' }],
  ['hooks/twice', { after: 'lost reply', at: 'provider' }],
  ['hooks/never-clear', { after: 'error' }, { at: 'store' }],
  ['hooks/never-clear', { after: 'crowd' }],
  ['hooks/hold-ends-early', { timer: 'overflows' }, { after: 'wait' }],
  ['hooks/unclear-as-refusal', {}, { after: 'error', at: 'provider' }],
])('%s has the fix of the row for %j', (code, ofRow, others = {}) => {
  const facts = others.interrupted === undefined ? {} : { interrupted: others.interrupted };
  expect(adviceFor(code, { ...ofRow, ...others }).fix).toMatch(fixAfter(code, ofRow, facts));
});

test('the facts that only earlier releases have recorded change nothing', () => {
  const facts = { after: 'restart', killed: 'service' };
  const { cause, fix } = adviceFor('hooks/overtaken', facts);
  expect(adviceFor('hooks/overtaken', { ...facts, startUp: 'deletes rows', locks: 'taken' })).toMatchObject({
    cause,
    fix,
  });
});
