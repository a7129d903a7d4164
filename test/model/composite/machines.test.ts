import { fc, test as law } from '@fast-check/vitest';
import { expect, test } from 'vitest';
import { REFERENCE } from '../../../model/composite/draft.ts';
import { MACHINE_BUILDERS, MACHINE_KINDS } from '../../../model/composite/machines.ts';
import { childMachine } from '../../../model/composite/variants/child.ts';
import { MachineTable } from '../../../model/machine/table.ts';

const { rules } = REFERENCE;

test('drafts share the machines that none of their differences is about', () => {
  const shared = (changed: Partial<typeof rules>) =>
    MACHINE_KINDS.filter((kind) => MACHINE_BUILDERS[kind](rules) === MACHINE_BUILDERS[kind]({ ...rules, ...changed }));
  expect(shared({})).toEqual(MACHINE_KINDS);
  expect(shared({ onEmptyRead: 'cas_commit' })).toEqual(['head', 'leg', 'log', 'operator']);
  expect(shared({ coordinator: 'rogue' })).toEqual(['child', 'log', 'operator']);
  expect(shared({ profile: 'mitigation_nocdl' })).toEqual([]);
});

law.prop([fc.array(fc.nat(), { maxLength: 40 })], { numRuns: 10 })(
  'a table does not show what other tables of its machine have computed',
  (events) => {
    const [shared, alone] = [MACHINE_BUILDERS.child(rules), childMachine(rules)].map((machine) => {
      const table = new MachineTable(machine);
      let state: number = table.initial;
      for (const event of events) state = table.next[table.receive(state, event % table.events.length)] as number;
      const { keys, tags, next, ignored, outputs } = table;
      return { keys, tags, next, ignored, outputs };
    });
    expect(shared).toEqual(alone);
  },
);
