/** Slips of an author that would give an empty pass. In the systems of `test/corpus/slips`, a bank charges twice. */
import { expect, test } from 'vitest';
import { KNOWN } from '../../../../test/known.ts';
import { withNotices } from '../../../../test/notices.ts';
import { checkPartyLog, simulate, verify } from '../../../index.ts';

const slip = (name: string): string => `./test/corpus/slips/${name}.ts`;
const underDraft = (name: string) =>
  verify('examples/invoice-strict.composite.json', {
    draft: slip(name),
    children: 2,
    allow: 'none',
    runs: 0,
    closure: false,
  });
const NEVER_FALSE = 'the property once is true even in made-up states';

test.each([
  ['02-callback-without-return', 2, NEVER_FALSE],
  ['03-length-of-a-set', 2, NEVER_FALSE],
  ['04-role-read-as-a-party', 2, NEVER_FALSE],
  ['05-misspelt-value', 2, NEVER_FALSE],
  ['06-assign-returns-nothing', 2, 'the property once reads only what never changes ("charges" of bank)'],
  ['07-always-with-two-conditions', 1, 'always() in line 8 is given several conditions'],
  ['08-matches-with-two-states', 1, 'matches("asking","paid") is read as "any of these"'],
])('slips/%s ends with %i, and says why', KNOWN, async (name, code, warning) => {
  const { exitCode, result } = await verify(slip(name), { runs: 0 });
  expect([exitCode, result.warnings]).toEqual([code, [expect.stringContaining(warning)]]);
});

test('sim names a property that cannot be false too', async () => {
  const { exitCode, result } = await simulate(slip('03-length-of-a-set'), { runs: 1_000 });
  expect([exitCode, result.remarks]).toMatchObject([2, [{ text: expect.stringContaining(NEVER_FALSE) }]]);
});

test(
  'slips/01-bound-hides-the-violation: a violation that `within` cuts is a warning with its run, and sim counts the runs that were cut',
  KNOWN,
  async () => {
    const file = slip('01-bound-hides-the-violation');
    const { exitCode, text } = await verify(file, { runs: 0 });
    expect(exitCode).toBe(2);
    expect(text).toMatch(
      /4\. bank receives PAY.*charges = 2.*Warning +once is violated in a state that `within` cuts/s,
    );
    expect((await simulate(file, { runs: 300 })).text).toMatch(
      /runs, once is violated.*1 warning; \d+ runs were cut by within$/s,
    );
  },
);

test('slips/09-order-with-data: data on an order that a guard reads is refused at its line', KNOWN, async () => {
  await expect(underDraft('09-order-with-data')).rejects.toThrow(/tell\(\) in line 9 .* reads "epoch"/);
});

test('slips/10-two-redraws: the first of two redraws takes effect', KNOWN, async () => {
  const { value, notices } = await withNotices(() => underDraft('10-two-redraws'));
  expect(value.result.failures.map(({ property }) => property)).toContain('NO-TIMEOUT-RELEASE');
  expect(notices).toContainEqual(expect.stringContaining('redraw() in line 8 is not returned'));
});

test('slips/11-split-in-the-logs fails, and so does the message that nobody has sent', KNOWN, async () => {
  const system = 'examples/systems/two-phase.ts';
  const { exitCode, result } = await checkPartyLog('test/corpus/slips/11-split-in-the-logs.ndjson', { system });
  const failed = result.cases.filter(({ verdict }) => verdict.verdict === 'failed').map(({ id }) => id);
  expect([exitCode, failed]).toEqual([1, ['messages-sent', 'property-agree']]);
});

test('a harmless spare handler passes once its warning is accepted', async () => {
  const { exitCode, result } = await verify(slip('spare-handler'));
  expect([exitCode, result.warnings]).toEqual([2, [expect.stringContaining('handles "AUDIT"')]]);
  expect((await verify(slip('spare-handler'), { acceptWarnings: ['dead-handler'] })).exitCode).toBe(0);
});
