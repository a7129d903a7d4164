/** Every schedule of one delegated task: what the reference holds, how short each mutation falls, and what nobody can repair. */

import { describe, expect, it } from 'vitest';
import { REFERENCE_SWITCHES } from '../../../../../model/composite/switches.ts';
import { CompositeJudge } from '../../../../../properties/judge.ts';
import { monitorSettingsFor } from '../../../../../properties/property.ts';
import { DELEGATION_PROPERTIES } from '../../../../../properties/registry.ts';
import { PLAIN_SEARCH as EVERY_STATE } from '../../../../../sims/model-checker/search/options.ts';
import { findingShortestPaths } from '../../../../../sims/model-checker/verification.ts';
import type { Delegation } from '../../../../../sims/systems/delegation/delegation.ts';
import {
  DELEGATION_BOUNDS,
  type DelegationBounds,
} from '../../../../../sims/systems/delegation/model-checked/bounds.ts';
import {
  searchableTask,
  TASK_SAFETY_PROPERTIES,
  verifyingDelegation,
} from '../../../../../sims/systems/delegation/model-checked/verification.ts';
import { delegationDraft, finished, PURCHASE } from '../fixture.ts';

/** A cancel, a failure, restarts, and messages that are lost, repeated or late. */
const CALM: DelegationBounds = {
  ...DELEGATION_BOUNDS,
  identityRevocations: 0,
  writeOffs: 0,
  lateAnswers: 0,
  refusals: false,
  forgeries: false,
  jobs: false,
};
const ONE_EFFECT: Delegation = { ...PURCHASE, effects: { own: 1, approved: 0, byDelegates: 0 } };
const BOUNDLESS = {
  mostStates: Number.POSITIVE_INFINITY,
  mostBytes: Number.POSITIVE_INFINITY,
  closure: 'left out',
} as const;

const AT_CANCEL = 'the obligation opens with the cancel (AMB-G03), so no terminal status has to be awaited';
const TOGETHER = 'cancel and compensation request are one handling';

/** The registry's length (section 6.6) and ours, of the property that it names first; why, where they differ. */
const LENGTHS: readonly (readonly [id: string, registry: number, ours: number, why: string | null])[] = [
  ['M-62', 4, 4, null],
  ['M-63', 4, 3, AT_CANCEL],
  ['M-64', 4, 4, null],
  ['M-65', 4, 4, null],
  ['M-66', 4, 4, null],
  ['M-67', 5, 4, TOGETHER],
  ['M-68', 4, 4, null],
  ['M-69', 8, 5, `${TOGETHER}, and asking once more is no step`],
  ['M-70', 6, 5, TOGETHER],
  ['M-71', 3, 3, null],
  ['M-72', 5, 5, null],
  ['M-73', 5, 4, AT_CANCEL],
  ['M-78', 5, 5, null],
];

describe('the shortest way to a leak or a double reversal', () => {
  it.each(LENGTHS)('%s takes %i registry steps there, and %i here', (id, _registry, steps) => {
    const draft = delegationDraft(`gate-reference+${id}`);
    const named = id === 'M-69' || id === 'M-70' ? 'GATE-DOUBLE' : 'GATE-LEAK';
    const bounds = { ...CALM, forgeries: /M-6[456]/.test(id), identityRevocations: id === 'M-73' ? 1 : 0 };
    const found = finished(
      findingShortestPaths(searchableTask(draft, ONE_EFFECT, bounds), TASK_SAFETY_PROPERTIES, [named], {
        ...EVERY_STATE,
        deadMessages: true,
      }),
    ).find(({ property }) => property.id === named);
    expect(found?.path.length).toBe(steps);
    /** The same observations, one by one and without tables, say the same. */
    const judge = new CompositeJudge(DELEGATION_PROPERTIES, monitorSettingsFor(REFERENCE_SWITCHES));
    const broken = found?.path.trace.map((observation) => judge.observe(observation)) ?? [];
    expect(broken[found?.path.lastIndex ?? -1]).toContain(named);
  });

  it('every difference from the registry has its reason', () => {
    for (const [id, registry, ours, why] of LENGTHS) expect(why !== null, id).toBe(registry !== ours);
  });
});

describe('effects in flight', () => {
  const verdicts = (name: string, delegation: Delegation) => {
    const { result } = finished(verifyingDelegation(delegationDraft(name), delegation, CALM, BOUNDLESS));
    expect(result.bounded).toBeNull();
    return result;
  };

  it('defeat even the correct gate where the other side does not wait for its own calls', () => {
    const { failures } = verdicts('gate-reference+b_quiesces=false', ONE_EFFECT);
    expect(failures.map(({ property, steps }) => [property, steps])).toEqual([['GATE-LEAK', 5]]);
    expect(failures[0]?.schedule.map(({ text }) => text)).toEqual([
      'organization ends the task: failed',
      'delegator learns that the task is failed',
      'organization signs: no compensation required (key 1)',
      'delegator ACCEPTS declaration "no compensation required"',
      'organization COMMITS an effect',
    ]);
  });

  it('do not where it does: two effects, restarts of both sides, lost and repeated messages', () => {
    expect(verdicts('gate-reference', PURCHASE).failures).toEqual([]);
  });
});

describe('the end of an obligation', () => {
  const closing = (name: string) =>
    finished(
      verifyingDelegation(
        delegationDraft(name),
        ONE_EFFECT,
        { ...CALM, refusals: true },
        { ...BOUNDLESS, closure: 'within the bounds' },
      ),
    ).result.properties.find(({ property }) => property === 'GATE-CLOSE');

  it('comes on every fair way, whatever is lost and refused', () => {
    expect(closing('gate-reference')).toMatchObject({ verdict: 'held', required: true });
  });

  it('never comes where a completed task needs evidence (M-77)', () => {
    expect(closing('gate-reference+M-77')).toMatchObject({ verdict: 'violated', required: true });
  });
});
