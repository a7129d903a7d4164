/** Field failures as named scenarios: the behaviour gets its verdict, and its correct twin the opposite one. */
import { describe, expect, it } from 'vitest';
import type { PropertyId } from '../../../properties/property.ts';
import { PROPERTIES, property } from '../../../properties/registry.ts';
import { scenario } from '../../../sims/composite/built-in-scenarios.ts';
import { addBlocks, type BlockResult, EMPTY_BLOCK } from '../../../sims/run/campaign/block-result.ts';
import { Campaign } from '../../../sims/run/campaign/campaign.ts';
import { isRequired } from '../../../sims/systems/composite/required.ts';
import { IS_SEARCH, sampleOf } from '../../search.ts';
import { draftNamed, strictAct } from '../../sims/act-fixture.ts';
import { composite } from '../../sims/fixture.ts';
import { FIELD_CASES, type FieldCase } from './field-cases.ts';

const RUNS = 6_000;
const RUNS_AT_ONCE = 1_000;

/** Outside `.ci/search`, the runs end as soon as they have shown enough. */
function judged(
  draft: string,
  { id, scenario: name }: FieldCase,
  isEnough: (seen: BlockResult) => boolean,
): BlockResult {
  const named = scenario(name);
  if (named === undefined) throw new Error(`no scenario ${name}`);
  const campaign = new Campaign(composite(draft), { act: strictAct(), scenarios: [named], seed: id });
  let seen = EMPTY_BLOCK;
  do seen = addBlocks(seen, campaign.block(seen.runs, RUNS_AT_ONCE, false));
  while (seen.runs < RUNS && (IS_SEARCH || !isEnough(seen)));
  return seen;
}

const fallen = ({ violations }: BlockResult): readonly PropertyId[] =>
  PROPERTIES.flatMap(({ id }, index) => ((violations[index] ?? 0) > 0 ? [id] : []));

/** On every change, package/test/properties/field-cases.test.ts judges the stored trace of each. */
describe.each(FIELD_CASES)('$id: $symptom', (each) => {
  it('gets the verdict of the table', () => {
    const hasAllViolations = (seen: BlockResult) => each.violates.every((id) => fallen(seen).includes(id));
    const result = fallen(judged(each.draft, each, hasAllViolations));
    expect(each.violates.filter((id) => !result.includes(id))).toEqual([]);
    expect(each.holds.filter((id) => result.includes(id))).toEqual([]);
    if (each.violates.length === 0) {
      expect(result.filter((id) => isRequired(property(id), draftNamed(each.draft)))).toEqual([]);
    }
  });
});

describe.each(sampleOf(FIELD_CASES, 4))('$id: $symptom', (each) => {
  it('its correct twin holds, in schedules in which it could have fallen', () => {
    const unexercisedIn = ({ exercised }: BlockResult) =>
      [...each.violates, ...each.holds].filter(
        (id) => (exercised[PROPERTIES.findIndex((other) => other.id === id)] ?? 0) === 0,
      );
    const result = judged(each.twin, each, (seen) => unexercisedIn(seen).length === 0);
    expect(fallen(result).filter((id) => isRequired(property(id), draftNamed(each.twin)))).toEqual([]);
    expect(unexercisedIn(result)).toEqual([]);
  });
});
