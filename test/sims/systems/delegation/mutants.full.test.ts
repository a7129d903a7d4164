/** Every mutation of the gate falls to everything that its registry row names, and its schedule is clean without it. */

import { describe, expect, it } from 'vitest';
import { type DelegationDraft, GATE_FAMILY } from '../../../../model/delegation/draft.ts';
import { DELEGATION_MUTATIONS, type Example } from '../../../../model/delegation/mutations.ts';
import { phraseOfObservation } from '../../../../properties/event-words.ts';
import type { PropertyId } from '../../../../properties/property.ts';
import { DELEGATION_PROPERTIES } from '../../../../properties/registry.ts';
import { runWithChoices, type SimulatedRunRecord } from '../../../../sims/run/run.ts';
import { shrink } from '../../../../sims/run/shrinking/shrink.ts';
import { CompiledDelegation } from '../../../../sims/systems/delegation/compiled-delegation.ts';
import { DelegationSystem } from '../../../../sims/systems/delegation/system.ts';
import { DELEGATION_FIELD_CASES } from '../../../runs/authors/delegation-field-cases.ts';
import { delegationDraft, delegationFor, READ_ONLY, ran, type Seen } from './fixture.ts';

const RUNS = 9_000;
const SEED = 'a seed of nobody';

const known = new Map<string, Seen>();

/** What falls in runs of a draft with an example, until all has fallen that anybody expects of it. */
function seenWith(name: string, example: Example = 'purchase', taskClass?: string): Seen {
  const key = `${name} ${example}`;
  const expected = [
    ...DELEGATION_MUTATIONS.filter(({ id }) => name === `gate-reference+${id}`).flatMap(({ caughtBy }) => caughtBy),
    ...DELEGATION_FIELD_CASES.filter(({ draft, task = 'purchase' }) => draft === name && task === example).flatMap(
      ({ violates }) => violates,
    ),
  ];
  const seen =
    known.get(key) ?? ran(delegationDraft(name), delegationFor({ example, taskClass }), SEED, RUNS, expected);
  known.set(key, seen);
  return seen;
}

/** The first run that violates this property, shrunk, and the same schedule under another draft. */
function besideTwin({ violated, system, delegation }: Seen, property: PropertyId, twin: DelegationDraft) {
  const found = violated.get(property);
  if (found === undefined) throw new Error(`${property} did not fall`);
  const shortest = shrink(system, { act: delegation, scenario: found.scenario, tape: found.tape }, property, true);
  if (shortest === undefined) throw new Error('the same run no longer violates it');
  const { run: wrong } = shortest;
  const right = runWithChoices(new DelegationSystem(twin), delegation, wrong.scenario, wrong.tape);
  return { wrong, right };
}

const fallenIn = ({ violations }: SimulatedRunRecord): readonly PropertyId[] =>
  violations.map(({ property }) => property);
const told = ({ trace }: SimulatedRunRecord): readonly string[] =>
  trace.map((observation) => `${observation.party} ${phraseOfObservation(observation)}`);

describe.each(DELEGATION_MUTATIONS)('$id: $title', ({ id, example, taskClass, setting, caughtBy }) => {
  it('falls to all that must notice it, and its schedule holds with the rule back in place', () => {
    const draft = delegationDraft(`gate-reference+${id}`);
    const seen = seenWith(draft.name, example, taskClass);
    const [first] = caughtBy;
    if (first === undefined) return expect([...seen.violated.keys()]).toEqual([]);
    expect([...seen.violated.keys()]).toEqual(expect.arrayContaining([...caughtBy]));
    const { right } = besideTwin(seen, first, GATE_FAMILY.withoutMutation(draft));
    /** What the setting of a mutation breaks by itself is not laid at its rule. */
    const byItself = setting === undefined ? [] : ['GATE-LEAK'];
    expect(fallenIn(right).filter((each) => !byItself.includes(each))).toEqual([]);
  });
});

describe('field failures', () => {
  it.each(DELEGATION_FIELD_CASES)('$id: $symptom', ({ draft, twin, task, violates, holds, event }) => {
    const seen = seenWith(draft, task);
    const fallen = [...seen.violated.keys()];
    expect(fallen).toEqual(violates.length === 0 ? [] : expect.arrayContaining([...violates]));
    expect(holds.filter((each) => fallen.includes(each))).toEqual([]);
    const [first] = violates;
    if (first === undefined) return;
    const { wrong, right } = besideTwin(seen, first, delegationDraft(twin));
    expect(fallenIn(right).filter((each) => twin === 'gate-reference' || violates.includes(each))).toEqual([]);
    const others = told(right);
    expect(told(wrong).find((each, index) => each !== others[index])).toBe(event);
  });
});

describe('the reference', () => {
  const { violated, exercised } = seenWith('gate-reference');

  it('holds in every run, also N-12: the same question under one key gets the same answer', () => {
    expect([...violated.keys()]).toEqual([]);
  });

  it('was asked everything', () => {
    const approvals = seenWith('gate-reference', 'transfers').exercised;
    const all = DELEGATION_PROPERTIES.map(({ id }) => id).filter(
      (id) => exercised.includes(id) || approvals.includes(id),
    );
    expect(all).toEqual(DELEGATION_PROPERTIES.map(({ id }) => id));
  });

  it.each([
    ['both sides share a coordinator', { ...delegationFor({ example: 'purchase' }), hasSharedCoordinator: true }],
    ['one call cancels and compensates', delegationFor({ example: 'hotel' })],
  ])('holds where %s', (_offer, delegation) => {
    const { violated, exercised } = ran(delegationDraft('gate-reference'), delegation, SEED, 1_500);
    expect([...violated.keys()]).toEqual([]);
    expect(exercised).toContain('GATE-CLOSE');
  });

  it('N-13: a read-only task is canceled, and its budget is free at once', () => {
    const draft = delegationDraft('gate-reference');
    expect([...ran(draft, READ_ONLY, 'N-13', 1_500).violated.keys()]).toEqual([]);
    const compiled = new CompiledDelegation(draft, READ_ONLY, DELEGATION_PROPERTIES);
    const { delegator } = compiled;
    let state = delegator.initial;
    for (const event of [{ type: 'DELEGATE' }, { type: 'REVOKE' }, { type: 'STATUS', status: 'canceled' }] as const)
      state = delegator.next[delegator.row(state, delegator.event(event))] as number;
    expect(delegator.keys[state]).toContain('"budget":"free","obligation":"none","task":{"ended":"canceled"}');
  });
});
