/** `checkPartyLog`: recorded lines against the machine. */
import { readFileSync } from 'node:fs';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import lease from '../../../examples/parties/lease.ts';
import payment from '../../../examples/parties/payment.ts';
import { checkPartyLog } from '../../../index.ts';

const IDENTITY = { id: 'bank', role: 'bank', index: 0, parties: { bank: ['bank'], shop: ['a', 'b', 'c'] } };

/** A payer and an amount, or a crash. */
type Happening = readonly [string, number] | 'crash';

/** The log of a right bank, with data that the model never has. */
function logOf(happenings: readonly Happening[], party?: string) {
  const payers = new Set<string>();
  let taken = 0;
  const lines = [
    {
      method: 'party.start',
      params: IDENTITY as object,
      result: { sends: [] as object[], state: { context: { taken } } },
    },
  ];
  for (const each of happenings) {
    if (each === 'crash') {
      lines.push({ method: 'party.restart', params: IDENTITY, result: { sends: [], state: { context: { taken } } } });
      continue;
    }
    const [from, amount] = each;
    if (!payers.has(from)) taken += amount;
    payers.add(from);
    const result = { sends: [{ to: from, event: { type: 'RECEIPT' } }], state: { context: { taken } } };
    lines.push({ method: 'party.message', params: { event: { type: 'PAY', amount, from } }, result });
  }
  return lines.map((line, index) => ({ seq: index + 7, party, ...line }));
}

const happening = fc.oneof(fc.constant('crash' as const), fc.tuple(fc.constantFrom('a', 'b', 'c'), fc.nat(1e6)));
const happenings = fc.array(happening, { minLength: 3, maxLength: 12 });
const checked = (lines: readonly (object | string)[], system: object = payment) =>
  checkPartyLog(lines as never, { system: system as never });
const FEW = { numRuns: 20 };

test('the logs of right banks pass, also if they are written in turns to one file', async () => {
  await fc.assert(
    fc.asyncProperty(happenings, happenings, async (first, second) => {
      const lines = [...logOf(first, 'x'), ...logOf(second, 'y')].sort((a, b) => a.seq - b.seq);
      const { ok, result } = await checked(lines);
      expect([ok, result.party?.events]).toEqual([true, lines.length]);
    }),
    FEW,
  );
});

test('the first line that differs is named', async () => {
  await fc.assert(
    fc.asyncProperty(happenings, fc.nat(), async (all, place) => {
      const lines = logOf(all);
      const wrong = place % lines.length;
      for (const { result } of lines.slice(wrong)) result.state.context.taken++;
      const { exitCode, result } = await checked(lines);
      expect([exitCode, result.cases[0]?.failed[0]?.saw]).toEqual([1, expect.stringMatching(`^line ${wrong + 1}: `)]);
    }),
    FEW,
  );
});

test('a line that is missing, torn or there twice is neither blamed nor passed', async () => {
  await fc.assert(
    fc.asyncProperty(happenings, fc.nat(), async (all, place) => {
      const lines: readonly (object | string)[] = logOf(all);
      const at = place % (lines.length - 1);
      const twice = lines.toSpliced(at + 1, 0, lines[at + 1] as object);
      for (const damaged of [lines.toSpliced(at, 1), lines.with(at, '{"seq":'), twice])
        expect((await checked(damaged)).exitCode).toBe(2);
    }),
    FEW,
  );
});

test('after a gap, a party that starts anew is judged again', async () => {
  const wrong = logOf([['a', 1]]).map((line) => ({ ...line, result: { ...line.result, sends: [] } }));
  const { exitCode, text } = await checked([...logOf(['crash', 'crash']).toSpliced(1, 1), ...wrong]);
  expect([exitCode, text]).toEqual([1, expect.stringContaining('(line 4)')]);
});

test('a log is inconclusive if it is empty, or lacks a field that a property reads', async () => {
  const silent = logOf([['a', 1]]).map((line) => ({ ...line, result: { ...line.result, state: {} } }));
  expect([(await checked([])).exitCode, (await checked(silent)).exitCode]).toEqual([2, 2]);
});

test('a file without one record is refused', async () => {
  await expect(checked([{ t: 'header' }])).rejects.toThrow(/is no log of a party: line 1/);
});

test('a timer that fires after it was cancelled must change nothing', async () => {
  const identity = { id: 'lock', role: 'lock', index: 0, parties: { lock: ['lock'], client: ['c'] } };
  const grant = { to: 'c', event: { type: 'GRANTED', lease: 1 } };
  const logWith = (late: object) =>
    [
      ['party.start', identity, {}],
      [
        'party.message',
        { event: { type: 'ACQUIRE', from: 'c' } },
        { sends: [grant], timers: { start: [{ id: 't', ms: 1001 }] } },
      ],
      ['party.message', { event: { type: 'RELEASE', lease: 1, from: 'c' } }, { timers: { cancel: ['t'] } }],
      ['party.timer', { id: 't' }, late],
    ].map(([method, params, result], seq) => ({ seq, method, params, result }));
  expect((await checked(logWith({}), lease)).exitCode).toBe(0);
  expect((await checked(logWith({ sends: [grant] }), lease)).exitCode).toBe(1);
});

test("the log on the contract's page passes", async () => {
  const page = readFileSync(new URL('../../../docs/party-contract.md', import.meta.url), 'utf8');
  const { ok, result } = await checked(page.match(/^\{"seq".*$/gm) ?? []);
  expect([ok, result.party?.events]).toEqual([true, 2]);
});
