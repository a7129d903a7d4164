import { describe, expect, test } from 'vitest';
import { parseDraft, REFERENCE, withoutMutation } from '../../../model/composite/draft.ts';
import { MACHINE_BUILDERS, MACHINE_KINDS, machineOf } from '../../../model/composite/machines.ts';
import { omissionMarkedBy, withOmissionMarks } from '../../../model/machine/omission-marks.ts';
import { machineWithOmission, omissionsOf } from '../../../model/machine/omissions.ts';
import { MachineTable } from '../../../model/machine/table.ts';

const charts = MACHINE_KINDS.map((kind) => ({ kind, role: MACHINE_BUILDERS[kind](REFERENCE.rules) }));

function draft(name: string) {
  const read = parseDraft(name);
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  return read.value;
}

/** What a machine does, by state and event. */
function reactions(machine: MachineTable): ReadonlyMap<string, string> {
  return new Map(
    machine
      .toCompleteTable()
      .rows.map(([row, next, outputs]) => [machine.rowName(row), JSON.stringify([machine.keys[next], outputs])]),
  );
}

describe.each(charts)('the chart of the $kind', ({ role }) => {
  const all = omissionsOf(role.machine);

  test('gives everything that it could lack a name of its own, fit for the name of a draft', () => {
    expect(new Set(all.map(({ name }) => name)).size).toBe(all.length);
    expect(new Set(all.map(({ path }) => path)).size).toBe(all.length);
    for (const { name } of all) expect(name).toMatch(/^[\w.:/-]+$/);
  });

  test('lacks that and nothing more once it is left out', () => {
    for (const omission of all) {
      const left = omissionsOf(machineWithOmission(role.machine, omission)).length;
      expect(left, omission.name).toBeLessThan(all.length);
    }
  });

  test('does the same with marks as without', () => {
    const plain = new MachineTable(role);
    const table = new MachineTable(withOmissionMarks(role));
    const unmarked = table.toCompleteTable().rows.flatMap(([row, next, outputs]) => {
      const rest = outputs.filter(
        (each) => each.type !== 'observe' || omissionMarkedBy(each.observation) === undefined,
      );
      /** A transition that only keeps an event from its parent state does nothing, with a mark or without. */
      const isIdle = rest.length === 0 && table.keys[next] === table.keys[Math.floor(row / table.events.length)];
      return isIdle ? [] : [[table.rowName(row), JSON.stringify([table.keys[next], rest])] as const];
    });
    const before = reactions(plain);
    for (const [name, does] of unmarked) expect(before.get(name), name).toBe(does);
  });
});

test('an omission changes the transitions in which its mark appears, and no other', () => {
  const { role } = charts.find(({ kind }) => kind === 'leg') as (typeof charts)[number];
  const table = new MachineTable(withOmissionMarks(role));
  const { rows } = table.toCompleteTable();
  const before = reactions(new MachineTable(role));
  for (const omission of omissionsOf(role.machine)) {
    const after = reactions(new MachineTable({ ...role, machine: machineWithOmission(role.machine, omission) }));
    const touched = rows
      .filter(([, , outputs]) =>
        outputs.some((each) => each.type === 'observe' && omissionMarkedBy(each.observation) === omission.name),
      )
      .map(([row]) => table.rowName(row));
    const changed = [...before.keys()].filter((name) => after.has(name) && before.get(name) !== after.get(name));
    expect(
      changed.filter((name) => !touched.includes(name)),
      omission.name,
    ).toEqual([]);
  }
});

describe('the name of a draft', () => {
  test('says what is left out: an output, or a transition', () => {
    const silent = new MachineTable(machineOf(draft('reference+omit=child.HOLD.entry/alert'), 'child'));
    const alerts = (table: MachineTable) =>
      table
        .toCompleteTable()
        .rows.flatMap(([, , outputs]) => outputs.filter((each) => JSON.stringify(each).includes('EF-048"')));
    const complete = new MachineTable(machineOf(REFERENCE, 'child'));
    expect(alerts(silent).length).toBeLessThan(alerts(complete).length);

    const patient = new MachineTable(machineOf(draft('reference+omit=head.COLLECTING.TIMER.deadline'), 'head'));
    const left = reactions(patient);
    const missing = [...reactions(new MachineTable(machineOf(REFERENCE, 'head'))).keys()].filter(
      (name) => !left.has(name) && patient.keys.some((state) => name.startsWith(`${state} on `)),
    );
    expect(missing.length).toBeGreaterThan(0);
    for (const name of missing) expect(name).toMatch(/"COLLECTING".* on TIMER.deadline$/);
  });

  test('is the same whether the state is named by its whole path or by its end', () => {
    const short = draft('reference+omit=child.HOLD.entry/alert');
    expect(draft('reference+omit=child.PREPARED.HOLD.entry/alert').name).toBe(short.name);
    expect(short.name).toBe('reference+omit=child.HOLD.entry/alert');
    expect(draft(short.name)).toEqual(short);
  });

  test('comes behind the switches, and what is put back leaves the rest as it was', () => {
    const strange = draft('reference+omit=child.HOLD.entry/alert+post_atomic=two_step');
    expect(strange.name).toBe('reference+post_atomic=two_step+omit=child.HOLD.entry/alert');
    expect(withoutMutation(strange).name).toBe('reference+post_atomic=two_step');
  });

  test.each([
    ['reference+omit=child.HOLD.entry/alarm', /child\.HOLD\.entry\/alert/],
    ['reference+omit=sink.HOLD', /head, leg, child/],
    ['reference+omit=child', /finality mutate --omit/],
    ['reference+M-17+omit=child.HOLD.entry/alert', /drop M-17/],
    ['reference+omit=child.HOLD.entry/alert+omit=head.COLLECTING.CRASH', /drop omit=/],
  ])('%s is refused, with what to write instead', (name, remedy) => {
    const read = parseDraft(name);
    expect(read.ok ? '' : read.problems[0]?.remedy).toMatch(remedy);
  });
});
