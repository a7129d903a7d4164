import { fc, test as property } from '@fast-check/vitest';
import { describe, expect, test } from 'vitest';
import { SCENARIOS } from '../../../../../sims/composite/built-in-scenarios.ts';
import { type FaultKey, OUTSIDE_FAULT_STIMULI, type OutsideFaultClass } from '../../../../../sims/composite/faults.ts';
import { type CompositeScenario, FAULT_CLASSES } from '../../../../../sims/composite/scenario.ts';
import { TOTAL_WEIGHT } from '../../../../../sims/run/choices.ts';
import {
  type Distribution,
  distributionsOf,
  faultAt,
} from '../../../../../sims/systems/composite/simulated/distributions.ts';
import { timingOf } from '../../../../../sims/systems/composite/simulated/timing.ts';
import { ACT, scenarioNamed } from '../../../fixture.ts';

const ALL = (1 << FAULT_CLASSES.length) - 1;
const NAMES = ['message', 'logCall', 'coordinatorCrash', 'childCrash', 'prepare', 'timer'] as const;
const BASE = scenarioNamed('everything');
const { delays, outages } = timingOf(ACT, BASE);

const distributionsIn = (scenario: CompositeScenario) => distributionsOf(scenario, timingOf(ACT, scenario));
const only = (faultClass: FaultKey) => 1 << FAULT_CLASSES.indexOf(faultClass);
/** What the choices of a distribution mean where only these classes are on. */
const choicesOf = (distribution: Distribution<object>, on: number) =>
  Array.from({ length: TOTAL_WEIGHT }, (_, choice) => faultAt(distribution, choice, on)?.fault);
const faultsOf = (distribution: Distribution<object>, on: number) =>
  choicesOf(distribution, on).filter((fault) => fault !== undefined);
const anyDistribution = fc
  .tuple(fc.constantFrom(...SCENARIOS), fc.constantFrom(...NAMES))
  .map(([scenario, name]): Distribution<object> => distributionsIn(scenario)[name]);

describe('a distribution', () => {
  property.prop([anyDistribution, fc.nat(ALL)])('has 64 choices, and no fault at choice 0', (distribution, on) => {
    expect([distribution.byChoice.length, faultAt(distribution, 0, on)]).toEqual([TOTAL_WEIGHT, undefined]);
  });

  property.prop([anyDistribution, fc.nat(ALL)])(
    'leaves the choices of a class that is off empty, and moves no other fault',
    (distribution, on) => {
      const everything = choicesOf(distribution, ALL);
      for (const [choice, fault] of choicesOf(distribution, on).entries()) {
        if (fault !== undefined) expect(fault).toBe(everything[choice]);
      }
    },
  );

  property.prop([anyDistribution, fc.nat(ALL)])(
    'says beforehand whether any of its classes is on',
    (distribution, on) => {
      expect((distribution.classes & on) === 0).toBe(faultsOf(distribution, on).length === 0);
    },
  );

  test.each(NAMES)('with every class off has no fault (%s)', (name) => {
    expect(faultsOf(distributionsIn(BASE)[name], 0)).toEqual([]);
  });

  const withEach = (fault: string, values: readonly number[]) => values.map((value) => `${fault} ${value}`);
  test.each([
    ['delay', 'message', withEach('message delayed', delays)],
    ['logDelay', 'logCall', withEach('log request delayed', delays)],
    ['loss', 'message', ['message lost']],
    ['duplication', 'message', ['message duplicated 0']],
    ['partition', 'message', withEach('partition', outages)],
    ['coordinatorCrash', 'coordinatorCrash', withEach('crash', outages)],
    ['childCrash', 'childCrash', withEach('crash', outages)],
    [
      'logOutage',
      'logCall',
      ['log request lost', ...withEach('log unreachable', outages), ...withEach('log down', outages)],
    ],
    ['replyLoss', 'logCall', ['log reply lost', 'log request lost', 'log refuses without value']],
    ['replica', 'logCall', ['log replica answers']],
    ['logGone', 'logCall', ['log gone']],
    ['refusal', 'prepare', ['prepare refused', 'store down', 'provider posts at once']],
    ['attack', 'prepare', ['other effect presented', 'other list presented', 'composite handle presented']],
    ['clock', 'timer', withEach('clock skew', [0.1, 0.5, 2])],
  ] as const)('the class %s alone puts only its own faults on %s', (faultClass, name, expected) => {
    /** With this weight, each fault of the class has a choice. */
    const heavy = { ...BASE, faults: { ...BASE.faults, [faultClass]: 16 } };
    const faults = faultsOf(distributionsIn(heavy)[name], only(faultClass));
    expect(new Set(faults.map((fault) => Object.values(fault).join(' ')))).toEqual(new Set(expected));
    expect(faults).toHaveLength(16);
  });

  test.each(SCENARIOS)('$name: every weight has its choices, and no two classes share one', (scenario) => {
    const distributions = distributionsIn(scenario);
    const { faults } = scenario;
    const { delay, logDelay, loss, duplication, partition, logOutage, replyLoss, replica, logGone } = faults;
    expect(faultsOf(distributions.message, ALL)).toHaveLength(delay + loss + duplication + partition);
    expect(faultsOf(distributions.logCall, ALL)).toHaveLength(logDelay + logOutage + replyLoss + replica + logGone);
    expect(faultsOf(distributions.prepare, ALL)).toHaveLength(faults.refusal + faults.attack);
    expect(faultsOf(distributions.timer, ALL)).toHaveLength(faults.clock);
    for (const faultClass of Object.keys(OUTSIDE_FAULT_STIMULI) as OutsideFaultClass[])
      expect(faultsOf(distributions.waitFor(faultClass), only(faultClass))).toHaveLength(faults[faultClass]);
  });
});
