/** What an export says of itself; that Spin finds the same states and verdicts in it is what `./spin.full.test.ts` shows. */
import { expect, test } from 'vitest';
import { promela } from '../../../extras/spin/promela.ts';
import { MachineTable } from '../../../model/machine/table.ts';
import { type CompositeBounds, FAULT_FREE } from '../../../sims/systems/composite/model-checked/bounds.ts';
import { assemblyOf, EXPORTED } from '../../../test/sims/model-checker/exports.ts';

test('the same draft gives the same text, a mutation of it another one', () => {
  const text = (draft: string) => promela(assemblyOf({ draft, property: 'T1', bounds: {} }), 'a draft');
  const reference = text('reference');
  expect(text('reference')).toBe(reference);
  expect(text('reference+M-17')).not.toBe(reference);
  expect(reference).toMatch(/#define N 2\n/);
});

test('Spin is given every bound that an exploration has', () => {
  const bounds = Object.keys(FAULT_FREE) as (keyof CompositeBounds)[];
  const isTried = (name: keyof CompositeBounds) =>
    EXPORTED.some((exported) => ({ ...FAULT_FREE, ...exported.bounds })[name] !== FAULT_FREE[name]);
  expect(bounds.filter((name) => !isTried(name))).toEqual([]);
});

test('a machine that Spin has no room for is refused by name instead of being cut', () => {
  const assembly = assemblyOf({ draft: 'reference', property: 'T1', bounds: {} });
  const { alphabet, ...leg } = new MachineTable(assembly.leg).toCompleteTable();
  const states = Array.from({ length: 2000 }, (_, state) => ({ key: `["${state}",{},"active"]`, tags: [] }));
  const rows = states.slice(1).map((_, state) => [state * alphabet.length, state + 1, []] as const);
  expect(() => promela({ ...assembly, leg: { ...leg, alphabet, states, rows } }, '')).toThrow(
    'the array leg_next would be too long for Spin',
  );
});

test('a log that says two things at once is refused too', () => {
  const assembly = assemblyOf({ draft: 'reference', property: 'T1', bounds: {} });
  const log = new MachineTable(assembly.log).toCompleteTable();
  const rows = log.rows.map(([row, next, outputs]) => [row, next, [...outputs, ...outputs]] as const);
  expect(() => promela({ ...assembly, log: { ...log, rows } }, '')).toThrow('one observation at a time');
});
