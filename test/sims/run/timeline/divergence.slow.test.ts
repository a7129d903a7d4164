/** What a right draft does where a wrong one goes wrong. */
import { describe, expect, test } from 'vitest';
import type { PropertyId } from '../../../../properties/property.ts';
import { MAIN_SCENARIOS } from '../../../../sims/composite/built-in-scenarios.ts';
import { Campaign, scenarioOf } from '../../../../sims/run/campaign/campaign.ts';
import { traceUntilViolation } from '../../../../sims/run/run.ts';
import { shrink } from '../../../../sims/run/shrinking/shrink.ts';
import { divergenceOf } from '../../../../sims/run/timeline/divergence.ts';
import { strictAct } from '../../act-fixture.ts';
import { composite } from '../../fixture.ts';

/** The event at which the drafts part in the first failing run, shortened, and what is right there. */
function partingIn(draft: string, property: PropertyId) {
  const system = composite(draft);
  const plan = { act: strictAct(), scenarios: MAIN_SCENARIOS, seed: '1' };
  const first = new Campaign(system, plan).block(0, 1_000, false).failing.find((each) => each.property === property);
  if (first === undefined) throw new Error(`no run violates ${property}`);
  const start = { act: plan.act, scenario: scenarioOf(plan, first.run), tape: first.tape };
  const short = shrink(system, start, property, false, 200);
  if (short === undefined) throw new Error('the run does not fail again');
  const { run, violation } = short;
  const events = traceUntilViolation(run, violation).map(
    ({ seq, at }) => ({ seq, at, party: 0, kind: 'other', text: '' }) as const,
  );
  const parting = divergenceOf(system, run, events);
  return { type: run.trace[parting?.event ?? -1]?.type, parting };
}

describe('where a failing draft and a right one part', () => {
  test('is the wrong step, with what would be right instead (M-20)', () => {
    const { type, parting } = partingIn('reference+M-20', 'I1');
    expect(type).toBe('posted');
    expect(parting).toMatchObject({
      draft: 'reference',
      instead: { text: expect.stringMatching(/^RELEASES/), state: 'RELEASED' },
    });
  });

  test('is the last common event if the draft does too little (M-19)', () => {
    const { type, parting } = partingIn('reference+M-19', 'T2');
    expect(type).toBe('log.answered');
    expect(parting).toMatchObject({ isMissing: true, instead: { text: 'tries to write ABORT' } });
  });

  test('is a step that a right draft does not have (M-31)', () => {
    const { type, parting } = partingIn('reference+M-31', 'WIN');
    expect(type).toBe('declared');
    expect(parting?.instead).toBeNull();
  });
});

test('a draft that changes nothing has no other to part from', () => {
  expect(composite().originals()).toEqual([]);
});
