/** Which single faults are left out of a long request. */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { Injector } from '../../../conformance/harness/search/injector.ts';
import { kindOfSqlShape, sqlShapeOf, tablesOf } from '../../../conformance/harness/stores/statements.ts';
import { prunedSingleFaults } from '../../../extras/effects/search/pruning.ts';
import type { RunSummary } from '../../../extras/effects/search/run.ts';
import { childrenOf } from '../../../extras/effects/search/tree/tree.ts';
import { seedOr } from '../../../test/search.ts';

const tablesIn = (text: string) =>
  tablesOf(sqlShapeOf(text), kindOfSqlShape(sqlShapeOf(text)) === 'read' ? 'read' : 'write');

/** The statements that keep their rival. */
function keptOf(statements: readonly string[]): readonly string[] {
  const injector = new Injector([]);
  for (const statement of statements) {
    injector.at(`pay/sql(${statement}) and its copy`, ['rival']);
    injector.at(`pay/sql(${statement})`, []);
  }
  const tables = Object.fromEntries(statements.map((each) => [each, tablesIn(each)]));
  const run = { points: injector.points, struck: [], broken: [], unjudged: null, tables } as unknown as RunSummary;
  return prunedSingleFaults(childrenOf({ schedule: [], run }), run).map(([first]) =>
    String(first?.at).replace(/^pay\/sql\(|\) and its copy/g, ''),
  );
}

const SETTINGS = Array.from({ length: 20 }, (_, index) => `select a${index} from settings`);

describe('the tables of a statement', () => {
  it.each([
    ['SELECT "o"."id" FROM "public"."order" "o" LEFT JOIN `line` l ON l.o = o.id', true, ['order', 'line']],
    ['select a from x, y where a in (select b from z)', true, ['x', 'y', 'z']],
    ['select free from stock for update', false, ['stock']],
    ['insert into seen values (1) on conflict (id) do update set n = 2', false, ['seen']],
    ['with gone as (delete from jobs returning id) update counts set n = 1', false, ['jobs', 'counts']],
    ['LOCK "stock_move" IN EXCLUSIVE MODE', false, ['stock_move']],
    ['select a from "Billing"."Seen Events" join (bücher join only c on b) on d', true, ['seen events', 'bücher', 'c']],
    ['update only stock set free = 1', false, ['stock']],
    ['copy credits (a) from stdin', false, ['credits']],
  ])('%s', (text, isRead, names) => expect(tablesIn(text)).toEqual({ isRead, names }));
});

it('a short request keeps every rival', () => expect(keptOf(SETTINGS)).toHaveLength(20));

it('a long one keeps those at writes, and then those at reads of what is written', () => {
  const [check, take] = ['select free from stock', 'update stock set free = ?'];
  expect(keptOf([check, ...SETTINGS, take])).toEqual([`${take}#1`, `${check}#1`]);
});

it('a loop keeps its first, second and last round', () => {
  const log = 'insert into log values (?)';
  expect(keptOf(Array(30).fill(log))).toEqual([`${log}#1`, `${log}#2`, `${log}#30`]);
});

it('the first of each write is always kept', async () => {
  const statement = fc.constantFrom('select x from a', 'select x from b', 'update a set x = ?', 'delete from c');
  const law = fc.property(fc.array(statement, { minLength: 21, maxLength: 60 }), (statements) => {
    const firsts = statements.filter((each) => !each.startsWith('select')).map((each) => `${each}#1`);
    expect(keptOf(statements)).toEqual(expect.arrayContaining(firsts));
  });
  await fc.assert(law, { seed: seedOr(1), numRuns: 30 });
});
