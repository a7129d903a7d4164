/** Simulated failures of known mistakes: where the last chance was lost, and what would have kept it. */
import { describe, expect, it } from 'vitest';
import type { Observation } from '../../../../../model/observation.ts';
import type { PropertyId } from '../../../../../properties/property.ts';
import { MAIN_SCENARIOS } from '../../../../../sims/composite/built-in-scenarios.ts';
import type { CompositeScenario } from '../../../../../sims/composite/scenario.ts';
import { Campaign, scenarioOf } from '../../../../../sims/run/campaign/campaign.ts';
import { shrink } from '../../../../../sims/run/shrinking/shrink.ts';
import { runTimeline } from '../../../../../sims/run/timeline/run-timeline.ts';
import { strictAct } from '../../../act-fixture.ts';
import { composite } from '../../../fixture.ts';

const [SCENARIO] = MAIN_SCENARIOS as [CompositeScenario];

/** The first failing run in a scenario, shortened: who did what at the point of no return, or why there is none. */
function pointOf(draft: string, property: PropertyId, scenario: string) {
  const system = composite(draft);
  const act = strictAct();
  const plan = { act, scenarios: MAIN_SCENARIOS.filter(({ name }) => name === scenario), seed: 'no return' };
  const first = new Campaign(system, plan).block(0, 300, false).failing.find((each) => each.property === property);
  if (first === undefined) throw new Error(`no run violates ${property}`);
  const short = shrink(system, { act, scenario: scenarioOf(plan, first.run), tape: first.tape }, property, false, 300);
  if (short === undefined) throw new Error('the run does not fail again');
  const { noReturn, events, parties } = runTimeline(system, short.run, short.violation);
  if (noReturn === undefined || 'unknown' in noReturn) return noReturn;
  const event = events[noReturn.event];
  return { party: parties[event?.party ?? -1]?.name, kind: event?.kind, instead: noReturn.instead };
}

describe('the point of no return of a simulated failure', () => {
  it('comes before the violation if a party can no longer avoid it (M-20)', () => {
    /** One has written ABORT already, and the other one still reads that nothing is decided. */
    expect(pointOf('reference+M-20', 'I1', 'split-log')).toEqual({
      party: 'book',
      kind: 'log',
      instead: [expect.stringMatching(/^notify writes ABORT: won/)],
    });
  });

  it('is the lost answer if that makes a party go the wrong way (M-31), and an answer would have helped', () => {
    expect(pointOf('reference+M-31', 'WIN', 'split-log')).toEqual({
      party: 'coordinator',
      kind: 'log',
      instead: [expect.stringMatching(/^coordinator writes COMMIT: won/)],
    });
  });

  it('is the wrong message itself if a sink accepts it (M-05)', () => {
    expect(pointOf('reference+M-05', 'BIND', 'hands')).toEqual({
      party: 'book',
      kind: 'message',
      instead: [expect.stringMatching(/^book is asked to prepare/)],
    });
  });

  it('is not guessed if another composite takes part (M-07)', () => {
    expect(pointOf('reference+M-07', 'T2', 'same-id')).toEqual({
      unknown: expect.stringContaining('an exploration of this act alone, without a clock, does not show "log: '),
    });
  });
});

describe('no point of no return is searched for', () => {
  const system = composite();
  const said = (more: object) => [
    { seq: 0, at: 0, composite: 'C', role: 'engine', party: 'engine', ...more } as Observation,
  ];

  it('if a time bound was missed, as an exploration has no clock', () => {
    const trace = said({ type: 'bound.passed', bound: 'T_close' });
    expect(system.noReturn({ act: strictAct(), scenario: SCENARIO }, trace)).toMatchObject({
      unknown: expect.stringContaining('no clock'),
    });
  });

  it('if there are too many children', () => {
    const act = strictAct();
    const many = { ...act, children: [...act.children, ...act.children] };
    const found = system.noReturn({ act: many, scenario: SCENARIO }, said({ type: 'run.ended' }));
    expect(found).toMatchObject({ unknown: expect.stringContaining('this schedule has 6') });
  });
});
