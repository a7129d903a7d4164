import { expect, test } from 'vitest';
import { REFERENCE } from '../../../../model/composite/draft.ts';
import { CompiledDraft } from '../../../../sims/composite/compiled-draft.ts';

test('a program has every row of its table, and reports each step, also of a row that is compiled already', () => {
  const compiled = new CompiledDraft(REFERENCE, []);
  const { child: table, programs } = compiled;
  const rows = Array.from({ length: table.computeAllRows() * table.events.length }, (_, row) => row);
  const reported: number[] = [];
  programs.child.onStep = (row) => reported.push(row);
  const stepped = [...rows, ...rows].map((row) => {
    const { next, operations } = programs.child.step(Math.floor(row / table.events.length), row % table.events.length);
    return [next, ...operations];
  });
  expect(stepped).toEqual([...rows, ...rows].map((row) => [table.next[row], ...compiled.operationsOf('child', row)]));
  expect(reported).toEqual([...rows, ...rows]);
});
