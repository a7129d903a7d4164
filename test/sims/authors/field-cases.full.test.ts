/** Field failures as named scenarios: the behaviour gets its verdict, and its correct twin the opposite one. */
import { describe, expect, it } from 'vitest';
import type { PropertyId } from '../../../properties/property.ts';
import { PROPERTIES, property } from '../../../properties/registry.ts';
import { type BlockResult, Campaign } from '../../../sims/run/campaign.ts';
import { isRequired } from '../../../sims/systems/composite/required.ts';
import { scenario } from '../../../sims/systems/composite/scenario.ts';
import { sampleOf } from '../../search.ts';
import { draftNamed, strictAct } from '../act-fixture.ts';
import { composite } from '../fixture.ts';
import { FIELD_CASES, type FieldCase } from './field-cases.ts';

const RUNS = 6_000;

function judged(draft: string, { id, scenario: name }: FieldCase): BlockResult {
  const named = scenario(name);
  if (named === undefined) throw new Error(`no scenario ${name}`);
  return new Campaign(composite(draft), { act: strictAct(), scenarios: [named], seed: id }).block(0, RUNS, false);
}

const fallen = ({ violations }: BlockResult): readonly PropertyId[] =>
  PROPERTIES.flatMap(({ id }, index) => ((violations[index] ?? 0) > 0 ? [id] : []));

/** On every change, test/properties/field-cases.test.ts judges the stored trace of each. */
describe.each(FIELD_CASES)('$id: $symptom', (each) => {
  it('gets the verdict of the table', () => {
    const result = fallen(judged(each.draft, each));
    expect(each.violates.filter((id) => !result.includes(id))).toEqual([]);
    expect(each.holds.filter((id) => result.includes(id))).toEqual([]);
    if (each.violates.length === 0) {
      expect(result.filter((id) => isRequired(property(id), draftNamed(each.draft)))).toEqual([]);
    }
  });
});

describe.each(sampleOf(FIELD_CASES, 4))('$id: $symptom', (each) => {
  it('its correct twin holds, in schedules in which it could have fallen', () => {
    const result = judged(each.twin, each);
    expect(fallen(result).filter((id) => isRequired(property(id), draftNamed(each.twin)))).toEqual([]);
    const unexercised = [...each.violates, ...each.holds].filter(
      (id) => (result.exercised[PROPERTIES.findIndex((other) => other.id === id)] ?? 0) === 0,
    );
    expect(unexercised).toEqual([]);
  });
});
