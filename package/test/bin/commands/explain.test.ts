import { expect, test } from 'vitest';
import { explain } from '../../../../bin/commands/explain.ts';
import { idsOfReports } from '../../../../bin/commands/explained-ids.ts';
import { AMBIGUITIES, CLAUSES, CONTROLS, MUTATION_ROWS } from '../../../../model/registry/index.ts';
import { ALL_PROPERTIES } from '../../../../properties/registry.ts';
import { allRoles } from '../../../../runs/roles.ts';

const textOf = (id: string): string => explain(id)?.lines.join('\n') ?? '';

test('every assumption of a property is explained, and names that property', () => {
  for (const { id, assumptions } of ALL_PROPERTIES)
    for (const each of assumptions) expect(textOf(each)).toContain(`  ${id}: `);
});

test("A7 is our assumption, and A6 is the draft's", () => {
  expect(textOf('a7')).toMatch(/^A7 \(assumption\): .*\nThis assumption is ours/);
  expect(textOf('A6')).toContain('See CEF-THM-A6.');
});

test('a clause and an ambiguity say that they are paraphrased', () => {
  expect([...CLAUSES, ...AMBIGUITIES].filter(({ id }) => !textOf(id).includes('is a paraphrase'))).toEqual([]);
});

test('no explanation has a working note', () => {
  const note = /.*(\bL\d{2,}|\bR[123]\)|Report upstream|\bbfs\b|\*run\*|\d states| D[123]\b).*/;
  const rows = [...CLAUSES, ...AMBIGUITIES, ...MUTATION_ROWS, ...CONTROLS];
  expect(rows.flatMap(({ id }) => note.exec(textOf(id))?.[0] ?? [])).toEqual([]);
});

test.each([
  ['EF-023', 'act digest differs'],
  ['EF-040', 'outside the composite'],
  ['EF-041', 'no longer current'],
  ['EF-047', 'PARTIAL_COMMIT'],
  ['ef-048', 'DECISION_LOG_UNREACHABLE'],
  ['EF-081', 'consume store unavailable'],
  ['NO-DEADLOCK', 'no party still waits'],
])('explains %s, which reports name', (id, meaning) => {
  expect(explain(id)?.lines[0]).toContain(meaning);
});

test('every id of a remark, a case, a rule or a fault is explained', () => {
  const rules = allRoles().flatMap(({ cases }) => cases.flatMap(({ clauses }) => clauses));
  const unexplained = [...idsOfReports(), ...rules].filter(
    (id) => !/\S{3}/.test(textOf(id)) || textOf(id).includes(': undefined'),
  );
  expect(unexplained).toEqual([]);
});

test('a warning says how to accept it for its subject, and a note does not', () => {
  expect(textOf('clock-not-moved:store')).toMatch(
    /what was tried.*why it matters.*to repair it.*--accept-warnings clock-not-moved:store/s,
  );
  expect(textOf('late-hold')).not.toContain('--accept-warnings');
});

test('a case has its rules and its usual repair, and a fault what happens', () => {
  expect(textOf('hooks-time')).toMatch(/it checks\n {2}HOOK-.*the usual repair.*--case hooks-time/s);
  expect(textOf('reply-lost')).toMatch(/in test effects: .*reply.*in test saga: /s);
});
