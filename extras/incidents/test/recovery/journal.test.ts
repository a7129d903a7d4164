/** Damaged journals: what can be read counts, what cannot is named, and no saga with a hole is called settled. */
import { describe, expect, test } from 'vitest';
import { ENDED, entry, journalOf, lines, seen } from './journal-words.ts';

const WHOLE = [...lines(), ...ENDED];
const settled = (texts: readonly string[]): number => seen(texts).counts.settled.compensated;

test('a whole journal is read without a word, and its saga is settled', () => {
  const { journal, counts, sagas, entries } = seen([journalOf(WHOLE)]);
  expect(journal).toEqual({ ignored: 0, repeated: 0, missing: 0, unread: 0, problems: [] });
  expect({ entries, open: sagas.length, settled: counts.settled.compensated }).toEqual({
    entries: 20,
    open: 0,
    settled: 1,
  });
});

test('a last line that is torn off is named with its saga, and all others count', () => {
  const { journal, sagas, entries } = seen([journalOf(WHOLE).slice(0, -20)]);
  expect(journal.problems).toEqual([{ file: 'journal-1', line: 21, saga: 'order-4711', reason: 'it is torn off' }]);
  expect(entries).toBe(19);
  expect(sagas[0]?.needs.map(({ kind }) => kind)).toContain('journal incomplete');
});

test('entries in another order, or twice, come to the same', () => {
  const [header = '', ...entries] = WHOLE;
  const { sagas: _, ...expected } = seen([journalOf(WHOLE)]);
  expect(seen([journalOf([header, ...[...entries].reverse()])]).counts).toEqual(expected.counts);
  const twice = seen([journalOf([header, ...entries.flatMap((line) => [line, line])])]);
  expect(twice.journal.repeated).toBe(entries.length);
  expect(twice.counts).toEqual(expected.counts);
});

test('two entries with one number are both kept, and the saga is not called settled', () => {
  const other = entry(3, 'step.answered', { child: 'order', outcome: 'failed' });
  const { journal, sagas } = seen([journalOf([...WHOLE, other])]);
  expect(journal.problems[0]?.reason).toBe('another line has the number 3 too');
  expect(sagas[0]?.state).toBe('needs a person');
});

test('a saga that is over two files is one saga, in whatever order they are given', () => {
  const [header = ''] = WHOLE;
  const [first, second] = [journalOf(WHOLE.slice(0, 9)), journalOf([header, ...WHOLE.slice(9).map(renumbered)])];
  expect(settled([first, second])).toBe(1);
  expect(settled([second, first])).toBe(1);
  expect(settled([second])).toBe(0);
});

const renumbered = (line: string, index: number): string => JSON.stringify({ ...JSON.parse(line), seq: index });

describe('what is missing', () => {
  test('before the systems were read again does no harm, afterwards or without that it does', () => {
    expect(settled([journalOf(WHOLE.filter((_, index) => index !== 5))])).toBe(1);
    const isLast = (line: string) => line.includes('saga.reconciled');
    const { journal, sagas } = seen([journalOf(WHOLE.filter((line) => !isLast(line)))]);
    expect(journal.missing).toBe(1);
    expect(sagas[0]?.needs[0]).toMatchObject({ kind: 'closed without proof' });
  });

  test('is everything of a version that is not known, and its sagas are named', () => {
    const newer = [JSON.stringify({ format: 'composite-finality/trace', version: 2 }), ...ENDED];
    const { journal, sagas } = seen([journalOf([...lines(), ...newer])]);
    expect(journal.unread).toBe(ENDED.length);
    expect(journal.problems[0]?.reason).toContain('version 2');
    expect(sagas[0]?.needs.map(({ kind }) => kind)).toContain('journal incomplete');
  });
});

test('unknown members are ignored, and a detail that cannot be right is left out', () => {
  const odd = WHOLE.map((line, index) => {
    return index === 0
      ? line
      : JSON.stringify({ ...JSON.parse(line), shard: { a: [1] }, ...(index === 7 && { amount: 129 }) });
  });
  const { journal, counts } = seen([journalOf(odd)]);
  expect(counts.settled.compensated).toBe(1);
  expect(journal.problems.map(({ reason }) => reason)).toEqual([
    'the value of amount cannot be right, and is left out',
  ]);
});

test('lines that are no JSON, too long or of no known type are counted, and the next ones are read', () => {
  const bad = ['{"seq":', '[]', `"${'x'.repeat(1_100_000)}"`, entry(15, 'step.exploded', {}), ''];
  const { journal, entries } = seen([
    journalOf([...lines(), ...bad, ...ENDED.map((line, index) => renumbered(line, index + 19))]),
  ]);
  expect({ unread: journal.unread, entries }).toEqual({ unread: 4, entries: 20 });
});

describe('the journal that an orchestrator keeps for itself', () => {
  const steps = [{ step: 'pay' }, { step: 'ship', after: ['pay'] }];
  const DONE = [
    { saga: 'S-1', at: 1, entry: 'begun', begun: { workflow: { workflow: 'two', steps } } },
    { saga: 'S-1', at: 2, entry: 'intent', step: 'pay', key: 'pay/1' },
    { saga: 'S-1', at: 3, entry: 'committed', step: 'pay', key: 'pay/1', id: 'ch-1' },
    { saga: 'S-1', at: 4, entry: 'intent', step: 'ship', key: 'ship/1' },
    { saga: 'S-1', at: 5, entry: 'failed', step: 'ship', key: 'ship/1' },
  ];
  const UNDONE = [
    { saga: 'S-1', at: 6, entry: 'intent', step: 'pay', key: 'undo/1' },
    { saga: 'S-1', at: 7, entry: 'compensated', step: 'pay' },
    { saga: 'S-1', at: 8, entry: 'ended', ended: { state: 'compensated' } },
  ];
  const text = (entries: readonly object[]) => journalOf(entries.map((each) => JSON.stringify(each)));

  test('is read with its keys and identifiers', () => {
    const { sagas } = seen([text([...DONE, ...UNDONE.slice(0, 1)])]);
    expect(sagas[0]?.commands[0]).toMatchObject({ command: 'ask', step: 'pay', remoteId: 'ch-1', key: 'undo/1' });
  });

  test('settles a saga if every step is undone, also after a line that a crash cut off', () => {
    expect(settled([text([...DONE, ...UNDONE])])).toBe(1);
    expect(settled([`${text(DONE)}{"saga":"S-1","at":5,"ent\n${text(UNDONE)}`])).toBe(1);
  });

  test('does not settle it by its last word alone', () => {
    const { sagas } = seen([text([...DONE, ...UNDONE.slice(2)])]);
    expect(sagas[0]?.needs[0]).toMatchObject({ kind: 'closed without proof' });
  });
});

test("an orchestrator's own journal may begin with its version, and a later one is not read", () => {
  const intent = JSON.stringify({ saga: 'S-17', at: 1, entry: 'intent', step: 'payment', version: 7 });
  const withHeader = (version: number) =>
    seen([journalOf([JSON.stringify({ format: 'composite-finality/journal', version }), intent])]);
  expect(withHeader(1)).toEqual(seen([journalOf([intent])]));
  expect(withHeader(2).entries).toBe(0);
  expect(withHeader(2).journal.problems[0]?.reason).toContain(
    'this release reads composite-finality/journal, version 1',
  );
});
