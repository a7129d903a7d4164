/** The gate's machines, drafts and mutations, beside the registry. */

import { describe, expect, it } from 'vitest';
import { SWITCH_NAMES, SWITCHES } from '../../../model/composite/switches.ts';
import { GATE_FAMILY } from '../../../model/delegation/draft.ts';
import { DELEGATION_MUTATIONS, delegationMutation } from '../../../model/delegation/mutations.ts';
import { DELEGATION_RULES } from '../../../model/delegation/rules.ts';
import { readTaskDocument } from '../../../model/delegation/task-document.ts';
import { ambiguity, MUTATION_ROWS, mutationRow } from '../../../model/registry/index.ts';
import { ruleValuesUnderSwitches } from '../../../model/rule.ts';
import { delegationDraft } from '../../sims/systems/delegation/fixture.ts';

describe.each(DELEGATION_MUTATIONS)('$id: $title', (mutation) => {
  /** That the machines differ is proven by the schedule that catches it. */
  it('changes one rule', () => {
    expect(Object.keys(mutation.change)).toHaveLength(1);
    const switches = { ...GATE_FAMILY.reference.switches, ...mutation.setting };
    expect(ruleValuesUnderSwitches(DELEGATION_RULES, switches, mutation.change)).not.toEqual(
      ruleValuesUnderSwitches(DELEGATION_RULES, switches, {}),
    );
  });

  it('breaks the clauses of its registry row, where it has one', () => {
    const row = mutationRow(mutation.id);
    if (row === undefined) return expect(mutation.id).not.toMatch(/^M-/);
    expect(mutation.title).toBe(row.mutation);
    const clauses = row.breaks.filter((each) => !each.startsWith('AMB-'));
    const settled = row.breaks.flatMap((each) => ambiguity(each)?.clauses ?? []);
    if (clauses.length > 0) expect(mutation.clauses).toEqual(clauses);
    else expect(settled).toEqual(expect.arrayContaining([...mutation.clauses]));
  });
});

describe('drafts of the gate', () => {
  it('know every mutation and every switch that the registry has for it', () => {
    const rows = MUTATION_ROWS.filter(({ id }) => id >= 'M-62' && id <= 'M-79').map(({ id }) => id);
    expect(DELEGATION_MUTATIONS.filter(({ id }) => id.startsWith('M-')).map(({ id }) => id)).toEqual(rows);
    const names = SWITCH_NAMES.filter((name) => SWITCHES[name].domain === 'gate');
    expect(Object.keys(GATE_FAMILY.reference.switches)).toEqual(names);
    for (const name of names) {
      const wrong = SWITCHES[name].values[1];
      expect(delegationDraft(`gate-reference+${name}=${wrong}`).rules, name).not.toEqual(GATE_FAMILY.reference.rules);
    }
  });

  it('have one name each, which reads as that draft', () => {
    const draft = delegationDraft('gate-reference+M-62+durable=false+hold_off_at=release');
    expect(draft.name).toBe('gate-reference+durable=false+M-62');
    expect(delegationDraft(draft.name)).toEqual(draft);
    expect(GATE_FAMILY.withoutMutation(draft).name).toBe('gate-reference+durable=false');
    expect(delegationMutation('M-17')).toBeUndefined();
  });

  it.each([
    ['gate', '"gate" is no draft of the delegation gate'],
    ['gate-reference+M-17', 'no mutation "M-17" of the delegation gate'],
    ['gate-reference+M-62+M-63', 'a draft has at most one mutation'],
    ['gate-reference+decision_trust=relay', 'no switch "decision_trust" of the delegation gate'],
    ['gate-reference+durable=maybe', '"maybe" is no value of durable'],
  ])('%s is refused', (name, reason) => {
    const read = GATE_FAMILY.parse(name);
    expect(read.ok ? [] : read.problems).toMatchObject([{ reason }]);
  });
});

describe('a task document', () => {
  const read = (document: object) => readTaskDocument(new TextEncoder().encode(JSON.stringify(document)));
  const document = {
    format: 'composite-finality/task',
    version: 1,
    task_id: 'T',
    task_class: 'payment',
    remote_org: 'b.example',
    has_shared_coordinator: false,
    effects: [{ effect: 'transfer' }],
  };

  it('is read strictly', () => {
    expect(read(document).ok).toBe(true);
    const pointerOf = (change: object) => {
      const result = read({ ...document, ...change });
      return result.ok ? null : result.problems[0]?.pointer;
    };
    expect(pointerOf({ colour: 'red' })).toBe('/colour');
    expect(pointerOf({ remote_org: '' })).toBe('/remote_org');
    expect(pointerOf({ task_class: 'read_only' })).toBe('/effects');
    expect(pointerOf({ effects: [1] })).toBe('/effects/0');
    expect(pointerOf({ effects: [{ effect: 'a' }, { effect: 'a' }] })).toBe('/effects/1/effect');
    expect(pointerOf({ effects: [{ effect: 'a', delegated_to: 'b.example' }] })).toBe('/effects/0/delegated_to');
    expect(pointerOf({ effects: [{ effect: 'a', delegated_to: 'c.example', needs_approval: true }] })).toBe(
      '/effects/0/needs_approval',
    );
    expect(pointerOf({ effects: 'abcde'.split('').map((effect) => ({ effect })) })).toBe('/effects');
  });
});
