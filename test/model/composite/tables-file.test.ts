import { Ajv2020 } from 'ajv/dist/2020.js';
import { expect, test } from 'vitest';
import { MACHINE_KINDS, machineOf } from '../../../model/composite/machines.ts';
import { tablesFileOf, tablesJsonSchema } from '../../../model/composite/tables-file.ts';
import { MachineTable } from '../../../model/machine/table.ts';
import { draftFrom } from '../../../runs/inputs/documents.ts';

const PLAIN = { joinRule: { kind: 'ALL_REQUIRED' }, hasUnpreparedChild: false } as const;
const reference = draftFrom('reference');

test('the file of the reference fits its schema, and has no feature', () => {
  const file = JSON.parse(JSON.stringify(tablesFileOf(reference, PLAIN)));
  const validate = new Ajv2020().compile(tablesJsonSchema());
  expect(validate(file), JSON.stringify(validate.errors)).toBe(true);
  expect(file).toMatchObject({ format: 'composite-finality/tables', version: 1, draft: 'reference', features: [] });
});

test.each(MACHINE_KINDS)('the table that XState gives for the %s is the one that the engines run', (kind) => {
  const { source, states, events, transitions } = tablesFileOf(reference, PLAIN).machines[kind];
  const compiled = new MachineTable(machineOf(reference, kind));
  expect([source, states.length]).toEqual(['xstate', compiled.computeAllRows()]);
  expect(states.map(({ tags }) => tags)).toEqual(compiled.tags.map((tags) => [...tags]));
  const compiledTransitions = states.flatMap((_, from) =>
    events.flatMap((__, event) => {
      const row = compiled.row(from, event);
      const [to, outputs = []] = [compiled.next[row], compiled.outputs[row]];
      return to === from && outputs.length === 0 ? [] : { from, event, to, outputs };
    }),
  );
  expect(transitions).toEqual(compiledTransitions);
});

test('a feature that no table shows is listed', () => {
  const featuresOf = (changes: object, composite: object = {}) =>
    tablesFileOf({ ...reference, ...changes }, { ...PLAIN, ...composite }).features;
  expect(featuresOf({ switches: { ...reference.switches, A7: 'off' } })).toEqual(['no A7']);
  expect(featuresOf({ rules: { ...reference.rules, cdlKey: 'id' } })).toEqual(['interacting composites']);
  expect(featuresOf({}, { hasUnpreparedChild: true })).toEqual(['children that cannot prepare']);
});
