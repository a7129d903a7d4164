/** `checkPartyLog`: recorded lines against the machine. */
import { readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import lease from '../../../../../examples/parties/lease.ts';
import payment from '../../../../../examples/parties/payment.ts';
import quorumLog from '../../../../../examples/systems/quorum-log.ts';
import { checkPartyLog } from '../../../../../package/index.ts';
import { runsOf } from '../../../../../test/level.ts';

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
const FEW = { numRuns: runsOf(20) };

test('the logs of right banks pass, also if they are written in turns to one file', async () => {
  await fc.assert(
    fc.property(happenings, happenings, async (first, second) => {
      const lines = [...logOf(first, 'x'), ...logOf(second, 'y')].sort((a, b) => a.seq - b.seq);
      const { ok, result } = await checked(lines);
      expect([ok, result.party?.events]).toEqual([true, lines.length]);
    }),
    FEW,
  );
});

test('the first line that differs is named', async () => {
  await fc.assert(
    fc.property(happenings, fc.nat(), async (all, place) => {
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
    fc.property(happenings, fc.nat(), async (all, place) => {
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

test('lines that are missing before a party starts anew are a gap, and a fresh start is named', async () => {
  const first = logOf([['a', 1]]);
  const startingAt = (seq: number) => checked([...first, { ...first[0], seq }]);
  const [anew, next, skipped] = [await startingAt(1), await startingAt(9), await startingAt(10)];
  expect([anew.exitCode, next.exitCode, skipped.exitCode]).toEqual([0, 0, 2]);
  expect(next.result.unseen).toContainEqual(expect.stringContaining('log party.restart after a crash'));
});

test('a party that restarts among other parties is not blamed for knowing them', async () => {
  const among = (acceptor: readonly string[]) => ({
    params: { id: 'writer 1', role: 'writer', index: 0, input: 'COMMIT', parties: { writer: ['writer 1'], acceptor } },
    result: {
      sends: acceptor.map((to) => ({ to, event: { type: 'CAS', value: 'COMMIT' } })),
      timers: { start: [{ id: 'retry', ms: 500 }] },
      state: { value: 'writing' },
    },
  });
  const start = { seq: 1, method: 'party.start', ...among(['a', 'b']) };
  const after = (acceptors: readonly string[]) =>
    checked([start, { seq: 2, method: 'party.restart', ...among(acceptors) }], quorumLog);
  expect((await after(['a', 'b'])).exitCode).toBe(0);
  const { exitCode, text } = await after(['a', 'b', 'c']);
  expect([exitCode, text]).toEqual([2, expect.stringContaining('restarts with another')]);
});

test('parties whose lines cannot be told apart are not blamed for each other', async () => {
  const parties = { writer: ['w'], acceptor: ['acceptor 1', 'acceptor 2'] };
  const start = (index: number) => ({
    seq: 1,
    method: 'party.start',
    params: { id: parties.acceptor[index], role: 'acceptor', index, parties },
    result: {},
  });
  const offer = (seq: number, value: string) => ({
    seq,
    method: 'party.message',
    params: { event: { type: 'CAS', value, from: 'w' } },
    result: { sends: [{ to: 'w', event: { type: 'HOLDS', value } }] },
  });
  const lines = [start(0), offer(2, 'COMMIT'), start(1), offer(2, 'ABORT'), offer(3, 'COMMIT')];
  const { exitCode, text } = await checked(lines, quorumLog);
  expect([exitCode, text]).toEqual([2, expect.stringMatching(/give\s+each\s+line\s+a\s+"party"/)]);
});

test('a field that the model does not have gets a warning', async () => {
  const [start] = logOf([]);
  const { result } = await checked([{ ...start, result: { state: { context: { taken: 0, payer: [] } } } }]);
  expect(result.oddities).toEqual(['it reports state.context.payer, which the model does not have']);
});

test('a long value is shown where it differs', async () => {
  const payers = Array.from({ length: 150 }, (_, index) => `payer-${1000 + index}`);
  const [start, ...payments] = logOf(payers.map((payer) => [payer, 1]));
  const lines: readonly object[] = [
    { ...start, params: { ...IDENTITY, parties: { bank: ['bank'], shop: payers } } },
    ...payments,
  ];
  const reported = { taken: 150, payers: { '#set': payers.with(140, 'payer-1140x') } };
  const result = { sends: [{ to: payers.at(-1), event: { type: 'RECEIPT' } }], state: { context: reported } };
  const { cases } = (await checked(lines.with(-1, { ...lines.at(-1), result }))).result;
  expect(cases[0]?.finding?.reactions).toEqual({
    model: expect.stringMatching(/^payers = .*"payer-1140",/),
    program: expect.stringMatching(/^payers = .*"payer-1140x",/),
  });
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
  const page = readFileSync(
    new URL('../../../../../docs/extras/own-models/party-contract.md', import.meta.url),
    'utf8',
  );
  const { ok, result } = await checked(page.match(/^\{"seq".*$/gm) ?? []);
  expect([ok, result.party?.events]).toEqual([true, 2]);
});
