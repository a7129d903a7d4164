/** What `finality mutate --omit` found for the charts of the composite and of the gate, beside the tables of pieces that may be missing. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { EQUIVALENT_GATE_OMISSIONS } from '../../../../model/registry/equivalent-gate-omissions.ts';
import { EQUIVALENT_OMISSIONS } from '../../../../model/registry/equivalent-omissions.ts';

const golden: Readonly<Record<string, string>> = JSON.parse(
  readFileSync(new URL('../../../golden/omissions.json', import.meta.url), 'utf8'),
);

test('every piece that nothing notices has an argument, and no other piece has one', () => {
  const survivors = Object.keys(golden).filter((name) => golden[name] === 'survives');
  const argued = [...EQUIVALENT_OMISSIONS, ...EQUIVALENT_GATE_OMISSIONS].flatMap(({ omissions }) => omissions);
  expect(argued.toSorted()).toEqual(survivors.toSorted());
});
